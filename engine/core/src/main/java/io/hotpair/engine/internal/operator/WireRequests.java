package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import java.nio.file.Path;
import java.util.concurrent.Future;

/**
 * How {@code hotpair wire} tells a watchdog on the same host not to wait for processes that are
 * gone. Sets of them have one bit for each speaker's id.
 */
public final class WireRequests extends OperatorRequests {
  /** Raises the pair's version of the wire. */
  @FunctionalInterface
  public interface Raiser {
    /** Completes once that is in the register, or with an exception that says why not. */
    Future<?> raise(int next, long without);
  }

  public WireRequests(Path directory) {
    super(directory, "WIRE", "WIRE-ANSWER");
  }

  /**
   * Asks, and waits for the answer.
   *
   * @throws NotDoneException if it was not raised; it says why.
   */
  public String ask(int next, long without, int seconds) {
    return ask("raised", next + " " + without, seconds);
  }

  /** Carries out what was asked, if anything was. */
  public void serve(Raiser watchdog, EventLog log) {
    serveNumbers(
        "raised",
        said -> {
          watchdog.raise(Math.toIntExact(said[0]), said[1]).get();
          return "raised: the cluster's wire protocol version is " + said[0];
        },
        log);
  }
}
