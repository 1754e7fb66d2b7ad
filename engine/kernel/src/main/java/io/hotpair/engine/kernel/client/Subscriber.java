package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import java.util.Locale;

/**
 * The state machine of a subscriber that has no session. It accepts outputs only after it has
 * identified the cluster (I3), and only if that cluster continues the subscriber's history. Not
 * thread-safe.
 */
public final class Subscriber {
  private enum State {
    DISCOVERING,
    SUBSCRIBED,
    AMBIGUOUS
  }

  private final Subscription subscription;
  private final ClusterPort port;
  private final ClusterFinder finder;
  private final Silence silence;
  private State state = State.DISCOVERING;
  private long clusterId;
  private String stall;

  /**
   * {@code clusterId} is the cluster to which the subscription's position refers, or 0 if it is
   * unknown.
   */
  public Subscriber(
      Subscription subscription, long clusterId, ClusterPort port, long discoveryNs, long nowNs) {
    this.subscription = subscription;
    this.clusterId = clusterId;
    this.port = port;
    finder = new ClusterFinder(discoveryNs);
    silence = new Silence(nowNs);
  }

  /**
   * Handles a reply. The caller must then {@linkplain Subscription#deliver deliver} its outputs.
   */
  public void onReply(Reply reply, long nowNs) {
    if (reply.recipientId == subscription.id() && reply.kind == Reply.Kind.STALLED) {
      stall = reply.text();
    } else if (reply.isForSubscriber(subscription.id())) {
      stall = null;
      silence.reset();
      if (state == State.SUBSCRIBED || reply.kind == Reply.Kind.OUTPUTS_REFUSED) {
        subscription.onReply(reply, nowNs);
      } else {
        finder.onOpened(port.answeringCluster(), port.answeringSource(), nowNs);
      }
    }
  }

  /** Notes that replies wait unread because of the listener, which is not the nodes' silence. */
  public void onListenerBlocked(long nowNs) {
    silence.reset();
    subscription.merge().onNotReading(nowNs);
  }

  public void onTime(long nowNs) {
    silence.onPoll(nowNs);
    if (state == State.DISCOVERING && finder.isDone(nowNs)) {
      finishDiscovery();
    }
    if (state != State.AMBIGUOUS) {
      subscription.onTime(nowNs);
    }
  }

  private void finishDiscovery() {
    OutputMerge merge = subscription.merge();
    assert merge.ask() == 0 : "outputs were requested from an unidentified cluster";
    state = finder.isAmbiguous() ? State.AMBIGUOUS : State.SUBSCRIBED;
    if (state == State.AMBIGUOUS) {
      merge.onRefused(finder.ambiguity());
      return;
    }
    long foundId = finder.clusterId();
    port.bind(foundId);
    if (clusterId != 0 && merge.number() > 0 && Lineage.of(clusterId) != Lineage.of(foundId)) {
      merge.onRefused(
          String.format(
              Locale.ROOT,
              "history differs from output 1 on: the position is from cluster %016x, and cluster"
                  + " %016x is a new cluster that does not continue it. Check the settings. If that"
                  + " cluster is the right one, undo the effects of all outputs, and start without"
                  + " a position",
              clusterId,
              foundId));
    }
    clusterId = foundId;
  }

  public long clusterId() {
    return clusterId;
  }

  /** Returns whether several clusters have responded, which ends the subscription for good. */
  public boolean isAmbiguous() {
    return state == State.AMBIGUOUS;
  }

  /** Returns the stall that a node has reported, or null. */
  public String stall() {
    return stall;
  }

  public boolean isSilent() {
    return silence.isLong();
  }

  public long silenceNs() {
    return silence.ns();
  }
}
