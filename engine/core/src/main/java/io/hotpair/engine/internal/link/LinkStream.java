package io.hotpair.engine.internal.link;

import io.hotpair.engine.internal.output.OutputMerge;

/** A stream of another component, as a node follows it. Sequencing thread. */
public interface LinkStream {
  /**
   * Begins, or begins again, behind the last output that was taken; number and epoch are 0 for
   * none.
   */
  void follow(long number, long epoch, OutputMerge.Taker taker);

  /** Hands over one output at most, and says where this node is. Returns false if nothing came. */
  boolean poll(long nowNs);
}
