package io.hotpair.engine.process;

import sun.misc.Signal;

/**
 * Intercepts SIGTERM and SIGINT (Ctrl-C). A process can then shut down in its own order and choose
 * its exit code, before any shutdown hook runs.
 */
public final class EndSignals {
  private EndSignals() {}

  /** Runs the action on a separate thread for each signal, instead of exiting the process. */
  public static void handle(Runnable action) {
    Signal.handle(new Signal("TERM"), signal -> action.run());
    Signal.handle(new Signal("INT"), signal -> action.run());
  }
}
