package io.hotpair.journal.segment;

import java.io.IOException;
import java.nio.file.Path;

/** A cursor's view of a journal. Thread-safe. */
public interface SegmentView {
  /** Returns the last record that may be read now. Call this before {@link #segments()}. */
  long lastSequence();

  /** Returns the current segment map. Every change produces a new object. */
  SegmentMap segments();

  /** Returns a segment's directory. */
  Path path(SegmentId segment);

  /** Returns whether another process has removed a segment that is still in the map. */
  boolean isGone(SegmentId segment);

  /**
   * Closes a tailer that its cursor no longer needs. Unmapping takes milliseconds, so the
   * maintenance thread closes the tailer if the journal has such a thread.
   */
  void release(SegmentTailer tailer);

  /** Opens a tailer, which the cursor passes to {@link #release}. */
  default SegmentTailer open(SegmentId segment) throws IOException {
    return SegmentTailer.open(path(segment), segment.firstSequence());
  }
}
