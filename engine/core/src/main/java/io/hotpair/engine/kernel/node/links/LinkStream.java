package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.outputs.OutputMerge;

/** A node's subscription to another component's stream. Used on the sequencing thread. */
public interface LinkStream {
  /**
   * Starts or restarts the subscription after the given output. Pass 0 for both number and epoch to
   * start from the beginning.
   */
  void follow(long number, long epoch, OutputMerge.Taker taker);

  /**
   * Delivers at most one output, and reports this node's position to the source. Returns false if
   * nothing has arrived.
   */
  boolean poll(long nowNs);

  /** Returns the id of the cluster that sends the outputs, or 0 while it is unknown. */
  default long clusterId() {
    return 0;
  }
}
