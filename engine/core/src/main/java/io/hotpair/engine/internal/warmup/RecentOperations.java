package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Repeats a copy of the last operations in a journal, in their order. Not thread-safe. */
final class RecentOperations implements OperationGenerator {
  static final int MAX_RECORDS = 10_000;
  private static final int MAX_BYTES = 1 << 20;

  /** Each operation is preceded by its length. */
  private final UnsafeBuffer copies = new UnsafeBuffer(new byte[MAX_BYTES]);

  private int end;
  private int position;

  private RecentOperations() {}

  /**
   * Copies the operations among a journal's last records. The journal is not used afterwards.
   *
   * @param lastSequence the last record to read.
   * @param maxLength the length in bytes above which an operation is left out.
   * @return the operations, or empty if there are none.
   * @throws io.hotpair.journal.JournalException if the records cannot be read.
   */
  static Optional<OperationGenerator> of(Journal journal, long lastSequence, int maxLength) {
    long from = Math.max(journal.firstSequence(), lastSequence - MAX_RECORDS + 1);
    if (from > lastSequence) {
      return Optional.empty();
    }
    RecentOperations recent = new RecentOperations();
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(from)) {
      while (cursor.next() && cursor.sequence() <= lastSequence) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        int length = record.payloadLength();
        if (record.kind() == RecordKind.OPERATION
            && length > 0
            && length <= maxLength
            && !journal.skips().contains(record.epoch(), record.sequence())) {
          recent.addIfItFits(record);
        }
      }
    }
    return recent.end == 0 ? Optional.empty() : Optional.of(recent);
  }

  private void addIfItFits(RecordFlyweight record) {
    int length = record.payloadLength();
    if (end + Integer.BYTES + length <= MAX_BYTES) {
      copies.putInt(end, length);
      copies.putBytes(end + Integer.BYTES, record.buffer(), record.payloadOffset(), length);
      end += Integer.BYTES + length;
    }
  }

  @Override
  public int next(RandomGenerator random, MutableDirectBuffer operation) {
    int length = copies.getInt(position);
    operation.putBytes(0, copies, position + Integer.BYTES, length);
    position = (position + Integer.BYTES + length) % end;
    return length;
  }
}
