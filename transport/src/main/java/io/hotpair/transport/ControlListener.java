package io.hotpair.transport;

import io.aeron.Aeron;

/** Receives the control messages that a node would receive, and sends nothing. One thread. */
public final class ControlListener implements AutoCloseable {
  private static final int POLL_LIMIT = 64;

  private final Opener opener;
  private final ControlAdapter adapter;
  private final SubscriptionGroup feeds;

  /**
   * Subscribes to the control feeds of the watchdogs and of the other nodes.
   *
   * @param aeron the client to subscribe with.
   * @param topology the cluster's addresses.
   * @param nodeId the node in whose place this listens.
   * @param handler receives the messages.
   * @param cluster messages of other clusters are dropped.
   * @throws TransportException if a subscription cannot be opened.
   */
  public ControlListener(
      Aeron aeron, Topology topology, int nodeId, ControlHandler handler, ClusterId cluster) {
    opener = new Opener(aeron);
    adapter = new ControlAdapter(handler, new FrameRejections(), cluster);
    try {
      feeds =
          opener.subscriptions(new Channels(topology).subscriptions(StreamKind.CONTROL, nodeId));
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  /** Passes the messages that have arrived to the handler. */
  public void poll() {
    feeds.poll(adapter, POLL_LIMIT);
  }

  @Override
  public void close() {
    opener.closeAll();
  }
}
