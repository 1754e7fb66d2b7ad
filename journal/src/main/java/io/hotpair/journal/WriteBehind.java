package io.hotpair.journal;

import java.io.IOException;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;

/**
 * Has the system write what was appended to the disk a piece at a time, well behind the appends.
 * Left to itself Linux writes a file when its oldest page has waited for half a minute (see {@code
 * vm.dirty_expire_centisecs}), and then all of it at once, hundreds of megabytes, with the page
 * that is being appended to among them: the appending thread waits for that page, and the threads
 * that write keep a core for milliseconds at a time.
 *
 * <p>One thread, any but the owner's; it waits for the disk. It promises no durability, but what
 * the disk refuses here is lost as much as elsewhere, so that ends the journal's use. Elsewhere
 * than on Linux it does nothing.
 */
public final class WriteBehind implements Agent {
  /**
   * How far it stays behind: whoever writes a page to the disk protects it from being changed, and
   * interrupts every core for each one that this process still has in its memory.
   */
  private static final long DISTANCE_BYTES = 3 * DonePages.STEP_BYTES;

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
   * Writes a piece, if one is full.
   *
   * @return 1 if so, as the next may be full as well, else 0. Whoever runs this rests in both
   *     cases: a piece is waited for until the disk has it.
   * @throws JournalException if the disk refuses, once; the journal takes no more then.
   */
  @Override
  public int doWork() {
    return writePiece() > 0 ? 1 : 0;
  }

  /** Returns how many bytes were given to the disk, which has them now. */
  long writePiece() {
    SegmentAppender appender = current.get();
    if (isOver || !WrittenFile.isSupported()) {
      return 0;
    }
    if (appender == null || appender.position() == 0) {
      return 0; // it does not know its end before something is appended
    }
    if (appender != segment) {
      follow(appender);
    }
    long end = Math.min(appender.position() - DISTANCE_BYTES, appender.leftTo());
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

  /** What is in a segment that was found is on the disk already. */
  private void follow(SegmentAppender appender) {
    segment = appender;
    writtenTo = appender.position() / pieceBytes * pieceBytes;
  }

  @Override
  public String roleName() {
    return "hotpair-write-behind";
  }
}
