package io.hotpair.journal.writer;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.NativeFile;
import io.hotpair.journal.disk.PageReleaser;
import io.hotpair.journal.segment.SegmentAppender;
import java.io.IOException;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;

/**
 * Writes appended data to the disk in small chunks, at a distance behind the append position.
 *
 * <p>Otherwise a node's background fsync writes a second of data at once, including the page that
 * is being appended to. The appending thread blocks on that page, and the writeback threads occupy
 * a core for milliseconds at a time.
 *
 * <p>This agent blocks on the disk, so run it on one background thread and never on the owner
 * thread. It does not guarantee durability. A write that fails here still loses data, and therefore
 * fails the journal. The agent does nothing except on Linux.
 */
public final class WriteBehind implements Agent {
  /**
   * The distance behind the append position. Writing back a page write-protects it, which
   * interrupts every core if the page is still resident in this process.
   */
  private static final long DISTANCE_BYTES = 3 * PageReleaser.STEP_BYTES;

  private final Supplier<SegmentAppender> current;
  private final long pieceBytes;
  private SegmentAppender segment;
  private long writtenTo;
  private boolean isOver;

  WriteBehind(Supplier<SegmentAppender> current, long pieceBytes) {
    this.current = current;
    this.pieceBytes = pieceBytes;
  }

  /**
   * Writes one chunk if a full chunk is available, and waits for the disk.
   *
   * @return 1 if a chunk was written, because another may be ready, or 0 otherwise. The wait for
   *     the disk keeps the caller from spinning.
   * @throws JournalException on the first failed write. The journal then accepts no more records.
   */
  @Override
  public int doWork() {
    return writePiece() > 0 ? 1 : 0;
  }

  /** Writes one chunk if a full chunk is available, and returns the number of bytes written. */
  long writePiece() {
    SegmentAppender appender = current.get();
    if (isOver || !NativeFile.isSupported()) {
      return 0;
    }
    if (appender == null || appender.position() == 0) {
      return 0; // the position is unknown before the first append
    }
    if (appender != segment) {
      follow(appender);
    }
    long end = Math.min(appender.position() - DISTANCE_BYTES, appender.releasedTo());
    if (end - writtenTo < pieceBytes) {
      return 0;
    }
    try {
      if (!segment.file().write(writtenTo, pieceBytes)) {
        isOver = true;
        return 0;
      }
    } catch (IOException e) {
      isOver = true;
      throw new JournalException(
          segment.dataPath()
              + " cannot be written to the disk: "
              + e.getMessage()
              + ". Check the disk, then restart the node",
          e);
    }
    writtenTo += pieceBytes;
    return pieceBytes;
  }

  /**
   * Switches to a new segment, and starts at its current position. Data that the segment contained
   * when it was opened is already on disk.
   */
  private void follow(SegmentAppender appender) {
    segment = appender;
    writtenTo = appender.position() / pieceBytes * pieceBytes;
  }

  @Override
  public String roleName() {
    return "hotpair-write-behind";
  }
}
