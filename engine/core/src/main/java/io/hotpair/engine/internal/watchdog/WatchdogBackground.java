package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.operator.DecisionRequests;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.operator.WireRequests;
import java.io.Flushable;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.Agent;

/**
 * Runs the watchdog's disk-bound work on a separate thread: flushing the recorded commit positions,
 * and serving operator commands.
 */
final class WatchdogBackground implements Agent {
  private final Flushable notes;
  private final MoveRequests moves;
  private final WireRequests rises;
  private final DecisionRequests promotions;
  private final DecisionRequests acceptances;
  private final OperatorQueue operators;
  private final EventLog log;
  private boolean isFailing;

  /**
   * Creates the agent, and discards any operator requests that were left for an earlier watchdog
   * process.
   */
  WatchdogBackground(Flushable notes, Path directory, OperatorQueue operators, EventLog log) {
    this.notes = notes;
    this.operators = operators;
    this.log = log;
    moves = new MoveRequests(directory);
    rises = new WireRequests(directory);
    promotions = DecisionRequests.ofPromotions(directory);
    acceptances = DecisionRequests.ofAcceptances(directory);
    try {
      promotions.withdraw();
      acceptances.withdraw();
      moves.withdraw();
      rises.withdraw();
    } catch (IOException e) {
      log.event("requestNotTakenBack", "why", e.toString());
    }
  }

  @Override
  public int doWork() {
    flushNotes();
    moves.serve(operators::move, log);
    rises.serve(operators::raiseWire, log);
    promotions.serve(new Deciders.Promotions(operators), log);
    acceptances.serve(new Deciders.Acceptances(operators), log);
    return 0;
  }

  private void flushNotes() {
    try {
      notes.flush();
      isFailing = false;
    } catch (IOException e) {
      // The next register write will reveal whether the register is affected too.
      if (!isFailing) {
        log.event("notesNotWritten", "why", e.toString());
      }
      isFailing = true;
    }
  }

  @Override
  public String roleName() {
    return "hotpair-notes";
  }
}
