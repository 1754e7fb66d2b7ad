package io.hotpair.engine.kernel.node.ports;

/**
 * Observes operations as they pass through a node's stages, for latency measurement. An
 * implementation runs on the hot path, so it must not block, allocate or throw. The JIT compiler
 * eliminates calls to the default, {@link #NONE}.
 */
public interface StageObserver {
  /** A point in an operation's path through a node. */
  enum Stage {
    /** The operation was received from the client, on any node. The sequence is 0. */
    INGRESS,
    /** The primary has assigned the sequence. */
    SEQUENCED,
    /** A standby has received the record from the primary. */
    RECEIVED,
    /** The record was appended to this node's journal. Any required fsync follows later. */
    JOURNALED,
    /** The primary has passed the record to the network. */
    SENT,
    /**
     * All records up to the sequence were acked to the other nodes. The session id and client
     * sequence are 0.
     */
    ACKED,
    /** Every member of the view is known to have appended the record. */
    COMMITTED,
    /** The operation was applied, and its answer was passed to the network. */
    ANSWERED
  }

  /** Does nothing. */
  StageObserver NONE = (stage, sessionId, clientSequence, sequence) -> {};

  /**
   * Called when an operation has passed a stage. {@link Stage#ANSWERED} is reported on the apply
   * thread, and all other stages on the sequencing thread. The session id is 0 for a record that no
   * client sent.
   */
  void on(Stage stage, long sessionId, long clientSequence, long sequence);

  /** Calls {@link #on} for consecutive operations of one session. A sequence of 0 stays 0. */
  static void onEach(
      StageObserver observer,
      Stage stage,
      long sessionId,
      long clientSequence,
      long sequence,
      int count) {
    for (int i = 0; i < count; i++) {
      observer.on(stage, sessionId, clientSequence + i, sequence == 0 ? 0 : sequence + i);
    }
  }
}
