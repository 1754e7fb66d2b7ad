package io.hotpair.engine.kernel.node.sessions;

/**
 * What the sessions at one response address have last acknowledged together. Used on the apply
 * thread.
 */
final class StreamReport {
  /** Whose answers reach the address first. */
  enum First {
    /** Each session's own acknowledgements count. */
    UNKNOWN,
    THIS_NODE,
    OTHER_NODE
  }

  First first = First.UNKNOWN;

  /** The sessions have the first node's answers up to this record. */
  long sequence;

  int sessions;
}
