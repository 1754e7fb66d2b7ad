package io.hotpair.journal.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.params.provider.ValueSource;

/** A run enters and leaves a batch with one copy, but the batch has the same bytes (T2). */
class RunTest {
  private static final int MAX_IN_RUN = 253;

  private static byte[] bytesOf(BatchWriter batch) {
    return Arrays.copyOf(batch.seal().byteArray(), batch.length());
  }

  private static List<RecordFlyweight> operations(SplittableRandom random, int count) {
    int[] lengths = {0, 1, 31, 31, 31, 63, 64, 127, 128, MAX_IN_RUN, MAX_IN_RUN + 1};
    List<RecordFlyweight> operations = new ArrayList<>();
    long timeNs = 5;
    long sessionId = 7;
    for (int n = 1; n <= count; n++) {
      timeNs += random.nextInt(12) == 0 ? 128 : 0;
      sessionId += random.nextInt(12) == 0 ? 1 : 0;
      String text = Character.toString(n).repeat(lengths[random.nextInt(lengths.length)]);
      operations.add(BatchTest.operation(2, n, timeNs, sessionId, n, text));
    }
    return operations;
  }

  @Test
  void shouldRepackRunsExactlyLikeSingleOperations() {
    SplittableRandom random = new SplittableRandom(1);
    int inRuns = 0;
    for (int round = 0; round < 300; round++) {
      BatchWriter whole = new BatchWriter();
      whole.growTo(PackLayout.MAX_LENGTH);
      List<RecordFlyweight> operations = operations(random, 30);
      operations.forEach(whole::add);
      List<byte[]> expected = new ArrayList<>();
      BatchWriter batch = new BatchWriter();
      for (RecordFlyweight operation : operations) {
        while (!batch.add(operation)) {
          expected.add(bytesOf(batch));
          batch.clear();
        }
      }
      expected.add(bytesOf(batch));
      batch.clear();

      List<byte[]> actual = new ArrayList<>();
      BatchReader reader = (BatchReader) whole.records();
      while (reader.next()) {
        int maxCount = 1 + random.nextInt(20);
        reader.extendToRun(maxCount, MAX_IN_RUN);
        assertTrue(reader.count() <= maxCount);
        inRuns += reader.count() - 1;
        RunCursor run = new RunCursor().wrap(reader, 0);
        for (batch.addAll(run); !run.isAtEnd(); batch.addAll(run)) {
          actual.add(bytesOf(batch));
          batch.clear();
        }
      }
      actual.add(bytesOf(batch));

      assertArrayEquals(expected.toArray(), actual.toArray());
    }
    assertTrue(inRuns > 3_000, inRuns + " operations have continued a run");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 63, 64, 127, 128, MAX_IN_RUN})
  void shouldWriteTheHeaderThatABatchHas(int length) {
    BatchWriter batch = new BatchWriter();
    batch.add(BatchTest.operation(1, 1, 5, 7, 1, ""));
    int start = batch.length();
    batch.add(BatchTest.operation(1, 2, 5, 7, 2, "x".repeat(length)));
    UnsafeBuffer header = new UnsafeBuffer(new byte[RunLayout.headerLength(length)]);

    assertEquals(header.capacity(), RunLayout.putHeader(header, 0, length));
    assertArrayEquals(
        Arrays.copyOfRange(bytesOf(batch), start, batch.length() - length), header.byteArray());
    int end = batch.length();
    assertEquals(end, RunLayout.endOfEntry(bytesOf(batch), start, end, length));
    assertEquals(-1, RunLayout.endOfEntry(bytesOf(batch), end, end, length));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "02", "0200", "030000", "020100", "82000000", "8080010000", "fe0300"})
  void shouldLeaveAnyOtherEntryToTheReader(String entry) {
    byte[] bytes = HexFormat.of().parseHex(entry);
    assertEquals(-1, RunLayout.endOfEntry(bytes, 0, bytes.length, MAX_IN_RUN));
  }

  @Test
  void shouldNotReadADifferenceInTimeAsPartOfALength() {
    byte[] entry = Arrays.copyOf(new byte[] {0, 1}, 100);
    assertEquals(-1, RunLayout.endOfEntry(entry, 0, entry.length, MAX_IN_RUN));
  }

  @Test
  void shouldEndARunWithItsBatch() {
    BatchWriter batch = new BatchWriter();
    for (int n = 1; n <= 3; n++) {
      RecordFlyweight single = BatchTest.operation(1, n, 5, 7, n, "op" + n);
      assertEquals(List.of(1, 3), List.of(single.count(), single.runLength()));
      batch.add(single);
    }
    BatchReader reader = (BatchReader) batch.records();
    assertTrue(reader.next());
    reader.extendToRun(10, 3);
    assertEquals(
        List.of(3, 13, 0), List.of(reader.count(), reader.runLength(), reader.remaining()));
    RunCursor last = new RunCursor().wrap(reader, 2);
    assertEquals(2, last.index());
    assertEquals(RecordKind.OPERATION, last.kind());
    assertEquals("op3", last.buffer().getStringWithoutLengthAscii(last.payloadOffset(), 3));

    assertTrue(batch.records().next());
    reader.clear();
    reader.extendToRun(10, 3);
    assertEquals(1, reader.count(), "discarded operations join no run");
  }
}
