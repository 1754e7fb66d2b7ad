package io.hotpair.engine.operator.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import org.agrona.collections.LongArrayList;

/**
 * Tracks the records that a {@link KilledAppender} reported, and checks them against the journal
 * after the kill.
 */
final class ReportedRecords {
  private static final long NONE = -1;

  private final LongArrayList epochs = new LongArrayList();
  private long pendingCut = NONE;

  /** Handles one line of the appender's output. */
  void onLine(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "opening" -> {
        // Opening adds no records.
      }
      case "held" -> {
        pendingCut = NONE;
        hold(Long.parseLong(words[1]), Long.parseLong(words[2]));
      }
      case "cutting" -> pendingCut = Long.parseLong(words[1]);
      case "cut" -> {
        truncate(Long.parseLong(words[1]));
        pendingCut = NONE;
      }
      default -> throw new AssertionError("the process says: " + line);
    }
  }

  private void hold(long last, long epoch) {
    while (epochs.size() < last) {
      epochs.addLong(epoch);
    }
  }

  private void truncate(long last) {
    while (epochs.size() > last) {
      epochs.removeAt(epochs.size() - 1);
    }
  }

  long last() {
    return epochs.size();
  }

  /**
   * Asserts that the journal contains every reported record, byte for byte. A truncation in
   * progress may have happened fully or not at all. Extra records in the journal count as reported
   * from then on.
   */
  void requireIn(ChronicleJournal journal) {
    if (pendingCut != NONE && isCut(journal)) {
      truncate(pendingCut);
    }
    pendingCut = NONE;
    assertTrue(
        journal.lastSequence() >= last(),
        () -> "told " + last() + ", but the journal ends at " + journal.lastSequence());
    long reported = last();
    long first = journal.firstSequence();
    RecordFlyweight record = new RecordFlyweight();
    try (JournalCursor cursor = journal.cursor(first)) {
      for (long sequence = first; sequence <= journal.lastSequence(); sequence++) {
        assertTrue(cursor.next(), "record " + sequence + " is missing");
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        assertEquals(sequence, record.sequence());
        if (sequence <= reported) {
          assertEquals(epochs.getLong((int) sequence - 1), record.epoch(), "epoch of " + sequence);
        } else {
          epochs.addLong(record.epoch());
        }
        requireBytes(record);
      }
    }
  }

  /**
   * Returns whether the pending truncation happened: the next record is missing or has a later
   * epoch.
   */
  private boolean isCut(ChronicleJournal journal) {
    if (pendingCut >= last()) {
      return false;
    }
    return journal.lastSequence() <= pendingCut
        || epochOf(pendingCut + 1, journal.epochs()) != epochs.getLong((int) pendingCut);
  }

  private static long epochOf(long sequence, EpochTable epochs) {
    int index = epochs.size() - 1;
    while (epochs.firstSequenceAt(index) > sequence) {
      index--;
    }
    return epochs.epochAt(index);
  }

  private static void requireBytes(RecordFlyweight record) {
    if (record.kind() == RecordKind.EPOCH_START) {
      return;
    }
    long epoch = record.epoch();
    long sequence = record.sequence();
    int length = KilledAppender.payloadLength(epoch, sequence);
    assertEquals(length, record.payloadLength());
    for (int i = 0; i < length; i++) {
      if (KilledAppender.payloadByte(epoch, sequence, i)
          != record.buffer().getByte(record.payloadOffset() + i)) {
        throw new AssertionError("record " + sequence + " has another byte " + i);
      }
    }
  }
}
