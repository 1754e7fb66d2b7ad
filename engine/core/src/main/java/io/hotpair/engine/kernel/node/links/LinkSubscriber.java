package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.client.ClusterFinder;
import io.hotpair.engine.kernel.client.ClusterPort;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.Subscription;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/** Subscribes to another component's stream, and decides from which cluster outputs count. */
public final class LinkSubscriber implements LinkStream {
  /** Several times the interval at which a source reports to an idle subscriber. */
  private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(3);

  private final String stream;
  private final long followerId;
  private final ClusterFinder finder = new ClusterFinder(ClusterFinder.LISTEN_NS);
  private final Port wire;
  private Subscription subscription;
  private long timeNs;
  private long foundId;

  /** A cluster that has responded while the source was silent, or 0. */
  private long otherId;

  /** When the source last responded, or the other cluster first did. */
  private long heardNs;

  /** The network between a link and its source. */
  public interface Port extends ClusterPort {
    /** Passes up to {@code limit} replies to their receiver, and returns how many. */
    int poll(int limit);

    /** Makes later messages reach every cluster again. */
    void unbind();
  }

  public LinkSubscriber(long followerId, String stream, Port wire) {
    this.followerId = followerId;
    this.stream = stream;
    this.wire = wire;
  }

  @Override
  public void follow(long number, long epoch, OutputMerge.Taker next) {
    if (subscription == null) {
      Subscription.Request request = new Subscription.Request(followerId, 0, 0, stream);
      subscription = new Subscription(request, new OutputMerge(number, epoch, next), wire);
    } else {
      subscription.restart(number, epoch);
    }
  }

  @Override
  public boolean poll(long nowNs) {
    timeNs = nowNs;
    boolean isAny = subscription.hasUndelivered() || wire.poll(1) > 0;
    subscription.deliver(1, nowNs);
    if (foundId == 0 && finder.isDone(nowNs)) {
      onFound();
    } else if (foundId != 0 && !isAny && nowNs - heardNs > SILENT_NS) {
      onSilence();
    }
    subscription.onTime(nowNs);
    return isAny;
  }

  @Override
  public long clusterId() {
    return foundId;
  }

  private void onFound() {
    if (finder.isAmbiguous()) {
      subscription.merge().onRefused(finder.ambiguity());
    } else {
      foundId = finder.clusterId();
      heardNs = timeNs;
      wire.bind(foundId);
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
      wire.unbind();
    } else {
      subscription
          .merge()
          .onRefused(
              "cluster "
                  + HexFormat.of().toHexDigits(otherId)
                  + " has replaced the source's cluster "
                  + HexFormat.of().toHexDigits(foundId)
                  + ". Restart this component's nodes one at a time. The link then continues if the"
                  + " new cluster has the same history");
    }
  }

  /** Handles a reply during {@link #poll}. */
  public void onReply(Reply reply) {
    if (!reply.isForSubscriber(followerId)) {
      return;
    }
    long fromId = wire.answeringCluster();
    if (foundId == 0 && reply.kind() != Reply.Kind.OUTPUTS_REFUSED) {
      finder.onOpened(fromId, wire.answeringSource(), timeNs);
    } else if (foundId == 0 || fromId == foundId) {
      heardNs = timeNs;
      otherId = 0;
      wire.bind(foundId);
      subscription.onReply(reply, timeNs);
    } else if (otherId == 0) {
      heardNs = timeNs;
      otherId = fromId;
    }
  }
}
