package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.FreeSpace;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.MemoryAdvice;
import io.hotpair.journal.disk.NativeFile;
import io.hotpair.journal.disk.PageReleaser;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.core.io.ReferenceOwner;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends to the active segment. Any thread may open or close an appender while no other thread is
 * using it. Only the owner thread may append.
 */
public final class SegmentAppender implements AutoCloseable {
  /** The number of bytes appended between two checks of the free disk space. */
  static final long SPACE_CHECK_BYTES = 8L << 20;

  private static final ReferenceOwner PAGES = ReferenceOwner.temporary("full pages");

  private static final ReferenceOwner TAIL = ReferenceOwner.temporary("fsync");

  /** The whole file is fsynced once in this many bytes, which bounds what its index can lack. */
  private static final long WHOLE_FSYNC_BYTES = 4L << 20;

  private final FreeSpace space;
  private final SegmentFile file;
  private final ChronicleQueue queue;
  private final ExcerptAppender appender;

  /** Used only by the thread that calls {@link #releaseFullPages}. */
  private final PageReleaser pageReleaser = new PageReleaser();

  private final UnsafeBuffer target = new UnsafeBuffer(0, 0);
  private final int blockBytes;
  private final AtomicLong position = new AtomicLong();
  private final AtomicLong address = new AtomicLong();
  private final AtomicReference<BytesStore<?, ?>> mapped = new AtomicReference<>();

  /** Unlike {@link #position}, this moves only once the entry's length word is final. */
  private final AtomicLong completePosition = new AtomicLong();

  private final AtomicLong forcedPosition = new AtomicLong();
  private final SegmentFile.Tail tail = this::tryForceTail;
  private volatile Path dataPath;
  private long checkedPosition;

  private SegmentAppender(
      FreeSpace space,
      int blockBytes,
      Path dataPath,
      SegmentFile file,
      ChronicleQueue queue,
      ExcerptAppender appender) {
    this.space = space;
    this.blockBytes = blockBytes;
    this.dataPath = dataPath;
    this.file = file;
    this.queue = queue;
    this.appender = appender;
  }

  /**
   * Opens an existing segment.
   *
   * @throws IOException if that fails. No files are left open in that case.
   */
  public static SegmentAppender open(
      Path segment, int blockBytes, FreeSpace space, WriteErrors errors) throws IOException {
    SegmentFile file = null;
    ChronicleQueue queue = null;
    try {
      Path dataPath = SegmentQueues.dataFile(segment);
      Object key = HeldFile.keyOf(dataPath);
      file = SegmentFile.open(segment, errors);
      queue = SegmentQueues.writable(segment, blockBytes);
      ExcerptAppender appender = appender(queue);
      writeMetadata(appender);
      if (!Objects.equals(key, HeldFile.keyOf(dataPath))) {
        // Chronicle has recreated a deleted file, so the fsyncs would go to another file.
        throw new NoSuchFileException(dataPath.toString());
      }
      return new SegmentAppender(space, blockBytes, dataPath, file, queue, appender);
    } catch (IOException | JournalException | Error e) {
      CloseHelper.quietCloseAll(queue, file);
      throw e;
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(queue, file);
      throw asIoException(segment, e);
    }
  }

  /**
   * Creates a segment's files, so that they can be fsynced before the segment gets its final name.
   */
  static void initialise(Path segment, int blockBytes) throws IOException {
    try (ChronicleQueue queue = SegmentQueues.writable(segment, blockBytes);
        ExcerptAppender appender = appender(queue)) {
      writeMetadata(appender);
    } catch (RuntimeException e) {
      throw asIoException(segment, e);
    }
  }

  /** Chronicle reports I/O errors in unchecked exceptions, whose messages may omit the cause. */
  private static IOException asIoException(Path segment, RuntimeException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return new IOException("cannot open " + segment + ": " + cause, failure);
  }

  private static ExcerptAppender appender(ChronicleQueue queue) {
    ExcerptAppender appender = queue.createAppender();
    appender.singleThreadedCheckDisabled(true);
    return appender;
  }

  /*
   * Writes a metadata entry, which readers skip. This creates the data file and warms up the append
   * path, so that the first record is not slow.
   */
  private static void writeMetadata(ExcerptAppender appender) {
    try (DocumentContext entry = appender.writingDocument(true)) {
      Bytes<?> bytes = entry.wire().bytes();
      bytes.writeLong(0);
      stopReadAhead(bytes.bytesStore());
    }
  }

  /*
   * With read-ahead, the kernel backs a block with large folios. An fsync then writes a whole folio,
   * often half a megabyte, for a few appended bytes.
   */
  private static void stopReadAhead(BytesStore<?, ?> block) {
    MemoryAdvice.readAhead(
        block.addressForRead(block.start()), block.capacity() - block.start(), false);
  }

  public void append(DirectBuffer buffer, int offset, int length) {
    checkSpace(length);
    try (DocumentContext entry = appender.writingDocument()) {
      try {
        Bytes<?> bytes = entry.wire().bytes();
        long start = bytes.writePosition();
        bytes.writeSkip(length);
        target.wrap(bytes.addressForWrite(start), length);
        target.putBytes(0, buffer, offset, length);
        if (bytes.bytesStore() != mapped.getPlain()) {
          stopReadAhead(bytes.bytesStore());
          mapped.setRelease(bytes.bytesStore());
        }
        address.setPlain(target.addressOffset() + length);
        position.setRelease(start + length);
      } catch (Throwable e) {
        entry.rollbackOnClose();
        throw e;
      }
    }
    completePosition.setRelease(position.getPlain());
  }

  private void checkSpace(int length) {
    long end = position.getPlain() + length;
    if (end <= checkedPosition) {
      return;
    }
    space.require();
    checkedPosition = end + SPACE_CHECK_BYTES;
  }

  /** See {@link SegmentFile#forceUnlessDone}. Thread-safe. */
  public boolean forceUnlessDone(long sequence) throws IOException {
    return file.forceUnlessDone(sequence, tail);
  }

  /**
   * Each append also changes Chronicle's header, and some change its index. Writing those pages
   * would double the disk operations of an fsync. Our readers need neither: without the index, a
   * seek is only slower. The range includes the pages that are prepared ahead, and so allocates
   * their blocks.
   */
  private boolean tryForceTail() throws IOException {
    long from = forcedPosition.getPlain();
    long to = completePosition.getAcquire();
    forcedPosition.setRelease(to);
    BytesStore<?, ?> block = mapped.getAcquire();
    if (from == 0
        || from / WHOLE_FSYNC_BYTES != to / WHOLE_FSYNC_BYTES
        || !block.tryReserve(TAIL)) {
      return false;
    }
    try {
      long start = from / MemoryAdvice.PAGE_BYTES * MemoryAdvice.PAGE_BYTES;
      if (start < block.start()) {
        return false;
      }
      NativeFile.forceMapped(block.addressForRead(start), block.capacity() - start);
      return true;
    } finally {
      block.release(TAIL);
    }
  }

  /** Returns the position at which the last fsync began, or 0. Thread-safe. */
  public long forcedPosition() {
    return forcedPosition.getAcquire();
  }

  /** Updates the path after the segment has been renamed. The segment's files stay open. */
  public void onRenamed(Path segment) {
    dataPath = segment.resolve(dataPath.getFileName());
  }

  /** Returns the path of the data file. Thread-safe. */
  public Path dataPath() {
    return dataPath;
  }

  /** Returns the approximate position of the next record in the data file. Thread-safe. */
  public long position() {
    return position.getAcquire();
  }

  /**
   * Returns the memory address of {@link #position()}. Any thread may call this. The address is
   * valid only if the position is the same before and after the call.
   */
  public long address() {
    return address.getAcquire();
  }

  /** Returns how many bytes after a position belong to the same mapping. */
  public long mappedAfter(long at) {
    return blockBytes - at % blockBytes + SegmentQueues.overlapBytes(blockBytes);
  }

  /**
   * Drops full pages from this process's resident memory. Call this from a single thread that is
   * not the owner thread.
   */
  public void releaseFullPages() {
    BytesStore<?, ?> block = mapped.getAcquire();
    // Reserve the block, so that its addresses cannot be remapped before the system call.
    if (block != null && block.tryReserve(PAGES)) {
      try {
        pageReleaser.leave(block, position());
      } finally {
        block.release(PAGES);
      }
    }
  }

  /** Returns the handle that fsyncs the data file. Thread-safe. */
  public SegmentFile file() {
    return file;
  }

  /** Closes the queue, but leaves {@link #file()} open because the file still has to be fsynced. */
  public void leave() {
    CloseHelper.closeAll(appender::close, queue::close);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(appender::close, queue::close, file);
  }
}
