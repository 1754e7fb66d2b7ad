package io.hotpair.engine.internal.protocol.placement;

import io.hotpair.engine.internal.protocol.watchdog.SuccessorPreference;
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
 * Proposes moves so that each component's primary is where the policy wants it: away from a host
 * that is drained at once, else only once the component has been whole for a while. One move at a
 * time: the next is judged from what came of it.
 */
public final class PrimaryScheduler {
  /** After so long a move that changed nothing is proposed again. */
  private static final long PATIENCE_NS = 1_000_000_000;

  private final Map<String, PlacedComponent> components = new LinkedHashMap<>();

  /**
   * By drained host: the incarnations that its replicas had; who returns in a later one is back.
   */
  private final Map<String, Map<String, Long>> drained = new TreeMap<>();

  private final PlacementPolicy policy;
  private final long returnAfterNs;
  private Move underWay;
  private long underWayUntilNs;

  /** A component's primary that is to go to another node, on that host. */
  public record Move(String component, int nodeId, String host) {}

  /**
   * A component is whole for {@code returnAfterNs} before its primary goes to a better place;
   * {@link Long#MAX_VALUE} for ever.
   */
  public PrimaryScheduler(PlacementPolicy policy, long returnAfterNs) {
    this.policy = policy;
    this.returnAfterNs = returnAfterNs;
  }

  /**
   * Adds a component, with the hosts of its replicas by node id, and those that are to carry its
   * primary in their order; none if any will do.
   */
  public void add(String name, Map<Integer, String> hosts, List<String> preferred) {
    components.put(name, new PlacedComponent(name, hosts, preferred));
  }

  /** What a component's register says now. */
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
    drained.forEach(
        (host, incarnations) -> {
          Long before = incarnations.get(component);
          if (before != null && placed.incarnationOn(host) > before) {
            incarnations.remove(component);
          }
        });
    drained.values().removeIf(Map::isEmpty);
  }

  /** What is to be done next; null if all is well, or a move is under way. */
  public Move next(long nowNs) {
    if (underWay != null && nowNs - underWayUntilNs < 0) {
      return null;
    }
    underWay = null;
    for (PlacedComponent component : components.values()) {
      if (component.view.version() == 0) {
        continue;
      }
      boolean isFleeing = drained.containsKey(component.primaryHost());
      if (isFleeing || (!component.isPinned && component.isWholeFor(returnAfterNs, nowNs))) {
        List<Candidate> candidates = candidates(component);
        String host = candidates.isEmpty() ? "" : policy.choose(component.name, candidates).host();
        if (!host.isEmpty() && !host.equals(component.primaryHost())) {
          underWay = new Move(component.name, component.nodeId(host), host);
          underWayUntilNs = nowNs + PATIENCE_NS;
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

  /** Who is to take over from a component's primary; it keeps moves away from drained hosts. */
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
   * Keeps primaries away from a host, for a reboot or an upgrade, until its replicas have been
   * started anew or this is ended.
   *
   * @throws IllegalArgumentException if no component has a replica there.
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

  /** Lets a host carry primaries again. */
  public void endDrain(String host) {
    drained.remove(host);
  }

  /**
   * Hosts that are kept free, each with the incarnation that each component's replica there had.
   */
  public Map<String, Map<String, Long>> drained() {
    Map<String, Map<String, Long>> copy = new TreeMap<>();
    drained.forEach((host, incarnations) -> copy.put(host, new TreeMap<>(incarnations)));
    return copy;
  }

  /** Goes on with what another one kept free. */
  public void restore(Map<String, Map<String, Long>> former) {
    former.forEach((host, incarnations) -> drained.put(host, new TreeMap<>(incarnations)));
  }

  /** The components whose primary is on a host. */
  public List<String> primariesOn(String host) {
    return components.values().stream()
        .filter(component -> host.equals(component.primaryHost()))
        .map(component -> component.name)
        .toList();
  }

  /** A component, where it may live, and where it does. */
  private static final class PlacedComponent {
    private final String name;
    private final Map<Integer, String> hosts;
    private final List<String> preferred;
    private View view = View.NONE;
    private long changedNs;

    /** An operator moved it: it stays there until one of its nodes comes or goes. */
    private boolean isPinned;

    /** Hosts by node id; preferred is empty if any will do. */
    PlacedComponent(String name, Map<Integer, String> hosts, List<String> preferred) {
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

    boolean isWholeFor(long ns, long nowNs) {
      return view.members().size() == hosts.size() && nowNs - changedNs >= ns;
    }

    /** Hosts of its members, the primary's first. */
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
