package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.protocol.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a watchdog knows about the two sites: which is active, and what a loss of it would cost.
 * Allocates nothing.
 */
public final class SiteWatch {
  private final Sites sites;
  private final NodeTable nodes;
  private final long freshNs;
  private final Node[] byId = new Node[NodeIds.MAX];
  private View view = View.NONE;
  private SiteState state = SiteState.STEADY;

  private static final class Node {
    final Lag appended = new Lag();
    final Lag applied = new Lag();
    long lastEpoch;
    long lastSequence;
    String time = "";
    long roundTripNs;
  }

  public SiteWatch(Sites sites, NodeTable nodes, long freshNs) {
    this.sites = sites;
    this.nodes = nodes;
    this.freshNs = freshNs;
    Arrays.setAll(byId, id -> new Node());
  }

  /**
   * Records a node's report on the end of its journal. An empty time or a round trip of 0 is
   * unknown.
   */
  public void onReport(
      int nodeId, long lastEpoch, long lastSequence, String time, long roundTripNs) {
    Node node = byId[nodeId];
    node.lastEpoch = lastEpoch;
    node.lastSequence = lastSequence;
    node.time = time;
    if (roundTripNs > 0 && roundTripNs < freshNs) {
      node.roundTripNs = roundTripNs;
    }
  }

  /** Call this in every tick, and for each new view. */
  public void update(View current, SiteState ofView, long nowNs) {
    view = current;
    state = ofView;
    if (!sites.exist()) {
      return;
    }
    nodes.markInactive(sites, view, state);
    NodeWatch primary = nodes.find(view.primaryId());
    for (int i = 0; primary != null && i < nodes.all().length; i++) {
      NodeReport report = nodes.all()[i].report();
      // The records of an abandoned timeline are of no use.
      boolean counts = report.timeline().is(primary.report().timeline());
      Node node = byId[nodes.all()[i].nodeId()];
      node.appended.onTick(counts ? report.held() : 0, primary.report().committed(), nowNs);
      node.applied.onTick(counts ? report.applied() : 0, primary.report().committed(), nowNs);
    }
  }

  public Sites sites() {
    return sites;
  }

  public SiteState state() {
    return state;
  }

  /** Returns the active site. The sites must exist. */
  public Site active() {
    return sites.active(view, state);
  }

  /**
   * Returns the lag of a site's most advanced node, or null while the primary is silent or gone.
   */
  public @Nullable Lag lag(Site site, long nowNs) {
    NodeWatch primary = nodes.find(view.primaryId());
    Lag least = null;
    for (NodeWatch node : nodes.all()) {
      Lag lag = byId[node.nodeId()].appended;
      if (site.has(node.nodeId()) && (least == null || lag.records() < least.records())) {
        least = lag;
      }
    }
    boolean isServing =
        primary != null
            && isFresh(primary, nowNs)
            && view.names(primary.nodeId(), primary.report().incarnation());
    return isServing ? least : null;
  }

  /** Returns the longest round trip from the primary to a site's nodes, or 0 if none is known. */
  public long roundTripNs(Site site) {
    long longestNs = 0;
    for (NodeWatch node : nodes.all()) {
      longestNs =
          Math.max(longestNs, site.has(node.nodeId()) ? byId[node.nodeId()].roundTripNs : 0);
    }
    return longestNs;
  }

  /** Returns the time of the record at which a node's journal ends. It is empty if unknown. */
  public String timeOf(int nodeId, Position end) {
    Node node = byId[nodeId];
    return node.lastEpoch == end.epoch() && node.lastSequence == end.sequence() ? node.time : "";
  }

  /** Returns why a node of the inactive site could not join soon, or null if it could. */
  public @Nullable String objection(NodeWatch watch, long nowNs) {
    Node node = byId[watch.nodeId()];
    if (!isFresh(watch, nowNs)) {
      return "sends no heartbeats. Start it, or check the network";
    }
    if (watch.report().version() != view.version()
        || watch.report().epoch() != view.epoch()
        || node.applied.ns() > freshNs) {
      return "has not caught up, and has "
          + node.applied.records()
          + " records to apply. Wait, or run 'hotpair status' on its host";
    }
    return node.roundTripNs > 0
        ? null
        : "has not measured its round trip to the primary. Check its hotpair.sites, and run 'hotpair doctor'";
  }

  /** Returns whether a node has sent a heartbeat within the takeover timeout. */
  public boolean isFresh(NodeWatch node, long nowNs) {
    return node.isPresent() && nowNs - node.heardAtNs() < freshNs;
  }
}
