package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.operator.WireRequests;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.Agent;

/** Serves {@code hotpair move} and {@code wire}, whichever program the watchdog runs in. */
final class RequestAgent implements Agent {
  private final MoveRequests moves;
  private final WireRequests rises;
  private final WatchdogAgent watchdog;
  private final EventLog log;

  /**
   * Forgets what no watchdog has served: a request counts for the one that runs when it is made.
   */
  RequestAgent(Path directory, WatchdogAgent watchdog, EventLog log) {
    moves = new MoveRequests(directory);
    rises = new WireRequests(directory);
    this.watchdog = watchdog;
    this.log = log;
    try {
      moves.takeBack();
      rises.takeBack();
    } catch (IOException e) {
      log.event("requestNotTakenBack", "why", e.toString());
    }
  }

  @Override
  public int doWork() {
    moves.serve(watchdog::move, log);
    rises.serve(watchdog::raiseWire, log);
    return 0;
  }

  @Override
  public String roleName() {
    return "hotpair-moves";
  }
}
