package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Passes a switchover request from {@code hotpair move} to a watchdog on the same host. */
public final class MoveRequests extends OperatorRequests {
  /**
   * A wildcard node id. As the source of a switchover, it means the current primary. As the target,
   * it lets the watchdog choose.
   */
  public static final int ANY = -1;

  /** Performs a switchover. */
  @FunctionalInterface
  public interface Mover {
    /**
     * Starts the switchover. The future completes with the new view, or with an exception that
     * gives the reason.
     */
    CompletableFuture<View> move(int from, int to);
  }

  public MoveRequests(Path directory) {
    super(directory, "MOVE", "MOVED");
  }

  /**
   * Requests a switchover and waits for the response, which describes the new primary.
   *
   * @throws NotDoneException if no switchover took place; the message gives the reason
   */
  public String ask(int from, int to, int seconds) {
    return ask("moved", from + " " + to, seconds);
  }

  /** Serves the pending request, if there is one. */
  public void serve(Mover watchdog, EventLog log) {
    serveNumbers(
        "moved",
        nodes -> {
          View view = watchdog.move(Math.toIntExact(nodes[0]), Math.toIntExact(nodes[1])).get();
          return "moved: node "
              + view.primaryId()
              + " is primary, in view "
              + ViewNumbers.format(view.version());
        },
        log);
  }
}
