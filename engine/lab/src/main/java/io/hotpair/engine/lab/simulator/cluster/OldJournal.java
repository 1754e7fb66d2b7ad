package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Leaves the journal of an earlier release in some runs, and checks that every run sequences only
 * under live rules (V1). That release creates the cluster, and dies after its RULES record.
 */
final class OldJournal {
  private static final String INVARIANT = "old-rules-are-only-replayed";

  /** A new cluster's RULES record follows its first EpochStart record. */
  private static final long SEQUENCE = 2;

  private static final int RECORD_CAPACITY = 256;

  private final SimRun sim;
  private boolean isDue;

  /** The sequence of the history's first RULES record with a live version. */
  private long firstLive = Long.MAX_VALUE;

  OldJournal(SimRun sim) {
    this.sim = sim;
    isDue = sim.parameters().hasOldJournal();
  }

  /** Returns the record that a node's journal stores in place of the given one. */
  RecordFlyweight stored(SimNode node, RecordFlyweight record) {
    if (!isDue || record.kind() != RecordKind.RULES) {
      return record;
    }
    isDue = false;
    if (record.sequence() != SEQUENCE || LossField.ofStored(record).isPresent()) {
      return record;
    }
    RuleVersions first = RuleVersions.FIRST;
    int rules = first.hotpair() + 1 + Math.floorMod(sim.seed(), RuleVersions.OLDEST_LIVE - 2);
    UnsafeBuffer old = new UnsafeBuffer(new byte[RECORD_CAPACITY]);
    new RulesEncoder()
        .wrap(old, RecordLayout.PAYLOAD_OFFSET)
        .hotpair(rules)
        .service(first.service())
        .formerHotpair(first.hotpair())
        .formerService(first.service());
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(old, 0, RecordKind.RULES, 0, 0, RulesEncoder.BLOCK_LENGTH);
    writer.stamp(record.epoch(), SEQUENCE, record.timestampNs()).seal();
    sim.event(node.name(), "leaves a journal of rules version #", rules);
    node.points().arm(1, false);
    return new RecordFlyweight().wrap(old, 0, length);
  }

  /** Returns whether the earlier release has written a record. */
  static boolean has(RecordFlyweight record) {
    return record.sequence() == SEQUENCE && record.kind() == RecordKind.RULES && !isLive(record);
  }

  private static boolean isLive(RecordFlyweight rules) {
    return RulesRecord.next(rules.buffer(), rules.payloadOffset()).hotpair()
        >= RuleVersions.OLDEST_LIVE;
  }

  /** Takes the next record of the history. */
  void onCommitted(byte[] bytes) {
    RecordFlyweight record = new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
    if (record.sequence() > firstLive) {
      return;
    }
    firstLive = Long.MAX_VALUE; // a lost history may have had that record
    if (has(record) || record.kind() == RecordKind.EPOCH_START) {
      return;
    }
    if (record.kind() != RecordKind.RULES || !isLive(record)) {
      throw new Violation(
          INVARIANT, "record " + record.sequence() + " is a " + record.kind() + " under old rules");
    }
    firstLive = record.sequence();
    if (!RulesRecord.former(record.buffer(), record.payloadOffset()).equals(RuleVersions.FIRST)) {
      sim.reach(Situation.OLD_RULES_ENDED);
    }
  }
}
