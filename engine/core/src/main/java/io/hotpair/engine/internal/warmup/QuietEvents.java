package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.kernel.node.ports.NodeEvents;

/** Ignores the events of a temporary node, except that a divergence throws an exception. */
public final class QuietEvents implements NodeEvents {
  @Override
  public void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest) {
    throw new IllegalStateException("the nodes differ at " + sequence);
  }
}
