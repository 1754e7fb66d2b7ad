package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.operator.DecisionRequests;
import io.hotpair.engine.internal.operator.DecisionRequests.Decider;
import io.hotpair.engine.internal.operator.MoveRequests;
import io.hotpair.engine.internal.operator.SwitchRequests;
import io.hotpair.engine.internal.operator.WireRequests;
import io.hotpair.journal.disk.HeldFile;
import java.io.File;
import java.io.Flushable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.concurrent.Agent;

/**
 * Runs the watchdog's disk-bound work on a separate thread: flushing the recorded commit positions,
 * and serving operator commands.
 */
final class WatchdogBackground implements Agent {
  private static final String MISSING_NOTICE = "filesMissing";

  private final Flushable notes;
  private final File register;
  private final MoveRequests moves;
  private final SwitchRequests switches;
  private final WireRequests rises;
  private final Map<DecisionRequests, Decider> decisions;
  private final OperatorQueue operators;
  private final EventLog log;
  private boolean isFailing;

  /** A standby that starts in an empty directory creates its register later. */
  private boolean hadRegister;

  /**
   * Creates the agent, and discards any operator requests that were left for an earlier watchdog
   * process.
   */
  WatchdogBackground(Flushable notes, Path directory, OperatorQueue operators, EventLog log) {
    this.notes = notes;
    register = directory.resolve("register").toFile();
    this.operators = operators;
    this.log = log;
    moves = new MoveRequests(directory);
    switches = new SwitchRequests(directory);
    rises = new WireRequests(directory);
    decisions =
        Map.of(
            DecisionRequests.ofPromotions(directory), new Deciders.Promotions(operators),
            DecisionRequests.ofKeptHistories(directory), new Deciders.KeptHistories(operators),
            DecisionRequests.ofAcceptances(directory), new Deciders.Acceptances(operators),
            DecisionRequests.ofRollbacks(directory), new Deciders.Rollbacks(operators),
            DecisionRequests.ofLosses(directory), new Deciders.Losses(operators));
    try {
      for (DecisionRequests requests : decisions.keySet()) {
        requests.withdraw();
      }
      moves.withdraw();
      switches.withdraw();
      rises.withdraw();
    } catch (IOException e) {
      log.event("requestNotTakenBack", "why", e.toString());
    }
  }

  @Override
  public int doWork() {
    flushNotes();
    checkRegister();
    moves.serve(operators::move, log);
    switches.serve((step, site) -> Deciders.onSwitch(operators, step, site), log);
    rises.serve(operators::raiseWire, log);
    decisions.forEach((requests, decider) -> requests.serve(decider, log));
    return 0;
  }

  /** The nodes store all that the register has (W4), so nothing needs to be written again here. */
  private void checkRegister() {
    boolean isAbsent = HeldFile.isDeleted(register);
    hadRegister |= !isAbsent;
    if (isAbsent && hadRegister) {
      log.notices()
          .raise(
              NoticeCode.FILES_MISSING,
              MISSING_NOTICE,
              "The register "
                  + register
                  + " was deleted. Failover still works. Restart this watchdog while all nodes run: it rebuilds the register from them, and nothing is lost.");
    } else {
      log.notices().clear(MISSING_NOTICE);
    }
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
