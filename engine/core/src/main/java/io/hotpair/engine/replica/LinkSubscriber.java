package io.hotpair.engine.replica;

import io.aeron.Aeron;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.client.ClusterFinder;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.link.LinkStream;
import io.hotpair.engine.internal.output.LinkHolds;
import io.hotpair.engine.internal.output.OutputMerge;
import io.hotpair.transport.ClientTransport;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/**
 * Subscribes to another component's stream over the network, through the node's own media driver.
 */
final class LinkSubscriber implements LinkStream, AutoCloseable {
  private final Source source;
  private final long followerId;
  private final ClusterFinder finder = new ClusterFinder();
  private final ClusterId cluster = new ClusterId((other, address) -> {});
  private final ClientTransport transport;
  private Following following;
  private OutputMerge.Taker outputs;
  private boolean isFound;
  private long timeNs;

  /**
   * The source of a link: a component's name, its stream, and the client settings for that
   * component.
   */
  record Source(String component, String stream, Settings settings) {}

  /**
   * Creates a subscriber. Call this constructor only on a thread that is allowed to use the Aeron
   * client.
   */
  LinkSubscriber(Source source, String taker, Aeron aeron) {
    this.source = source;
    followerId = LinkHolds.newFollowerId(LinkHolds.nameOf(source.stream(), taker));
    transport =
        ClientTransport.launchFollower(
            aeron,
            Host.of(source.settings()).topology(),
            source.settings().get(Setting.INTERFACE),
            this::onFrame,
            new FrameRejections(),
            cluster);
  }

  @Override
  public void follow(long number, long epoch, OutputMerge.Taker next) {
    outputs = next;
    if (following == null) {
      String pair = source.settings().get(Setting.CLUSTER);
      following =
          new Following(followerId, 0, source.stream(), pair, number, epoch, next, transport);
    } else {
      following.restart(number, epoch);
    }
  }

  @Override
  public boolean poll(long nowNs) {
    timeNs = nowNs;
    boolean isAny = following.hasUndelivered() || transport.poll(1) > 0;
    following.deliver(1, nowNs);
    if (!isFound && finder.isDone(nowNs)) {
      isFound = true;
      if (finder.isAmbiguous()) {
        outputs.onStopped(finder.ambiguity());
      } else {
        cluster.set(finder.clusterId());
      }
    }
    following.onTime(nowNs);
    return isAny;
  }

  private void onFrame(
      int nodeId,
      AnswerStatus status,
      long toId,
      long number,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    if (toId != followerId || !Following.isAbout(status)) {
      return;
    }
    if (isFound || status == AnswerStatus.OUTPUTS_REFUSED) {
      following.onFrame(nodeId, status, number, payload, offset, length, timeNs);
    } else {
      finder.onOpened(transport.answeringCluster(), transport.answeringSource(), timeNs);
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
