package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.identity.ViewNumbers;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** How {@code hotpair move} asks a watchdog on the same host to make another node primary. */
public final class MoveRequests extends OperatorRequests {
  /** Whoever is primary is meant. */
  public static final int ANY = -1;

  /** Makes another node primary. */
  @FunctionalInterface
  public interface Mover {
    /** Completes with the new view, or with an exception that says why not. */
    CompletableFuture<View> move(int from, int to);
  }

  public MoveRequests(Path directory) {
    super(directory, "MOVE", "MOVED");
  }

  /**
   * Asks, and waits for the answer: who is primary now, in words.
   *
   * @throws NotDoneException if nobody was moved; it says why.
   */
  public String ask(int from, int to, int seconds) {
    return ask("moved", from + " " + to, seconds);
  }

  /** Carries out what was asked, if anything was. */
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
