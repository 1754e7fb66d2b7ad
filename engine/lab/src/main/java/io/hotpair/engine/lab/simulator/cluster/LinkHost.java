package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.node.links.LinkSubscriber;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimClientStreams;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.service.Forwarded;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.streams.ClientTransport;
import io.hotpair.transport.streams.SharedStreams;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;

/** Connects the production {@link LinkSubscriber} of one target process to the source's network. */
final class LinkHost implements SimClientStreams.Network, AnswerReceiver {
  private static final int POLL_LIMIT = 16;

  private final SimLink link;
  private final SimRun source;
  private final SimNode node;
  private final int endpoint;
  private final String channel;
  private final SimInterface nic;
  private final Deque<Frame> arrived = new ArrayDeque<>();
  private final LinkSubscriber subscriber;
  private boolean isUp = true;

  LinkHost(SimLink link, SimNode node, int endpoint, long randomBits) {
    this.link = link;
    this.node = node;
    this.endpoint = endpoint;
    source = link.source();
    channel = endpoint + ":" + randomBits + "/";
    nic = source.network().join(endpoint);
    source.network().restart(endpoint, source.nowNs());
    SharedStreams streams =
        new SharedStreams(
            reassembly -> new SimClientStreams(this, source.parameters().sizes().streams()),
            source.rejections(),
            SharedStreams.Limits.DEFAULT,
            () -> ClientProcess.PAUSE_SPEED * source.nowNs());
    ClientWire wire =
        new ClientWire(
            RunParameters.CLUSTER_NAME,
            this::onReply,
            (handler, cluster) ->
                new ClientTransport(streams, handler, source.rejections(), cluster, () -> {}));
    subscriber =
        new LinkSubscriber(
            LinkHolds.newFollowerId(SimLink.HOLD_NAME, randomBits), Forwarded.STREAM, wire);
  }

  private void onReply(Reply reply) {
    subscriber.onReply(reply);
  }

  LinkSubscriber subscriber() {
    return subscriber;
  }

  @Override
  public SendResult toNodes(Frame frame) {
    node.points().pass();
    if (frame.is(ConfirmDecoder.TEMPLATE_ID)) {
      link.checks().onConfirmation(node, frame);
    }
    if (frame.clusterId() == ClusterId.UNKNOWN) {
      source.routes().sendFromLink(nic, frame);
    } else if (frame.clusterId() == link.sourceId()) {
      source.routes().sendFromLink(nic, frame.from(RunParameters.CLUSTER_ID));
    }
    return SendResult.SENT;
  }

  @Override
  public SendResult toObserver(Frame frame) {
    throw new AssertionError("no link reads from an observer");
  }

  @Override
  public Queue<Frame> arrived() {
    if (arrived.isEmpty()) {
      source
          .network()
          .poll(endpoint, StreamType.ANSWERS, POLL_LIMIT, source.nowNs(), this::receive);
    }
    return arrived;
  }

  private boolean receive(Frame frame) {
    return arrived.add(frame.from(link.sourceId()));
  }

  void die(SimRandom random) {
    isUp = false;
    nic.die(random, source.nowNs());
  }

  @Override
  public int endpoint() {
    return endpoint;
  }

  @Override
  public String responseChannel() {
    return channel;
  }

  @Override
  public boolean isListening(String responseChannel) {
    return isUp && responseChannel.equals(channel);
  }
}
