package io.hotpair.engine.kernel.watchdog.placement;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.PlacementPolicy.Candidate;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Proposes switchovers that move each component's primary to the host that the policy prefers. A
 * primary on a drained host is moved immediately. Any other primary is moved only after its
 * component has been fully redundant for a while. Switchovers are proposed one at a time, so each
 * takes the previous result into account.
 */
public final class PrimaryScheduler {
  /** How long to wait for a switchover to take effect before proposing it again. */
  private static final long RETRY_NS = 1_000_000_000;

  private final Map<String, PlacedComponent> components = new LinkedHashMap<>();

  /**
   * For each drained host, the incarnation of each component's replica when the drain began. A
   * replica's drain ends when it returns with a later incarnation.
   */
  private final Map<String, Map<String, Long>> drained = new TreeMap<>();

  private final PlacementPolicy policy;
  private final long returnAfterNs;
  private Move underWay;
  private long underWayUntilNs;

  /** A proposed switchover of a component's primary to the given node and host. */
  public record Move(String component, int nodeId, String host) {}

  /**
   * Creates the scheduler.
   *
   * @param returnAfterNs how long a component must be fully redundant before its primary moves to a
   *     preferred host, or {@link Long#MAX_VALUE} for never
   */
  public PrimaryScheduler(PlacementPolicy policy, long returnAfterNs) {
    this.policy = policy;
    this.returnAfterNs = returnAfterNs;
  }

  /**
   * Adds a component.
   *
   * @param hosts the hosts of its replicas, by node id
   * @param preferred the preferred hosts for its primary, best first, or empty for no preference
   * @param sites the component is fully redundant with the nodes of one of these sites
   */
  public void add(String name, Map<Integer, String> hosts, List<String> preferred, Sites sites) {
    components.put(name, new PlacedComponent(name, hosts, preferred, sites));
  }

  /** Updates a component's current view. */
  public void onView(String component, View view, long nowNs) {
    PlacedComponent placed = components.get(component);
    boolean isOwnMove =
        underWay != null
            && underWay.component().equals(component)
            && underWay.nodeId() == view.primaryId();
    placed.onView(view, isOwnMove, nowNs);
    if (isOwnMove) {
      underWay = null;
    }
    drained.forEach((host, incarnations) -> {
      Long before = incarnations.get(component);
      if (before != null && placed.incarnationOn(host) > before) {
        incarnations.remove(component);
      }
    });
    drained.values().removeIf(Map::isEmpty);
  }

  /** Returns the next switchover, or null if none is needed or one is in progress. */
  public Move next(long nowNs) {
    if (underWay != null && nowNs - underWayUntilNs < 0) {
      return null;
    }
    underWay = null;
    for (PlacedComponent component : components.values()) {
      if (component.view.version() == 0) {
        continue;
      }
      boolean isOnDrainedHost = drained.containsKey(component.primaryHost());
      if (isOnDrainedHost
          || (!component.isPinned && component.isFullyRedundantFor(returnAfterNs, nowNs))) {
        List<Candidate> candidates = candidates(component);
        String host = candidates.isEmpty() ? "" : policy.choose(component.name, candidates).host();
        if (!host.isEmpty() && !host.equals(component.primaryHost())) {
          underWay = new Move(component.name, component.nodeId(host), host);
          underWayUntilNs = nowNs + RETRY_NS;
          return underWay;
        }
      }
    }
    return null;
  }

  private List<Candidate> candidates(PlacedComponent component) {
    List<Candidate> candidates = new ArrayList<>();
    for (String host : component.hotHosts()) {
      if (!drained.containsKey(host)) {
        candidates.add(candidate(component, host));
      }
    }
    return candidates;
  }

  private Candidate candidate(PlacedComponent component, String host) {
    int others = 0;
    for (PlacedComponent other : components.values()) {
      others += other != component && host.equals(other.primaryHost()) ? 1 : 0;
    }
    return new Candidate(host, component.rank(host), others);
  }

  /**
   * Returns the object that chooses the successor of a component's primary. The returned object
   * also rejects switchovers to drained hosts.
   */
  public SuccessorPreference successors(String component) {
    PlacedComponent placed = components.get(component);
    return new SuccessorPreference() {
      @Override
      public boolean isPreferred(int nodeId, int otherId) {
        Candidate one = candidate(placed, placed.hosts.get(nodeId));
        Candidate other = candidate(placed, placed.hosts.get(otherId));
        boolean isOtherDrained = drained.containsKey(other.host());
        return drained.containsKey(one.host()) == isOtherDrained
            ? policy.choose(component, List.of(other, one)) == one
            : isOtherDrained;
      }

      @Override
      public String objection(int nodeId) {
        String host = placed.hosts.get(nodeId);
        return drained.containsKey(host)
            ? "host %1$s is drained. Restart its node, or run 'hotpair drain %1$s --end'"
                .formatted(host)
            : "";
      }
    };
  }

  /**
   * Keeps primaries off a host, for example for a reboot or an upgrade. The drain lasts until the
   * host's replicas have been restarted or {@link #endDrain} is called.
   *
   * @throws IllegalArgumentException if no component has a replica on the host
   */
  public void drain(String host) {
    Map<String, Long> incarnations = new TreeMap<>();
    for (PlacedComponent component : components.values()) {
      if (component.nodeId(host) != View.NO_PRIMARY) {
        incarnations.put(component.name, component.incarnationOn(host));
      }
    }
    if (incarnations.isEmpty()) {
      throw new IllegalArgumentException("no component has a replica on host '" + host + "'");
    }
    drained.put(host, incarnations);
  }

  /** Allows a host to run primaries again. */
  public void endDrain(String host) {
    drained.remove(host);
  }

  /**
   * Returns the drained hosts, each with the incarnation of each component's replica when the drain
   * began.
   */
  public Map<String, Map<String, Long>> drained() {
    Map<String, Map<String, Long>> copy = new TreeMap<>();
    drained.forEach((host, incarnations) -> copy.put(host, new TreeMap<>(incarnations)));
    return copy;
  }

  /** Restores drains that an earlier scheduler returned from {@link #drained}. */
  public void restore(Map<String, Map<String, Long>> former) {
    former.forEach((host, incarnations) -> drained.put(host, new TreeMap<>(incarnations)));
  }

  /** Returns the components whose primary is on the given host. */
  public List<String> primariesOn(String host) {
    return components.values().stream()
        .filter(component -> host.equals(component.primaryHost()))
        .map(component -> component.name)
        .toList();
  }

  /** A component's possible hosts and its current view. */
  private static final class PlacedComponent {
    private final String name;
    private final Map<Integer, String> hosts;
    private final List<String> preferred;
    private final Sites sites;
    private View view = View.NONE;
    private long changedNs;

    /**
     * Whether an operator has moved the primary. If so, the scheduler does not move it back to a
     * preferred host until a node joins or leaves the view.
     */
    private boolean isPinned;

    PlacedComponent(String name, Map<Integer, String> hosts, List<String> preferred, Sites sites) {
      this.sites = sites;
      this.name = name;
      this.hosts = hosts;
      this.preferred = preferred;
    }

    void onView(View next, boolean isOwnMove, long nowNs) {
      if (next.version() != view.version()) {
        boolean isMove = next.members().equals(view.members()) && next.epoch() > view.epoch();
        isPinned = isMove && !isOwnMove;
        view = next;
        changedNs = nowNs;
      }
    }

    String primaryHost() {
      return hosts.get(view.primaryId());
    }

    boolean isFullyRedundantFor(long ns, long nowNs) {
      Site site = sites.of(view.primaryId());
      return view.members().size() == (site == null ? hosts.size() : site.nodeCount())
          && nowNs - changedNs >= ns;
    }

    /** Returns the hosts of the view's members, starting with the primary's host. */
    List<String> hotHosts() {
      return view.members().stream()
          .map(Member::nodeId)
          .sorted((a, b) -> Boolean.compare(b == view.primaryId(), a == view.primaryId()))
          .map(hosts::get)
          .toList();
    }

    int nodeId(String host) {
      for (Map.Entry<Integer, String> each : hosts.entrySet()) {
        if (each.getValue().equals(host)) {
          return each.getKey();
        }
      }
      return View.NO_PRIMARY;
    }

    long incarnationOn(String host) {
      return view.incarnationOf(nodeId(host));
    }

    int rank(String host) {
      return Math.max(0, preferred.indexOf(host));
    }
  }
}
