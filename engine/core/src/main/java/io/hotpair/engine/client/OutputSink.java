package io.hotpair.engine.client;

/**
 * The application's side of a {@link TransactionalSubscriber}. A sink is a store that commits
 * outputs and the subscriber's position atomically. All methods run on the subscriber's thread, and
 * may block.
 *
 * <p>After any exception, the subscriber backs off, calls {@link #position}, and continues from
 * that position. If a commit failed, its outputs are therefore delivered again. If a commit
 * succeeded despite the exception, its outputs are not delivered again.
 */
public interface OutputSink {
  /**
   * Reads the committed position from the store, not from a copy in memory.
   *
   * @return the last committed {@link OutputBatch#end}, or {@link StreamPosition#START}.
   * @throws Exception if the store is unavailable.
   */
  StreamPosition position() throws Exception;

  /**
   * Reads the cluster id that was committed with the position. The id lets the subscriber stop if
   * the cluster has been recreated, which the position alone cannot reveal.
   *
   * @return the last committed {@link OutputBatch#clusterId}, or 0 to skip this check. The default
   *     implementation returns 0.
   * @throws Exception if the store is unavailable.
   */
  default long clusterId() throws Exception {
    return 0;
  }

  /**
   * Writes the outputs' effects and {@link OutputBatch#end} in one transaction, and commits it.
   *
   * @throws Exception if the transaction failed, or its outcome is unknown.
   */
  void commit(OutputBatch batch) throws Exception;

  /**
   * Called when outputs are no longer available on any node. By default, the subscriber stops.
   *
   * @param from the number of the first missing output.
   * @param to the number of the last missing output.
   * @return true to accept the loss and continue after the gap.
   */
  default boolean onGone(long from, long to) {
    return false;
  }
}
