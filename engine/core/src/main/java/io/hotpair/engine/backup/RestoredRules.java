package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.SnapshotPositions;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prepares the upgrade of a restored journal with old rules. The cluster itself would upgrade only
 * when all nodes have joined, and it serves before that.
 *
 * <p>Before rules version 11, the service would not learn of the loss (H1). Such a journal ends
 * with a spare epoch, after which the first primary upgrades at once, as in a new cluster. Only
 * that primary knows the service's newest version.
 *
 * <p>Under version 6, the names' generations would also fall back with the sequences (R5), so the
 * spare epoch raises that version to 7. Earlier versions have no names.
 */
final class RestoredRules {
  private static final int RECORD_CAPACITY = 256;

  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[RECORD_CAPACITY]);
  private RuleVersions rules = RuleVersions.FIRST;

  void onSnapshot(Path file) throws IOException {
    rules = SnapshotPositions.read(file).rules();
  }

  void onRecord(RecordFlyweight record) {
    if (record.kind() == RecordKind.RULES) {
      rules = RulesRecord.next(record.buffer(), record.offset() + RecordLayout.PAYLOAD_OFFSET);
    }
  }

  /**
   * Appends the upgrade if it is needed. Every node of a restore gets the same records.
   *
   * @param epoch an epoch that neither the original nor the restored cluster uses for records.
   */
  void upgrade(Journal journal, long epoch, long timestampNs) {
    if (RulesFeature.LOSSES_ARE_REPORTED.isIn(rules)) {
      return;
    }
    new EpochStartEncoder()
        .wrap(buffer, RecordLayout.PAYLOAD_OFFSET)
        .version(epoch)
        .previousEpoch(journal.epochs().lastEpoch());
    append(journal, RecordKind.EPOCH_START, EpochStartEncoder.BLOCK_LENGTH, epoch, timestampNs);
    if (rules.hotpair() != RulesFeature.SESSIONS_HAVE_NAMES.since()) {
      return;
    }
    new RulesEncoder()
        .wrap(buffer, RecordLayout.PAYLOAD_OFFSET)
        .hotpair(RulesFeature.GENERATIONS_FOLLOW_TIME.since())
        .service(rules.service())
        .formerHotpair(rules.hotpair())
        .formerService(rules.service());
    append(journal, RecordKind.RULES, RulesEncoder.BLOCK_LENGTH, epoch, timestampNs);
  }

  private void append(
      Journal journal, RecordKind kind, int payloadLength, long epoch, long timestampNs) {
    RecordWriter writer = new RecordWriter();
    int length = writer.encode(buffer, 0, kind, 0, 0, payloadLength);
    writer.stamp(epoch, journal.lastSequence() + 1, timestampNs).seal();
    journal.append(buffer, 0, length);
  }
}
