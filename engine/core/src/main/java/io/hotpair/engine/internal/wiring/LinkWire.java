package io.hotpair.engine.internal.wiring;

import io.aeron.Aeron;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.node.links.LinkSubscriber;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.util.concurrent.ThreadLocalRandom;

/** Connects a link's subscriber to its source, through the node's own media driver. */
final class LinkWire implements AutoCloseable {
  private final ClientWire wire;
  private final LinkSubscriber subscriber;

  /**
   * Opens the streams. Call this constructor only on a thread that is allowed to use the Aeron
   * client.
   */
  LinkWire(ReplicaPlan.Link source, ReplicaSettings node, Aeron aeron) {
    long followerId =
        LinkHolds.newFollowerId(
            LinkHolds.nameOf(source.stream(), node.clusterName),
            ThreadLocalRandom.current().nextLong());
    wire =
        new ClientWire(
            source.settings().get(Setting.CLUSTER),
            this::onReply,
            (handler, cluster) ->
                ClientTransport.launch(
                    aeron,
                    Host.of(source.settings()).topology(),
                    responseHost(source.settings(), node),
                    handler,
                    new FrameRejections(),
                    cluster,
                    SharedStreams.Users.LINK));
    subscriber = new LinkSubscriber(followerId, source.stream(), wire);
  }

  /** A unicast node knows its address, and must start even while the source's names are missing. */
  private static String responseHost(Settings source, ReplicaSettings node) {
    Topology own = node.host.topology();
    return own.mode() == Topology.Mode.UNICAST && !source.isGiven(Setting.INTERFACE)
        ? own.host(node.nodeId)
        : source.get(Setting.INTERFACE);
  }

  private void onReply(Reply reply) {
    subscriber.onReply(reply);
  }

  LinkSubscriber subscriber() {
    return subscriber;
  }

  @Override
  public void close() {
    wire.close();
  }
}
