package io.hotpair.engine.internal.rehearsal;

import io.hotpair.engine.internal.node.NodeEvents;

/** Nobody is told what happens to a node that is only played; but its state must not diverge. */
public final class QuietEvents implements NodeEvents {
  @Override
  public void onDivergence(
      long agreedSequence, long sequence, long ownDigest, int peerId, long peerDigest) {
    throw new IllegalStateException("the nodes differ at " + sequence);
  }
}
