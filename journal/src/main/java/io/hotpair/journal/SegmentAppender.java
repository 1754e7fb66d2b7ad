package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Path;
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
 * Appends to the one segment that is open for it. Any thread may make it and close it, as long as
 * nobody else has it then; in between it is for the owner thread only.
 */
final class SegmentAppender implements AutoCloseable {
  /** How many bytes are appended between two looks at the free space of the disk. */
  static final long SPACE_CHECK_BYTES = 8L << 20;

  private static final ReferenceOwner PAGES = ReferenceOwner.temporary("full pages");

  private final FreeSpace space;
  private final SegmentFile file;
  private final ChronicleQueue queue;
  private final ExcerptAppender appender;

  /** Of the thread that takes full pages out. */
  private final DonePages donePages = new DonePages();

  private final UnsafeBuffer target = new UnsafeBuffer(0, 0);
  private final int blockBytes;
  private final AtomicLong position = new AtomicLong();
  private final AtomicLong address = new AtomicLong();
  private final AtomicReference<BytesStore<?, ?>> mapped = new AtomicReference<>();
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
   * Opens a segment that was made.
   *
   * @throws IOException if that fails; then nothing of it is left open.
   */
  static SegmentAppender open(Path segment, int blockBytes, FreeSpace space, WriteErrors errors)
      throws IOException {
    SegmentFile file = null;
    ChronicleQueue queue = null;
    try {
      Path dataPath = SegmentQueues.dataFile(segment);
      file = SegmentFile.open(segment, errors);
      queue = SegmentQueues.writable(segment, blockBytes);
      ExcerptAppender appender = appender(queue);
      writeMetadata(appender);
      return new SegmentAppender(space, blockBytes, dataPath, file, queue, appender);
    } catch (IOException | RuntimeException | Error e) {
      CloseHelper.quietCloseAll(queue, file);
      throw e;
    }
  }

  /** Makes a segment's files, so that they can be forced before it gets its name. */
  static void initialise(Path segment, int blockBytes) {
    try (ChronicleQueue queue = SegmentQueues.writable(segment, blockBytes);
        ExcerptAppender appender = appender(queue)) {
      writeMetadata(appender);
    }
  }

  private static ExcerptAppender appender(ChronicleQueue queue) {
    ExcerptAppender appender = queue.createAppender();
    appender.singleThreadedCheckDisabled(true);
    return appender;
  }

  /*
   * A metadata entry, which readers skip, makes the file and takes the whole path of an append once,
   * so that the first record does not pay for it.
   */
  private static void writeMetadata(ExcerptAppender appender) {
    try (DocumentContext entry = appender.writingDocument(true)) {
      entry.wire().bytes().writeLong(0);
    }
  }

  void append(DirectBuffer buffer, int offset, int length) {
    checkSpace(length);
    try (DocumentContext entry = appender.writingDocument()) {
      try {
        Bytes<?> bytes = entry.wire().bytes();
        long start = bytes.writePosition();
        bytes.writeSkip(length);
        target.wrap(bytes.addressForWrite(start), length);
        target.putBytes(0, buffer, offset, length);
        if (bytes.bytesStore() != mapped.getPlain()) {
          mapped.setRelease(bytes.bytesStore());
        }
        address.setPlain(target.addressOffset() + length);
        position.setRelease(start + length);
      } catch (Throwable e) {
        entry.rollbackOnClose();
        throw e;
      }
    }
  }

  private void checkSpace(int length) {
    long end = position.getPlain() + length;
    if (end <= checkedPosition) {
      return;
    }
    space.require();
    checkedPosition = end + SPACE_CHECK_BYTES;
  }

  /** The segment has another name from now on; its files stay open. */
  void onRenamed(Path segment) {
    dataPath = segment.resolve(dataPath.getFileName());
  }

  /** The data file. Any thread. */
  Path dataPath() {
    return dataPath;
  }

  /** Where the next record goes in the data file, roughly. Any thread. */
  long position() {
    return position.getAcquire();
  }

  /**
   * Where that is in memory, at the time of a position that {@link #position()} gives before and
   * after. Any thread.
   */
  long address() {
    return address.getAcquire();
  }

  /** How many bytes behind a position are in the part of the file that is mapped with it. */
  long mappedBehind(long at) {
    return blockBytes - at % blockBytes + SegmentQueues.overlapBytes(blockBytes);
  }

  /** Takes full pages out of this process's memory. One thread, any but the owner's. */
  void leaveFullPages() {
    BytesStore<?, ?> block = mapped.getAcquire();
    // Held, so that no other memory can be there instead by the time that the system is asked.
    if (block != null && block.tryReserve(PAGES)) {
      try {
        donePages.leave(block, position());
      } finally {
        block.release(PAGES);
      }
    }
  }

  /** As {@link DonePages#doneTo}. Any thread. */
  long leftTo() {
    return donePages.doneTo();
  }

  /** The data file as the disk has it. Any thread. */
  SegmentFile file() {
    return file;
  }

  /** Ends appending, and leaves {@link #file()} open: it is yet to be forced. */
  void leave() {
    CloseHelper.closeAll(appender::close, queue::close);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(appender::close, queue::close, file);
  }
}
