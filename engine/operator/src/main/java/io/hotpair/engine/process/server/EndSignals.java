package io.hotpair.engine.process.server;

import java.time.Duration;
import java.util.List;
import sun.misc.Signal;

/**
 * Intercepts SIGTERM and SIGINT (Ctrl-C). A process can then shut down in its own order and choose
 * its exit code, before any shutdown hook runs.
 */
public final class EndSignals {
  /** Below the 30 s after which Kubernetes kills a process without a message. */
  static final Duration GRACE = Duration.ofSeconds(25);

  private static final long MESSAGE_TIMEOUT_MS = 1_000;
  private static final int SIGNAL_EXIT_BASE = 128;

  private EndSignals() {}

  /** Like {@link #handle(Duration, Runnable)}, with enough time to stop a watchdog or a drill. */
  public static void handle(Runnable action) {
    handle(GRACE, action);
  }

  /**
   * Runs the action on a separate thread for each signal. The action must not block. If the process
   * still runs after the grace period, it exits as it would without a handler: no action can end a
   * wait for a full pipe, a hung disk or a user's service.
   */
  public static void handle(Duration grace, Runnable action) {
    for (String name : List.of("TERM", "INT")) {
      Signal.handle(
          new Signal(name),
          signal -> {
            action.run();
            exitAfter(grace, signal);
          });
    }
  }

  private static void exitAfter(Duration grace, Signal signal) {
    String message =
        "hotpair: still blocked "
            + grace.toSeconds()
            + " s after "
            + signal
            + "; exiting without a clean shutdown";
    try {
      Thread.sleep(grace.toMillis());
      // Standard error may be the pipe that is full.
      Thread printer = new Thread(() -> System.err.println(message), "exit-message");
      printer.start();
      printer.join(MESSAGE_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().exit(SIGNAL_EXIT_BASE + signal.getNumber());
  }
}
