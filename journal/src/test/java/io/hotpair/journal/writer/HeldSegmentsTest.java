package io.hotpair.journal.writer;

import static io.hotpair.journal.JournalFixture.BLOCK_BYTES;
import static io.hotpair.journal.writer.WritableSegments.mayBeDeletion;
import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.RewriteDrafts;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which segments are held and checked. Most segments here are one small file. */
class HeldSegmentsTest {
  private static final int LIMIT = HeldSegments.limit();

  @TempDir private Path directory;
  private SegmentStore store;
  private WritableSegments segments;
  private SegmentRewriter rewriter;

  @BeforeEach
  void createStore() {
    store = new SegmentStore(directory);
  }

  @AfterEach
  void close() {
    CloseHelper.close(segments);
  }

  private static SegmentId id(int n) {
    return new SegmentId(n, 0, n, false);
  }

  private static SegmentMap map(int first, int last) {
    return new SegmentMap(IntStream.rangeClosed(first, last).mapToObj(n -> id(n)).toList());
  }

  private Path data(int n) {
    return store.path(id(n)).resolve("data.cq4");
  }

  private SegmentId create(int n) throws IOException {
    Files.createDirectories(store.path(id(n)));
    Files.writeString(data(n), "records");
    return id(n);
  }

  /** Opens a journal whose last segment is the active one. */
  private void open(int count) throws IOException {
    for (int n = 1; n < count; n++) {
      create(n);
    }
    WriteErrors errors = new WriteErrors(directory);
    segments = new WritableSegments(store, map(1, count - 1), BLOCK_BYTES, 0, null, errors);
    segments.begin(new EpochTable(), count - 1);
    rewriter = new SegmentRewriter(store, segments);
  }

  private ReentrantLock lock() {
    return (ReentrantLock) segments.rewritingLock();
  }

  @Test
  void shouldLeaveMostDescriptorsToTheRestOfTheProcess() {
    var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long share = (system.getMaxFileDescriptorCount() - 1_024) / 128;
    assertEquals(Math.max(4, Math.min(1_024, share)), LIMIT);
  }

  @Test
  void shouldCopyOnlyDeletedFilesAndEndOnlyTheDataFile() throws IOException {
    Path other = Files.writeString(store.path(create(1)).resolve("other"), "metadata");
    Path kept = Files.createFile(other.resolveSibling("kept"));
    Object key = HeldFile.keyOf(kept);
    byte[] content = new byte[4 << 16]; // the second and the last 64 KiB are not written
    int end = (2 << 16) + 9;
    Arrays.fill(content, 0, 9, (byte) 1);
    Arrays.fill(content, 2 << 16, end + 9, (byte) 2);
    Files.write(data(1), content);
    Arrays.fill(content, end, end + 9, (byte) 0);
    try (HeldSegment segment = new HeldSegment(store.path(id(1)), Volume.of(directory))) {
      Files.delete(other);
      Files.delete(data(1));
      assertFalse(segment.data().isReplaced());
      segment.data().copyTo(directory.resolve("earlier attempt"), end);

      segment.rewrite(end);

      assertFalse(segment.data().isReplaced());
    }
    assertArrayEquals(content, Files.readAllBytes(data(1)));
    assertEquals("metadata", Files.readString(other));
    assertEquals(key, HeldFile.keyOf(kept));
    assertNotEquals(key, HeldFile.keyOf(other));
    assertFalse(Files.exists(RewriteDrafts.of(store.path(id(1)))));
  }

  @Test
  void shouldReleaseAnOldSegmentOnlyIfItHasLeftOrStillHasItsFiles() throws IOException {
    List<Integer> numbers = List.of(1, 2, 3, 4, LIMIT + 4);
    try (HeldSegments held = new HeldSegments(store)) {
      HeldSegment superseded = held.hold(create(1));
      for (int n : numbers) {
        held.hold(create(n));
      }
      assertNull(superseded.data().map());
      HeldSegment beyondLimit = held.get(id(3));
      Files.delete(data(1));
      Files.delete(data(2));

      held.release(map(2, LIMIT + 3));

      assertEquals(
          List.of(2, 4, LIMIT + 4), numbers.stream().filter(n -> held.get(id(n)) != null).toList());
      assertNull(beyondLimit.data().map());
    }
  }

  @Test
  void shouldCloseAPrunedSegmentEvenIfItsRemovalIsStillPending() throws IOException {
    HeldSegment removed = new HeldSegment(store.path(create(1)), Volume.of(directory));
    HeldSegment pending = new HeldSegment(store.path(create(2)), Volume.of(directory));
    try (SegmentPruner pruner = new SegmentPruner(store, null)) {
      pruner.add(id(1), removed);
      pruner.resume();
      pruner.add(id(2), pending);
    }
    assertNull(removed.data().map());
    assertNull(pending.data().map());
  }

  @Test
  void shouldCheckOldSegmentsEveryFiftiethTimeAndAtTheEnd() throws IOException {
    assumeTrue(LIMIT >= 34, "needs more file descriptors");
    open(34);
    assertFalse(rewriter.rewriteDeleted(false));
    Files.delete(data(3));
    assertTrue(rewriter.rewriteDeleted(false));
    assertFalse(rewriter.rewriteDeleted(false));
    assertFalse(rewriter.rewriteDeleted(true));
    Files.delete(data(2));
    for (int check = 1; check <= 51; check++) {
      assertEquals(check == 50, rewriter.rewriteDeleted(false));
    }
    Files.delete(data(1));
    assertTrue(rewriter.rewriteDeleted(true));
    assertFalse(lock().isLocked());
  }

  @Test
  void shouldHoldOnlyTheNewestSegmentsAndNameAnOlderOneThatIsDeleted() throws IOException {
    open(LIMIT + 2);
    TestFiles.delete(store.path(id(1)));
    Files.createFile(store.path(id(1))); // this causes an error, which proves no deletion
    assertFalse(rewriter.rewriteDeleted(true));
    assertNull(rewriter.lost());
    assertNull(segments.held().get(id(2)));
    assertNotNull(segments.held().get(id(3)));

    segments.begin(new EpochTable(), LIMIT + 2);
    Files.delete(data(3));
    assertFalse(rewriter.rewriteDeleted(true));
    assertEquals(store.path(id(3)), rewriter.lost());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldIgnoreASegmentThatIsPrunedDuringACheck(boolean isHeld) throws Exception {
    open(isHeld ? 2 : LIMIT + 1);
    rewriter.rewriteDeleted(false);
    Files.delete(data(1));
    FutureTask<Boolean> check = new FutureTask<>(() -> rewriter.rewriteDeleted(true));
    lock().lock();
    try {
      new Thread(check).start();
      await("the check", () -> lock().hasQueuedThreads() || check.isDone());
      segments.prune(1);
    } finally {
      lock().unlock();
    }

    assertFalse(lock().isHeldByCurrentThread());
    assertFalse(check.get());
    assertNull(rewriter.lost());
    assertFalse(Files.exists(data(1)));
  }

  @Test
  void shouldRetryOnlyFailuresThatADeletionCanCause() {
    assertTrue(mayBeDeletion(new IOException("open: No such file or directory")));
    assertTrue(mayBeDeletion(new IOException("cannot open", new NoSuchFileException("data"))));
    assertFalse(mayBeDeletion(new IOException("No space left on device")));
  }
}
