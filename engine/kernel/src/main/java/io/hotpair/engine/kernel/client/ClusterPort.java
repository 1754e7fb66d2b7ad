package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.outputs.OutputMerge;

/** The network, as a subscriber needs it. No method blocks, and any message may be lost. */
public interface ClusterPort {
  /** Returns the id of the cluster that sent the {@link Reply} that is being handled. */
  long answeringCluster();

  /** Returns the address of the node that sent the {@link Reply} that is being handled. */
  String answeringSource();

  /** Addresses all later messages to one cluster. Until then, they reach every cluster (I3). */
  void bind(long clusterId);

  /** Reports a subscriber's position to all nodes. Returns false if nothing was sent. */
  boolean follow(Subscription.Request request, OutputMerge position);
}
