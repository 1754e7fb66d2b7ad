package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFields;
import java.util.function.LongConsumer;

/**
 * A second instance of the replicated state, which is advanced by replaying the journal. Not
 * thread-safe.
 */
final class ShadowState {
  private final ReplicatedState state;

  private final RecordPlayer player = new RecordPlayer();
  private EpochTable epochs = new EpochTable();
  private long sequence;
  private long timestampNs;

  ShadowState(ReplicatedService service, int sessionWindow) {
    this(service, AnswerOutput.NONE, sessionWindow);
  }

  ShadowState(ReplicatedService service, AnswerOutput output, int sessionWindow) {
    state = new ReplicatedState(service, output, sessionWindow);
  }

  void restore(SnapshotFile snapshot, Pacer pacer) {
    snapshot.restore(state, pacer);
    epochs = snapshot.header().epochs().copy();
    sequence = snapshot.sequence();
    timestampNs = snapshot.header().timestampNs();
  }

  /**
   * Applies the records up to {@code toSequence}, all of which must be in the journal.
   *
   * @param check a callback that receives the sequence of each applied record, and throws if the
   *     live state had a different digest at that record
   */
  void replay(Journal journal, long toSequence, Pacer pacer, LongConsumer check) {
    if (toSequence == sequence) {
      return;
    }
    state.skipping(journal::skips);
    try (JournalCursor cursor = journal.cursor(sequence + 1)) {
      while (sequence < toSequence) {
        if (!cursor.next()) {
          throw new SnapshotException(
              "the journal ends with record "
                  + sequence
                  + ", though "
                  + toSequence
                  + " was applied");
        }
        RecordFields record = cursor.fields();
        player.at(record).apply(state);
        timestampNs = record.timestampNs();
        epochs.onRecord(record.epoch(), record.sequence());
        sequence = record.sequence();
        check.accept(sequence);
        pacer.onWork();
        if (Thread.currentThread().isInterrupted()) {
          throw new SnapshotException("interrupted at record " + sequence);
        }
      }
    }
  }

  /** Applies the records up to {@code toSequence} at full speed. */
  void replay(Journal journal, long toSequence) {
    replay(journal, toSequence, Pacer.none(), any -> {});
  }

  ReplicatedState state() {
    return state;
  }

  long sequence() {
    return sequence;
  }

  SnapshotHeader header(String cluster) {
    return new SnapshotHeader(
        cluster,
        state.serviceName(),
        sequence,
        epochs.lastEpoch(),
        timestampNs,
        state.digest(),
        epochs.copy());
  }
}
