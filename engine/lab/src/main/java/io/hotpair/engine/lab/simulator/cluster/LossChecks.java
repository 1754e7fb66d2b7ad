package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that the service learns of each loss of history once, and before anything else (H1, H2).
 */
public final class LossChecks {
  private static final String INVARIANT = "losses-are-reported";

  private final SimRun sim;

  /** The epochs from before the latest loss. Their uncommitted records can still commit. */
  private final Set<Long> earlierEpochs = new HashSet<>();

  /** The sequence of the history's first RULES record, apart from an {@link OldJournal}'s. */
  private long firstRules = Long.MAX_VALUE;

  private Report next = Report.POSSIBLE;

  /** The cause that the next report must state, or null for any. */
  private Cause cause;

  private int rules;

  /** What the next epoch's first record must say about a loss. */
  private enum Report {
    POSSIBLE,
    DUE,
    RULED_OUT
  }

  LossChecks(SimRun sim) {
    this.sim = sim;
  }

  void onLoss() {
    expect(Report.DUE);
  }

  public void onLoss(Cause expected) {
    onLoss();
    cause = expected;
  }

  /** Checks that the active watchdog still wants a power failure to be confirmed. */
  public void requireUnconfirmed() {
    if (!sim.watchdog().register().metadata().loss().isUnconfirmed()) {
      throw new Violation(INVARIANT, "no operator has to confirm the power failure");
    }
  }

  /** Notes a power failure after which the cluster can prove that it has lost nothing (H2). */
  void onFalseAlarmRuledOut() {
    expect(Report.RULED_OUT);
  }

  private void expect(Report report) {
    next = report;
    cause = null;
    for (SimNode process : sim.processes()) {
      SimDisk disk = process.disk();
      for (long sequence = disk.first(); sequence <= disk.last(); sequence++) {
        earlierEpochs.add(decode(disk.bytes(sequence)).epoch());
      }
    }
  }

  /** Takes the next record of the history. */
  void onCommitted(byte[] bytes) {
    RecordFlyweight record = decode(bytes);
    if (OldJournal.has(record)) {
      return;
    }
    if (record.kind() == RecordKind.RULES) {
      rules = RulesRecord.next(record.buffer(), record.payloadOffset()).hotpair();
    }
    boolean hasRules = record.sequence() > firstRules;
    if (!hasRules) {
      firstRules = record.kind() == RecordKind.RULES ? record.sequence() : Long.MAX_VALUE;
    }
    if (!hasRules && record.kind() == RecordKind.EPOCH_START) {
      return; // the first RULES record reports the loss of a whole history
    }
    LossField loss = LossField.ofStored(record);
    if (loss.firstReplaced() != 0) {
      sim.history().onReplaced(loss.epoch(), loss.firstReplaced(), record.sequence() - 1);
    }
    if (loss.isPresent()) {
      sim.reach(Situation.LOSS_REPORTED);
      if (hasRules
          && (record.kind() == RecordKind.RULES || previousEpoch(record) >= loss.epoch())) {
        throw new Violation(INVARIANT, "record " + record.sequence() + " reports an old loss");
      }
    }
    if (next != Report.POSSIBLE && !earlierEpochs.contains(record.epoch())) {
      if (loss.isPresent() != (next == Report.DUE)) {
        String fault =
            next == Report.DUE
                ? " follows a loss, but does not report it"
                : " reports a loss that a complete member rules out";
        throw new Violation(INVARIANT, "record " + record.sequence() + fault);
      }
      if (cause != null && loss.cause() != new LossField(1, cause).under(rules).cause()) {
        throw new Violation(
            INVARIANT,
            "record " + record.sequence() + " blames " + loss.cause() + " for a " + cause);
      }
      next = Report.POSSIBLE;
    }
  }

  private static long previousEpoch(RecordFlyweight record) {
    return new EpochStartDecoder()
        .wrap(
            record.buffer(),
            record.payloadOffset(),
            EpochStartDecoder.BLOCK_LENGTH,
            EpochStartDecoder.SCHEMA_VERSION)
        .previousEpoch();
  }

  private static RecordFlyweight decode(byte[] bytes) {
    return new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
  }
}
