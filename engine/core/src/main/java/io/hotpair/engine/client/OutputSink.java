package io.hotpair.engine.client;

import org.jspecify.annotations.NullMarked;

/**
 * The application's side of a {@link TransactionalSubscriber}: a store that commits outputs and the
 * position atomically. The subscriber's thread makes all calls, which may block.
 *
 * <p>After any exception the subscriber backs off, calls {@link #position}, and continues from
 * there. So a commit that failed is delivered again, and one that succeeded but threw is not.
 */
@NullMarked
public interface OutputSink {
  /**
   * Reads the committed position from the store, not from a copy in memory.
   *
   * @return the last committed {@link OutputBatch#end}, or {@link StreamPosition#START}.
   * @throws Exception if the store is unavailable.
   */
  StreamPosition position() throws Exception;

  /**
   * Reads the cluster id that was committed with the position. With it, the subscriber also stops
   * if the cluster was created anew, which the position alone does not show.
   *
   * @return the last committed {@link OutputBatch#clusterId}; 0, the default, skips that check.
   * @throws Exception if the store is unavailable.
   */
  default long clusterId() throws Exception {
    return 0;
  }

  /**
   * Writes the outputs' effects and {@link OutputBatch#end} in one transaction, and commits it.
   *
   * @param batch the next outputs.
   * @throws Exception if the transaction failed, or may have.
   */
  void commit(OutputBatch batch) throws Exception;

  /**
   * No node retains these outputs any more. By default the subscriber stops.
   *
   * @param from the first missing output.
   * @param to the last missing output.
   * @return true to accept the loss and continue after them.
   */
  default boolean onGone(long from, long to) {
    return false;
  }
}
