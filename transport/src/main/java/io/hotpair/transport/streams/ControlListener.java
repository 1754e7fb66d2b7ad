package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlHandler;

/** Receives the control messages that a node would receive, and sends nothing. Not thread-safe. */
public final class ControlListener implements AutoCloseable {
  private static final int POLL_LIMIT = 64;

  private final Opener opener;
  private final ControlAdapter adapter;
  private final SubscriptionGroup feeds;

  /**
   * Subscribes to the control streams of the watchdogs and of the other nodes.
   *
   * @param nodeId the node whose subscriptions to open.
   * @param cluster the cluster id. Messages from other clusters are dropped.
   * @throws io.hotpair.transport.TransportException if a subscription cannot be opened.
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
