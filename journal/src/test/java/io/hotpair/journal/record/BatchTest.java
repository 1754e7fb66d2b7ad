package io.hotpair.journal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class BatchTest {
  private final BatchWriter batch = new BatchWriter();

  /** Returns a sealed operation that fills its buffer. */
  public static RecordFlyweight operation(
      long epoch, long sequence, long timeNs, long sessionId, long clientSequence, String text) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[RecordLayout.recordLength(text.length())]);
    buffer.putStringWithoutLengthAscii(RecordLayout.PAYLOAD_OFFSET, text);
    RecordWriter writer = new RecordWriter();
    writer.encode(buffer, 0, RecordKind.OPERATION, sessionId, clientSequence, text.length());
    writer.stamp(epoch, sequence, timeNs).seal();
    return new RecordFlyweight().wrap(buffer, 0, buffer.capacity());
  }

  private byte[] sample() {
    batch.add(operation(2, 300, 1_000, 7, 9, "ab"));
    batch.add(operation(2, 301, 1_005, 7, 10, "c"));
    batch.add(operation(2, 302, 1_005, -1, 1, ""));
    return Arrays.copyOf(batch.seal().byteArray(), batch.length());
  }

  private void assertRestores(List<RecordFlyweight> records) {
    PackReader reader = batch.records();
    for (RecordFlyweight record : records) {
      assertTrue(reader.next());
      assertEquals(record.buffer(), new UnsafeBuffer(reader.record(), 0, reader.recordLength()));
    }
    assertFalse(reader.next());
  }

  @Test
  void shouldKeepItsEncoding() {
    String header = "424b" + "54e04fd0" + "0300" + "ac02" + "02";
    assertEquals(
        header + "050e09e8076162" + "020563" + "01010100", HexFormat.of().formatHex(sample()));
  }

  @Test
  void shouldRestoreRecordsByteForByte() {
    long[] values = {0, 1, 2, -1, 127, 128, Long.MAX_VALUE, Long.MIN_VALUE};
    int[] lengths = {0, 1, 31, 63, 64, 1_024};
    SplittableRandom random = new SplittableRandom(1);
    List<RecordFlyweight> records = new ArrayList<>();
    for (long n = Long.MAX_VALUE - 2_000; n < Long.MAX_VALUE; n++) {
      long[] fields = random.ints(3, 0, values.length).mapToLong(i -> values[i]).toArray();
      String text =
          Character.toString(random.nextInt(128)).repeat(lengths[random.nextInt(lengths.length)]);
      RecordFlyweight record = operation(Long.MAX_VALUE, n, fields[0], fields[1], fields[2], text);
      if (!batch.add(record)) {
        assertRestores(records);
        records.clear();
        batch.clear();
        assertTrue(batch.add(record));
      }
      records.add(record);
    }
    assertRestores(records);
  }

  @Test
  void shouldStayUnchangedByARecordThatItRefuses() {
    RecordFlyweight first = operation(1, 1, 5, 7, 1, "x".repeat(1_024));
    RecordFlyweight second = operation(1, 2, 6, 7, 2, "y");
    assertTrue(batch.add(first));
    assertFalse(batch.add(operation(2, 2, 9, 8, 1, "another epoch")));
    assertFalse(batch.add(operation(1, 3, 9, 8, 1, "a gap")));
    assertFalse(batch.add(operation(1, 2, 9, 8, 1, "x".repeat(1_024))));
    assertTrue(batch.add(second));
    assertRestores(List.of(first, second));
    assertTrue(BatchWriter.accepts(first));
    assertFalse(BatchWriter.accepts(operation(1, 3, 9, 8, 1, "x".repeat(1_025))));
  }

  @Test
  void shouldYieldNothingFromATruncatedOrChangedBatch() {
    byte[] bytes = sample();
    BatchReader reader = new BatchReader();
    for (int i = 0; i < bytes.length; i++) {
      assertNotEquals(RecordCheck.OK, reader.load(new UnsafeBuffer(bytes), 0, i));
      assertFalse(reader.next());
      byte[] changed = bytes.clone();
      changed[i] ^= 1;
      assertNotEquals(RecordCheck.OK, reader.load(new UnsafeBuffer(changed), 0, bytes.length));
      assertFalse(reader.next());
    }
  }

  @Test
  void shouldFillABatchToItsLastByte() {
    BatchWriter exact = new BatchWriter(23);
    assertTrue(exact.add(operation(1, 1, 5, 7, 1, "abc")));
    assertFalse(exact.add(operation(1, 2, 5, 7, 2, "defgh")));
    assertTrue(exact.add(operation(1, 2, 5, 7, 2, "defg")));
    exact.clear();
    assertTrue(exact.add(operation(1, 3, 5, 7, 3, "x".repeat(100))), "the first always fits");

    batch.growTo(PackLayout.MAX_LENGTH);
    for (int n = 1; n <= 8; n++) {
      assertEquals(n < 8, batch.add(operation(1, n, 5, 7, n, "x".repeat(1_024))));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0300ac0202, 302",
    "0300ac, 46", // the entry ends in the sequence number
    "01008100ff, 1",
    "01008180808080808080808001, 1" // a varint has at most ten bytes
  })
  void shouldStateTheLastSequenceOfAnUnverifiedPack(String countAndRest, long last) {
    byte[] pack = HexFormat.of().parseHex("424b00000000" + countAndRest);
    assertEquals(last, PackLayout.statedLastSequence(new UnsafeBuffer(pack)));
  }

  @Test
  void shouldStateTheSequenceOfARecordWithoutPayload() {
    assertEquals(9, PackLayout.statedLastSequence(operation(1, 9, 5, 7, 1, "").buffer()));
  }
}
