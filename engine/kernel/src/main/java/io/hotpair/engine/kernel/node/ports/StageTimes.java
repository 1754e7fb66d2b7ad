package io.hotpair.engine.kernel.node.ports;

/** Receives the time that sampled operations have spent in each of a node's stages. */
@FunctionalInterface
public interface StageTimes {
  /** The consecutive parts of an operation's path. Each begins where the one before it ends. */
  enum Span {
    /** From entering the ring until its turn to be journaled. */
    WAITING,
    /** Until it is appended to the journal, and fsynced if the durability mode requires that. */
    JOURNAL,
    /** Until every member of the view has appended it. */
    COMMIT,
    /** Until the service has applied it, and the committed operations before it. */
    SERVICE,
    /** Until its answer is passed to the network, or held back for another node to send. */
    ANSWER
  }

  /** Turns sampling off. */
  StageTimes NONE = (span, ns) -> {};

  /** Called on the apply thread. Must not block, allocate or throw. */
  void add(Span span, long ns);
}
