package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.segment.Recovery;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.WritableSegments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Builds small journals for tests. Each record's payload is derived from its epoch and sequence
 * number.
 */
public final class JournalFixture {
  public static final int BLOCK_BYTES = 256 << 10;

  private final RecordWriter writer = new RecordWriter();
  private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
  private final UnsafeBuffer payload = new UnsafeBuffer(new byte[64 << 10]);

  public static ChronicleJournal.Context context(Path directory) {
    return new ChronicleJournal.Context()
        .directory(directory)
        .clusterName("test")
        .nodeId(1)
        .blockBytes(BLOCK_BYTES);
  }

  public static ChronicleJournal open(Path directory) {
    return ChronicleJournal.open(context(directory));
  }

  /** Opens the segments of a directory for writing, without a free-space reserve. */
  public static WritableSegments segments(Path directory, int blockBytes) throws IOException {
    SegmentStore store = new SegmentStore(directory);
    store.prepare();
    return new WritableSegments(
        store,
        Recovery.of(store, store.list()).segments(),
        blockBytes,
        0,
        null,
        new WriteErrors(directory));
  }

  /** Returns the path of a segment in a journal directory. */
  public static Path path(Path directory, SegmentId segment) {
    return new SegmentStore(directory).path(segment);
  }

  /** Appends the next record of an epoch. */
  public void append(Journal journal, long epoch, int payloadLength) {
    long sequence = journal.lastSequence() + 1;
    int length = encode(epoch, sequence, payloadLength);
    journal.append(buffer, 0, length);
  }

  public void append(Journal journal, long epoch, int payloadLength, int count) {
    for (int i = 0; i < count; i++) {
      append(journal, epoch, payloadLength);
    }
  }

  public int encode(long epoch, long sequence, int payloadLength) {
    for (int i = 0; i < payloadLength; i++) {
      payload.putByte(i, payloadByte(epoch, sequence, i));
    }
    int length =
        writer.encode(buffer, 0, RecordKind.OPERATION, 7, sequence, payload, 0, payloadLength);
    writer.stamp(epoch, sequence, sequence * 1_000).seal();
    return length;
  }

  public ExpandableArrayBuffer buffer() {
    return buffer;
  }

  private static byte payloadByte(long epoch, long sequence, int index) {
    return (byte) (epoch * 31 + sequence * 7 + index);
  }

  /** Reads a cursor to the end, verifies each payload, and returns the epochs of the records. */
  public static List<Long> readEpochs(JournalCursor cursor) {
    List<Long> epochs = new ArrayList<>();
    RecordFlyweight record = new RecordFlyweight();
    while (cursor.next()) {
      record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
      assertEquals(RecordCheck.OK, record.verify());
      assertEquals(cursor.sequence(), record.sequence());
      assertEquals(cursor.sequence(), record.clientSequence());
      for (int i = 0; i < record.payloadLength(); i++) {
        assertEquals(
            payloadByte(record.epoch(), record.sequence(), i),
            cursor.buffer().getByte(record.payloadOffset() + i));
      }
      epochs.add(record.epoch());
    }
    return epochs;
  }

  public static List<Long> readEpochs(Journal journal) {
    try (JournalCursor cursor = journal.cursor(journal.firstSequence())) {
      return readEpochs(cursor);
    }
  }
}
