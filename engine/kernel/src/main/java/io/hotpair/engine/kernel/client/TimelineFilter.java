package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.Timeline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client from mixing two sites' histories after a forced promotion (X2). Once any client
 * that shares the {@link Newest} has heard of a timeline, all ignore the nodes in its ancestors and
 * rivals. Not thread-safe.
 */
public final class TimelineFilter {
  private final Newest newest;
  private final @Nullable Announced[] byNode = new Announced[NodeIds.MAX];

  /** The timeline of the messages that this client has accepted. */
  private @Nullable Timeline accepted;

  private record Announced(long clusterId, Timeline timeline, AtomicReference<Timeline> ofCluster) {
    boolean isAbandoned() {
      return !timeline.covers(ofCluster.get());
    }
  }

  /**
   * The newest timeline of each cluster. It outlives sessions, so that a new one cannot return to
   * an ancestor. Thread-safe.
   */
  public static final class Newest {
    private static final int MAX_CLUSTERS = 256;
    private final Map<Long, AtomicReference<Timeline>> byCluster = new HashMap<>();

    private synchronized AtomicReference<Timeline> of(long clusterId) {
      if (byCluster.size() == MAX_CLUSTERS && !byCluster.containsKey(clusterId)) {
        byCluster.clear();
      }
      return byCluster.computeIfAbsent(clusterId, id -> new AtomicReference<>(Timeline.ROOT));
    }
  }

  public TimelineFilter(Newest newest) {
    this.newest = newest;
  }

  /** Records a node's timeline. Returns whether this client thereby leaves an ancestor. */
  public boolean onAnnounced(long clusterId, int nodeId, Timeline timeline) {
    AtomicReference<Timeline> ofCluster = newest.of(clusterId);
    ofCluster.updateAndGet(known -> timeline.descendsFrom(known) ? timeline : known);
    byNode[nodeId] = new Announced(clusterId, timeline, ofCluster);
    if (isAbandoned(clusterId, nodeId)) {
      return false;
    }
    boolean leavesAncestor = accepted != null && timeline.descendsFrom(accepted);
    accepted = timeline;
    return leavesAncestor;
  }

  /** Returns whether nodes have announced a timeline, but all of them an abandoned one. */
  public boolean areAllAbandoned() {
    List<Announced> heard = Stream.of(byNode).filter(Objects::nonNull).toList();
    return !heard.isEmpty() && heard.stream().allMatch(Announced::isAbandoned);
  }

  /**
   * Returns whether to ignore a node's messages. A node without sites announces nothing, and is
   * never ignored.
   */
  public boolean isAbandoned(long clusterId, int nodeId) {
    Announced node = byNode[nodeId];
    return node != null && node.clusterId() == clusterId && node.isAbandoned();
  }
}
