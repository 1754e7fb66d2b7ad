package io.hotpair.transport.streams;

import io.aeron.Aeron;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.message.ControlPublisher;

/** Owns the watchdog's control publication and subscriptions. Not thread-safe. */
public final class WatchdogTransport implements AutoCloseable {
  private final Opener opener;
  private final ControlAdapter adapter;
  private final SubscriptionGroup feeds;
  private final ControlPublisher control;
  private final int[] ports;

  /**
   * Opens a watchdog's streams. Nodes connect whenever they start.
   *
   * @param rejections counts the invalid frames.
   * @param cluster the watchdog's cluster id.
   * @throws io.hotpair.transport.TransportException if a channel cannot be opened. The message
   *     names the channel and the remedy.
   */
  public WatchdogTransport(
      Aeron aeron,
      Topology topology,
      ControlHandler handler,
      FrameRejections rejections,
      ClusterId cluster) {
    opener = new Opener(aeron);
    Channels channels = new Channels(topology);
    int self = Topology.WATCHDOG_ID;
    ports = topology.peerPorts(self);
    adapter = new ControlAdapter(handler, rejections, cluster);
    try {
      feeds = opener.subscriptions(channels.subscriptions(StreamKind.CONTROL, self));
      FrameSink toAll = opener.publication(channels.publication(StreamKind.CONTROL, self), cluster);
      FrameSink optional =
          topology.hasSites()
              ? opener.publication(channels.optionalControlPublication(self), cluster)
              : toAll;
      control = new ControlPublisher(toAll, optional);
    } catch (RuntimeException e) {
      opener.closeAll();
      throw e;
    }
  }

  /** Returns the publisher for views and other control messages. */
  public ControlPublisher control() {
    return control;
  }

  /** Returns the ports on which the watchdog receives messages from nodes. */
  public int[] ports() {
    return ports.clone();
  }

  /**
   * Passes control messages to the handler, and returns the number of frames read.
   *
   * @param limitEach the maximum number of frames to read from each node.
   */
  public int poll(int limitEach) {
    return feeds.poll(adapter, limitEach);
  }

  @Override
  public void close() {
    opener.closeAll();
  }
}
