package io.hotpair.engine.internal.link;

import io.hotpair.engine.internal.output.OutputMerge;

/** A stream of another component, as a node follows it. Sequencing thread. */
public interface LinkStream {
  /**
   * Begins, or begins again.
   *
   * @param number of the last output that was taken; 0 for none.
   * @param epoch of that one; 0 if there is none.
   */
  void follow(long number, long epoch, OutputMerge.Taker taker);

  /**
   * Hands over one output at most, and says where this node is.
   *
   * @param nowNs monotonic time.
   * @return false if nothing came.
   */
  boolean poll(long nowNs);
}
