package io.hotpair.journal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.sbe.OutputEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

public class OutputPackTest {
  private final OutputPackWriter writer = new OutputPackWriter(1280);
  private final OutputPackReader reader = new OutputPackReader();

  /** Creates a record. Its nine fields are taken in the order of the schema. */
  static UnsafeBuffer record(LongSupplier fields, byte[] bytes) {
    int payloadLength = OutputEncoder.BLOCK_LENGTH + bytes.length;
    UnsafeBuffer record = new UnsafeBuffer(new byte[RecordLayout.recordLength(payloadLength)]);
    long epoch = fields.getAsLong();
    long position = fields.getAsLong();
    long timestampNs = fields.getAsLong();
    RecordWriter header = new RecordWriter();
    header.encode(
        record, 0, RecordKind.OUTPUT, fields.getAsLong(), fields.getAsLong(), payloadLength);
    new OutputEncoder()
        .wrap(record, RecordLayout.PAYLOAD_OFFSET)
        .madeBy(fields.getAsLong())
        .previousEpoch(fields.getAsLong())
        .previous(fields.getAsLong())
        .mark(fields.getAsLong());
    record.putBytes(OutputRecord.PAYLOAD_OFFSET, bytes);
    header.stamp(epoch, position, timestampNs).seal();
    return record;
  }

  /** Creates output n of a stream that has the whole log to itself. */
  public static UnsafeBuffer output(long n, long epoch, byte[] bytes) {
    long[] fields = {epoch, n, 1_000 * (n / 2), -1, n, n / 2, epoch, n - 1, 0};
    int[] next = {0};
    return record(() -> fields[next[0]++], bytes);
  }

  private boolean add(DirectBuffer record) {
    return writer.add(new OutputRecord().wrap(record, 0, record.capacity()));
  }

  private List<UnsafeBuffer> unpack() {
    assertEquals(RecordCheck.OK, reader.load(writer.seal(), 0, writer.length()));
    List<UnsafeBuffer> records = new ArrayList<>();
    while (reader.next()) {
      byte[] bytes = new byte[reader.recordLength()];
      reader.record().getBytes(0, bytes);
      records.add(new UnsafeBuffer(bytes));
    }
    return records;
  }

  @Test
  void shouldRestoreAnyRecordsByteForByte() {
    SplittableRandom random = new SplittableRandom(1);
    long[] extremes = {Long.MIN_VALUE, Long.MAX_VALUE, -1};
    LongSupplier fields =
        () -> random.nextInt(12) == 0 ? extremes[random.nextInt(3)] : random.nextInt(3);
    List<UnsafeBuffer> added = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      byte[] bytes = new byte[random.nextInt(50) == 0 ? 1024 : random.nextInt(3)];
      if (random.nextBoolean()) {
        random.nextBytes(bytes);
      }
      UnsafeBuffer record = record(fields, bytes);
      if (!add(record)) {
        assertTrue(writer.length() <= 1280);
        assertEquals(added, unpack());
        added.clear();
        writer.clear();
        assertTrue(add(record));
      }
      added.add(record);
    }
    assertEquals(added, unpack());
  }

  @Test
  void shouldStoreOnlyWhatDiffersFromThePrecedingOutput() {
    byte[] bytes = new byte[100];
    bytes[0] = 1;
    add(output(10, 1, bytes));
    int first = writer.length();
    assertEquals(119, first);
    add(output(11, 1, bytes));
    assertEquals(first + 1, writer.length());
    bytes[0] = 2;
    add(output(12, 1, bytes));
    assertEquals(first + 1 + 105, writer.length());
  }

  @Test
  void shouldRejectEveryFlippedBitAndEveryTruncation() {
    add(output(1, 1, new byte[] {1, 2}));
    add(output(2, 1, new byte[] {3}));
    byte[] bytes = new byte[writer.length()];
    writer.seal().getBytes(0, bytes);
    UnsafeBuffer pack = new UnsafeBuffer(bytes);
    for (int bit = 0; bit < Byte.SIZE * bytes.length; bit++) {
      byte mask = (byte) (1 << (bit % Byte.SIZE));
      bytes[bit / Byte.SIZE] ^= mask;
      assertNotEquals(RecordCheck.OK, reader.load(pack, 0, bytes.length));
      assertFalse(reader.next());
      bytes[bit / Byte.SIZE] ^= mask;
      assertNotEquals(RecordCheck.OK, reader.load(pack, 0, bit / Byte.SIZE));
    }
  }

  @Test
  void shouldRefuseARecordThatIsTooLong() {
    assertThrows(IllegalArgumentException.class, () -> add(output(1, 1, new byte[1025])));
    assertTrue(writer.isEmpty());
  }
}
