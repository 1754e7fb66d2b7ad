package io.hotpair.engine.service;

/** Supplies the frames of a snapshot, in the order in which they were written. */
@FunctionalInterface
public interface SnapshotInput {
  /**
   * Passes the next frame to a handler.
   *
   * @param handler receives the frame, which is valid only during the call.
   * @return false if no frames remain. In that case the handler is not called.
   */
  boolean poll(SnapshotOutput handler);
}
