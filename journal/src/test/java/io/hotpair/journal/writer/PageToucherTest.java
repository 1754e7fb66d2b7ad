package io.hotpair.journal.writer;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.disk.MemoryAdvice;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.SegmentAppender;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inspects this process's Linux page tables for the pages of a real segment. */
class PageToucherTest {
  private static final int BLOCK_BYTES = 64 << 20;
  private static final int PAGE_BYTES = MemoryAdvice.PAGE_BYTES;

  /** The minimum number of pre-faulted pages. */
  private static final int PAGES = (64 << 10) / PAGE_BYTES;

  private static final Path PAGES_OF_SELF = Path.of("/proc/self/pagemap");
  private static final Path MAPPINGS = Path.of("/proc/self/smaps");

  @TempDir private Path directory;
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[100]);
  private WritableSegments segments;
  private PageToucher toucher;
  private long appended;

  @BeforeEach
  void open() throws IOException {
    assumeTrue(Files.isReadable(PAGES_OF_SELF), "skipped: only Linux tells about pages");
    segments = JournalFixture.segments(directory, BLOCK_BYTES);
    segments.begin(new EpochTable(), 0);
    toucher = new PageToucher(segments::appender, segments.space());
  }

  @AfterEach
  void close() {
    if (segments != null) {
      segments.close();
    }
  }

  @Test
  void shouldDoNothingBeforeTheFirstAppend() {
    toucher.doWork();
    assertEquals(0, toucher.readyTo());
  }

  @Test
  void shouldMakeThePagesAheadOfTheAppendsReady() throws IOException {
    for (int i = 0; i < 5_000; i++) {
      segments.append(record, 0, record.capacity());
    }
    long address = segments.appender().address();
    assertFalse(areReady(address), "they are not by themselves");
    requireLinuxThatMakesPagesReady();
    toucher.doWork();
    long readyTo = toucher.readyTo();
    assertTrue(areReady(address));
    toucher.doWork();
    assertEquals(readyTo, toucher.readyTo(), "and nothing more, as nothing came");
  }

  @Test
  void shouldZeroPagesInLongStepsAndWithoutReadAheadBetweenFsyncs() throws IOException {
    requireLinuxThatMakesPagesReady();
    appendAndForce(1);
    long readyTo = toucher.readyTo();
    assertEquals(256 << 10, readyTo - segments.appender().position());
    assertTrue(areReady(segments.appender().address() + (128 << 10)));

    for (int i = 0; i < 10; i++) {
      appendAndForce(100);
    }
    assertEquals(readyTo, toucher.readyTo(), "most fsyncs write no zeros");

    appendAndForce(10_000);
    assertTrue(areReady(segments.appender().address() + (3 << 20)));
    assertTrue(flags(segments.appender().address()).contains("rr"), "even at a high rate");
  }

  private void appendAndForce(int records) throws IOException {
    for (int i = 0; i < records; i++) {
      segments.append(record, 0, record.capacity());
    }
    appended += records;
    segments.forceUpTo(appended, () -> appended);
    toucher.doWork();
  }

  @Test
  void shouldIdleAfterPrefaulting() throws IOException {
    requireLinuxThatMakesPagesReady();
    segments.append(record, 0, record.capacity());
    assertEquals(0, toucher.doWork());
    assertTrue(areReady(segments.appender().address()));
  }

  @Test
  void shouldReleaseFullPagesWithoutLosingData() throws IOException {
    segments.append(record, 0, record.capacity());
    long begin = segments.appender().address();
    int records = 1;
    while (segments.appender().position() < 5 << 20) {
      record.putInt(0, records++);
      segments.append(record, 0, record.capacity());
    }
    long middle = begin + (2 << 20);
    long late = segments.appender().address() - (384 << 10);
    // Writeback may have unmapped the pages since they were written.
    await("mapped pages", () -> areReadyOnceRead(middle) && areReadyOnceRead(late));
    toucher.doWork();
    assertFalse(areReady(middle));
    assertFalse(areReady(late), "few are left for a force of the file to look at");
    UnsafeBuffer mapped = new UnsafeBuffer(middle, 2 * record.capacity());
    assertTrue(IntStream.range(0, mapped.capacity()).anyMatch(i -> mapped.getByte(i) != 0));
    segments.append(record, 0, record.capacity());
  }

  private static boolean areReadyOnceRead(long address) throws IOException {
    byte[] pages = new byte[PAGES * PAGE_BYTES];
    new UnsafeBuffer(address, pages.length).getBytes(0, pages);
    return areReady(address);
  }

  /** See MADV_POPULATE_WRITE in madvise(2). */
  private static void requireLinuxThatMakesPagesReady() {
    int[] version =
        Pattern.compile("[^0-9]+")
            .splitAsStream(System.getProperty("os.version"))
            .limit(2)
            .mapToInt(Integer::parseInt)
            .toArray();
    assumeTrue(
        version[0] > 5 || (version[0] == 5 && version[1] >= 14),
        "skipped: Linux is older than 5.14");
  }

  @Test
  void shouldDisableReadAheadInEveryBlockWithoutTheAgent() throws IOException {
    segments.append(record, 0, record.capacity());
    assertTrue(flags(segments.appender().address()).contains("rr"), "random reads are expected");

    UnsafeBuffer longRecord = new UnsafeBuffer(new byte[1 << 20]);
    while (segments.appender().position() < BLOCK_BYTES + 2 * longRecord.capacity()) {
      segments.append(longRecord, 0, longRecord.capacity());
    }
    assertTrue(flags(segments.appender().address()).contains("rr"), "also in the second block");
  }

  @Test
  void shouldHavePagesReadAheadOnlyWhileRecordsComeFast() throws IOException {
    requireLinuxThatMakesPagesReady();
    segments.append(record, 0, record.capacity());
    toucher.doWork();
    for (int i = 0; i < 10_000; i++) {
      segments.append(record, 0, record.capacity());
    }
    toucher.doWork();
    assertFalse(flags(segments.appender().address()).contains("rr"));
    assertTrue(areReady(segments.appender().address() + (3 << 20)));

    for (int i = 0; i < 10; i++) {
      segments.append(record, 0, record.capacity());
      toucher.doWork();
    }
    assertTrue(flags(segments.appender().address()).contains("rr"));
  }

  @Test
  void shouldKnowHowFarTheFileIsMapped() throws IOException {
    for (int i = 0; i < 1_000; i++) {
      segments.append(record, 0, record.capacity());
    }
    SegmentAppender appender = segments.appender();
    long end = appender.address() + appender.mappedAfter(appender.position());
    String range = mapping(appender.address()).get(0).split(" ", 2)[0];
    assertEquals(end, Long.parseLong(range.split("-", 2)[1], 16), range);
  }

  /** Returns whether the pages starting at an address are present in the page tables. */
  private static boolean areReady(long address) throws IOException {
    try (RandomAccessFile pages = new RandomAccessFile(PAGES_OF_SELF.toFile(), "r")) {
      byte[] entry = new byte[Long.BYTES];
      for (int i = 0; i < PAGES; i++) {
        pages.seek((address / PAGE_BYTES + i) * Long.BYTES);
        pages.readFully(entry);
        if (entry[Long.BYTES - 1] >= 0) {
          return false; // the highest bit is set for a present page
        }
      }
      return true;
    }
  }

  private static List<String> flags(long address) throws IOException {
    String line =
        mapping(address).stream().filter(l -> l.startsWith("VmFlags:")).findFirst().orElse("");
    return List.of(line.split(" ", -1));
  }

  /** Returns the smaps lines of the mapping that contains an address. */
  private static List<String> mapping(long address) throws IOException {
    List<String> lines = Files.readAllLines(MAPPINGS);
    int first =
        IntStream.range(0, lines.size())
            .filter(i -> isMappingWith(lines.get(i), address))
            .findFirst()
            .orElseThrow();
    int next =
        IntStream.range(first + 1, lines.size())
            .filter(i -> isHead(lines.get(i)))
            .findFirst()
            .orElse(lines.size());
    return lines.subList(first, next);
  }

  private static boolean isHead(String line) {
    return line.matches("[0-9a-f]+-[0-9a-f]+ .*");
  }

  private static boolean isMappingWith(String line, long address) {
    if (!isHead(line)) {
      return false;
    }
    String[] range = line.split(" ", 2)[0].split("-", 2);
    return Long.parseUnsignedLong(range[0], 16) <= address
        && Long.parseUnsignedLong(range[1], 16) > address;
  }
}
