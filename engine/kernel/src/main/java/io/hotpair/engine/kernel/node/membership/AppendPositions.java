package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeIds;

/**
 * Stores the append position that each node has acked (P5). A position is valid only for the
 * incarnation and epoch in which it was acked. A newer incarnation or epoch starts from 0.
 */
final class AppendPositions {
  private final long[] incarnations = new long[NodeIds.MAX];
  private final long[] epochs = new long[NodeIds.MAX];
  private final long[] holds = new long[NodeIds.MAX];
  private final long[] appended = new long[NodeIds.MAX];

  void onAck(int nodeId, long incarnation, long epoch, long held) {
    if (incarnation != incarnations[nodeId]) {
      incarnations[nodeId] = incarnation;
      epochs[nodeId] = 0;
      holds[nodeId] = 0;
    }
    if (epoch > epochs[nodeId]) {
      epochs[nodeId] = epoch;
      holds[nodeId] = held;
      appended[nodeId] = 0;
    } else if (epoch == epochs[nodeId] && held > holds[nodeId]) {
      holds[nodeId] = held;
    }
  }

  /** Notes a node's records that still wait for their fsync. Call this after {@link #onAck}. */
  void onAppended(int nodeId, long incarnation, long epoch, long sequence) {
    if (incarnations[nodeId] == incarnation && epochs[nodeId] == epoch) {
      appended[nodeId] = Math.max(appended[nodeId], sequence);
    }
  }

  /** Returns how far a node has received. No commit may rely on this. */
  long appended(int nodeId, long incarnation, long epoch) {
    long held = held(nodeId, incarnation, epoch);
    return held == 0 ? 0 : Math.max(held, appended[nodeId]);
  }

  long held(int nodeId, long incarnation, long epoch) {
    return incarnations[nodeId] == incarnation && epochs[nodeId] == epoch ? holds[nodeId] : 0;
  }
}
