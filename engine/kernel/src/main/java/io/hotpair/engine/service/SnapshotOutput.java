package io.hotpair.engine.service;

import org.agrona.DirectBuffer;

/** Receives the frames of a snapshot, in order. */
@FunctionalInterface
public interface SnapshotOutput {
  /** The maximum length of a frame in bytes. */
  int MAX_FRAME_LENGTH = 1 << 20;

  /**
   * Writes one frame. The bytes are copied before this method returns.
   *
   * @param buffer the buffer that contains the frame.
   * @param offset the index at which the frame starts.
   * @param length the length of the frame in bytes, 1 to {@link #MAX_FRAME_LENGTH}.
   */
  void frame(DirectBuffer buffer, int offset, int length);
}
