package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import java.nio.file.Path;
import java.util.concurrent.Future;

/**
 * Passes a request from {@code hotpair wire} to a watchdog on the same host, to raise the wire
 * version without waiting for absent processes. A set of processes is a bit mask of {@code
 * ProcessIds}.
 */
public final class WireRequests extends OperatorRequests {
  /** Raises the cluster's wire version. */
  @FunctionalInterface
  public interface Raiser {
    /**
     * Starts raising the version. The future completes once the register has the new version, or
     * fails with an exception that gives the reason.
     */
    Future<?> raise(int next, long without);
  }

  public WireRequests(Path directory) {
    super(directory, "WIRE", "WIRE-ANSWER");
  }

  /**
   * Sends the request and waits for the response.
   *
   * @throws NotDoneException if the version was not raised; the message gives the reason
   */
  public String ask(int next, long without, int seconds) {
    return ask("raised", next + " " + without, seconds);
  }

  /** Serves the pending request, if there is one. */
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
