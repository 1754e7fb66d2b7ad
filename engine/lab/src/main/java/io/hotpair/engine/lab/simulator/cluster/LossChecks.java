package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks that the service learns of each loss of history once, and before anything else (H1). */
final class LossChecks {
  private static final String INVARIANT = "losses-are-reported";

  private final SimRun sim;

  /** The epochs from before the latest loss. Their uncommitted records can still commit. */
  private final Set<Long> earlierEpochs = new HashSet<>();

  /** The sequence of the history's first RULES record, apart from an {@link OldJournal}'s. */
  private long firstRules = Long.MAX_VALUE;

  private boolean isReportDue;

  LossChecks(SimRun sim) {
    this.sim = sim;
  }

  void onLoss() {
    isReportDue = true;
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
    boolean hasRules = record.sequence() > firstRules;
    if (!hasRules) {
      firstRules = record.kind() == RecordKind.RULES ? record.sequence() : Long.MAX_VALUE;
    }
    if (!hasRules && record.kind() == RecordKind.EPOCH_START) {
      return; // the first RULES record reports the loss of a whole history
    }
    long lossEpoch = LossField.ofStored(record);
    if (lossEpoch != LossField.NONE) {
      sim.reach(Situation.LOSS_REPORTED);
      if (hasRules && (record.kind() == RecordKind.RULES || previousEpoch(record) >= lossEpoch)) {
        throw new Violation(INVARIANT, "record " + record.sequence() + " reports an old loss");
      }
    }
    if (isReportDue && !earlierEpochs.contains(record.epoch())) {
      if (lossEpoch == LossField.NONE) {
        throw new Violation(
            INVARIANT, "record " + record.sequence() + " follows a loss, but does not report it");
      }
      isReportDue = false;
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
