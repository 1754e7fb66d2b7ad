package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** How {@code hotpair move} asks a watchdog on the same host to make another node primary. */
public final class MoveRequests {
  /** Whoever is primary is meant. */
  public static final int ANY = -1;

  /** Makes another node primary. */
  @FunctionalInterface
  public interface Mover {
    /** Completes with the new view, or with an exception that says why not. */
    CompletableFuture<View> move(int from, int to);
  }

  private final OperatorRequests requests;

  public MoveRequests(Path directory) {
    requests = new OperatorRequests(directory, "MOVE", "MOVED");
  }

  /**
   * Asks, and waits for the answer: who is primary now, in words.
   *
   * @throws NotDoneException if nobody was moved; it says why.
   */
  public String ask(int from, int to, int seconds) {
    return requests.ask("moved", from + " " + to, seconds);
  }

  /**
   * Forgets a request that nobody has served.
   *
   * @throws IOException if the directory cannot be written to.
   */
  public void takeBack() throws IOException {
    requests.takeBack();
  }

  /** Carries out what was asked, if anything was. */
  public void serve(Mover watchdog, EventLog log) {
    requests.serveNumbers(
        "moved",
        nodes -> {
          View view = watchdog.move(Math.toIntExact(nodes[0]), Math.toIntExact(nodes[1])).get();
          return "moved: node " + view.primaryId() + " is primary, in view " + view.version();
        },
        log);
  }
}
