package io.hotpair.engine.internal.wiring;

import io.aeron.Aeron;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.client.ClusterFinder;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.kernel.node.links.LinkStream;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.ClientTransport;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Subscribes to another component's stream over the network, through the node's own media driver.
 */
final class LinkSubscriber implements LinkStream, AutoCloseable {
  /** Several times the interval at which a source reports to an idle subscriber. */
  private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(3);

  private final ReplicaPlan.Link source;
  private final long followerId;
  private final ClusterFinder finder = new ClusterFinder();
  private final ClusterId cluster = new ClusterId((other, address) -> {});
  private final ClientTransport transport;
  private Following following;
  private long timeNs;
  private long foundId;

  /** A cluster that has responded while the source was silent, or 0. */
  private long otherId;

  /** When the source last responded, or the other cluster first did. */
  private long heardNs;

  /**
   * Creates a subscriber. Call this constructor only on a thread that is allowed to use the Aeron
   * client.
   */
  LinkSubscriber(ReplicaPlan.Link source, String taker, Aeron aeron) {
    this.source = source;
    followerId =
        LinkHolds.newFollowerId(
            LinkHolds.nameOf(source.stream(), taker), ThreadLocalRandom.current().nextLong());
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
    if (following == null) {
      String pair = source.settings().get(Setting.CLUSTER);
      following =
          new Following(followerId, 0, 0, source.stream(), pair, number, epoch, next, transport);
    } else {
      following.restart(number, epoch);
    }
  }

  @Override
  public boolean poll(long nowNs) {
    timeNs = nowNs;
    boolean isAny = following.hasUndelivered() || transport.poll(1) > 0;
    following.deliver(1, nowNs);
    if (foundId == 0 && finder.isDone(nowNs)) {
      onFound();
    } else if (foundId != 0 && !isAny && nowNs - heardNs > SILENT_NS) {
      onSilence();
    }
    following.onTime(nowNs);
    return isAny;
  }

  @Override
  public long clusterId() {
    return foundId;
  }

  private void onFound() {
    if (finder.isAmbiguous()) {
      following.merge().onRefused(finder.ambiguity());
    } else {
      foundId = finder.clusterId();
      heardNs = timeNs;
      cluster.set(foundId);
    }
  }

  /**
   * Looks for a cluster that has replaced the source. Such a cluster ignores requests that carry
   * the source's id. The link never switches by itself, because that cluster may be a trial restore
   * (B2).
   */
  private void onSilence() {
    heardNs = timeNs;
    if (otherId == 0) {
      cluster.forget();
    } else {
      following
          .merge()
          .onRefused(
              "cluster "
                  + ClusterId.text(otherId)
                  + " has replaced the source's cluster "
                  + ClusterId.text(foundId)
                  + ". Restart this component's nodes one at a time. The link then continues if the"
                  + " new cluster has the same history");
    }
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
    long fromId = transport.answeringCluster();
    if (foundId == 0 && status != AnswerStatus.OUTPUTS_REFUSED) {
      finder.onOpened(fromId, transport.answeringSource(), timeNs);
    } else if (foundId == 0 || fromId == foundId) {
      heardNs = timeNs;
      otherId = 0;
      if (cluster.get() != foundId) {
        cluster.set(foundId);
      }
      following.onFrame(nodeId, status, number, payload, offset, length, timeNs);
    } else if (otherId == 0) {
      heardNs = timeNs;
      otherId = fromId;
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
