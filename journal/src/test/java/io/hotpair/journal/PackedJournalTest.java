package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.record.OutputPackTest;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.PackWriter;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.scan.JournalSegments;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.SegmentUsage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an output log whose entries are a mix of records and packs. */
@Tag("slow")
class PackedJournalTest {
  static final long SECOND_EPOCH_FROM = 30_003;

  @TempDir Path directory;

  private final SplittableRandom random = new SplittableRandom(1);
  ChronicleJournal journal;

  void open(String name, long segmentRecords) {
    close();
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory.resolve(name))
                .clusterName("test")
                .nodeId(0)
                .blockBytes(1 << 20)
                .segmentMaxRecords(segmentRecords)
                .minFreeBytes(0));
  }

  @AfterEach
  void close() {
    if (journal != null) {
      journal.close();
    }
  }

  DirectBuffer recordAt(long n) {
    byte[] bytes = Long.toString(n).getBytes(StandardCharsets.US_ASCII);
    return OutputPackTest.output(n, n < SECOND_EPOCH_FROM ? 1 : 2, bytes);
  }

  /** Appends one entry: a pack of {@code count} outputs, or a plain record if that is 0. */
  void append(int count) {
    long next = journal.lastSequence() + 1;
    if (count == 0) {
      journal.append(recordAt(next), 0, recordAt(next).capacity());
      return;
    }
    journal.append(pack(next, count));
  }

  PackWriter pack(long next, int count) {
    OutputPackWriter pack = new OutputPackWriter(PackLayout.MAX_LENGTH);
    for (long n = next; n < next + count; n++) {
      DirectBuffer record = recordAt(n);
      assertTrue(pack.add(new OutputRecord().wrap(record, 0, record.capacity())));
    }
    return pack;
  }

  private void appendMixed(long atLeastTo) {
    while (journal.lastSequence() < atLeastTo) {
      append(random.nextInt(12));
    }
  }

  private void assertNext(long n, JournalCursor cursor) {
    assertTrue(cursor.next(), () -> "output " + n);
    assertEquals(n, cursor.fields().sequence());
    assertEquals(recordAt(n), new UnsafeBuffer(cursor.buffer(), cursor.offset(), cursor.length()));
  }

  void assertHolds(String name, long last) {
    assertEquals(last, journal.lastSequence());
    try (JournalCursor cursor = journal.cursor(1);
        JournalScan scan = JournalScan.open(directory.resolve(name))) {
      for (long n = 1; n <= last; n++) {
        assertNext(n, cursor);
        assertNext(n, scan);
      }
      assertFalse(cursor.next());
      assertFalse(scan.next());
    }
  }

  @Test
  void shouldSeekToAnyOutputAndRecoverFromTheMiddleOfASegment() throws IOException {
    open("log", 1 << 20);
    for (int i = 0; i < 1_500; i++) {
      append(0); // as before an upgrade
    }
    appendMixed(70_000);
    journal.force();
    appendMixed(70_100);
    long last = journal.lastSequence();
    try (JournalCursor cursor = journal.cursor(last)) {
      for (long n = last; n > 0; n -= 1 + random.nextInt(n % 3 == 0 ? 500 : 4)) {
        cursor.seek(n);
        assertNext(n, cursor);
        if (n < last) {
          assertNext(n + 1, cursor);
        }
      }
      cursor.seek(last + 1);
      assertFalse(cursor.next());
      append(3);
      assertNext(last + 1, cursor);
    }
    for (long n : new long[] {1, 1_500, 1_501, 1_520, 9_000, last}) {
      try (JournalCursor cursor = journal.cursor(n)) {
        assertNext(n, cursor);
      }
    }

    JournalFiles.copy(directory.resolve("log"), directory.resolve("killed"));
    open("killed", 1 << 20);
    assertEquals(SECOND_EPOCH_FROM, journal.epochs().firstSequenceAt(1));
    assertHolds("killed", last + 3);
  }

  @Test
  void shouldRollAndTruncateInTheMiddleOfAPack() {
    open("log", 100);
    for (int i = 0; i < 36; i++) {
      append(7);
    }
    assertEquals(
        List.of(1L, 101L, 201L),
        journal.usage().stream().map(SegmentUsage::firstSequence).toList());
    journal.cut(248);
    assertHolds("log", 248);
    append(7);
    open("log", 100);
    assertHolds("log", 255);
    assertEquals(
        4, JournalSegments.read(directory.resolve("log"), bytes -> {}).get(2).cutRecords());
  }

  @Test
  void shouldRefuseAPackThatDoesNotContinueTheLog() {
    open("log", 100);
    append(2);
    assertThrows(IllegalArgumentException.class, () -> journal.append(pack(1, 2)));
    assertHolds("log", 2);
  }

  /** Copies an open log of outputs 1 to 31, and damages the pack that starts at an output. */
  private Path killedWithDamageAt(long output) throws IOException {
    open("log", 1_000);
    append(0);
    for (int i = 0; i < 6; i++) {
      append(5);
    }
    Path killed = JournalFiles.copy(directory.resolve("log"), directory.resolve("killed"));
    JournalFiles.flip(JournalFiles.segments(killed).get(0), output, 30);
    return killed;
  }

  @Test
  void shouldDiscardATornLastPack() throws IOException {
    killedWithDamageAt(27);
    open("killed", 1_000);
    assertHolds("killed", 26);
  }

  @Test
  void shouldReportACorruptPackBeforeIntactOnesUnlessThePowerFailed() throws IOException {
    Path killed = killedWithDamageAt(12);
    JournalException refusal = assertThrows(JournalException.class, () -> open("killed", 1_000));
    assertTrue(refusal.getMessage().contains("intact records after it"), refusal.getMessage());

    JournalFiles.pretendRestartOfHost(killed);
    open("killed", 1_000);
    assertTrue(journal.gaveUpRecords());
    assertHolds("killed", 11);
  }

  @Test
  void shouldReportCorruptionToACursorAndReadTheLaterPacks() throws IOException {
    killedWithDamageAt(12);
    JournalFiles.flip(JournalFiles.segments(directory.resolve("log")).get(0), 12, 30);
    try (JournalCursor cursor = journal.cursor(14)) {
      assertTrue(assertThrows(JournalException.class, cursor::next).isCorruption());
      cursor.seek(18);
      assertNext(18, cursor);
    }
    assertTrue(journal.corruption().isCorruption());
  }
}
