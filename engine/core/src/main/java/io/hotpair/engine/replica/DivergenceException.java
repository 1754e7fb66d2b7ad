package io.hotpair.engine.replica;

/**
 * Signals that this node's state differs from the primary's state at the same sequence number. The
 * node must stop serving.
 */
public final class DivergenceException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sequence;

  DivergenceException(int nodeId, int primaryId, long sequence) {
    super(
        "the state of node "
            + nodeId
            + " differs from that of primary "
            + primaryId
            + " at sequence "
            + sequence
            + ": the service is not deterministic, or memory is corrupt. Keep both journals, and"
            + " restart this node with an empty hotpair.dir. Then replay both journals to find the"
            + " first operation that differs");
    this.sequence = sequence;
  }

  /** Returns the sequence number of the record after which the two digests differed. */
  public long sequence() {
    return sequence;
  }
}
