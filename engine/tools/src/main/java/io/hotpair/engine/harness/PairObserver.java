package io.hotpair.engine.harness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What the event logs say about the pair: who is what, and all that happened. One thread. */
public final class PairObserver {
  private static final String DOWN = "down";

  private final Collection<Integer> nodeIds;
  private final EventLogs logs;
  private final Map<Integer, String> roles = new TreeMap<>();
  private final Map<Integer, Long> incarnations = new TreeMap<>();
  private final Map<Integer, Long> goneAtNs = new TreeMap<>();
  private final List<Long> versions = new ArrayList<>();
  private LoggedEvent lastGrant;

  /** Of a pair whose processes write their event logs where they should. */
  public PairObserver(PairSite site) {
    nodeIds = site.nodeIds();
    logs = new EventLogs(site.names(), site::eventsOf);
  }

  /** Reads on; returns what is new, in order of time. */
  public List<LoggedEvent> poll() {
    List<LoggedEvent> fresh = logs.poll();
    fresh.forEach(this::onEvent);
    return fresh;
  }

  public EventLogs logs() {
    return logs;
  }

  private void onEvent(LoggedEvent event) {
    if (event.is("granted")) {
      if (lastGrant == null || event.number("version") >= lastGrant.number("version")) {
        lastGrant = event;
      }
      versions.add(event.number("version"));
      return;
    }
    int nodeId = nodeOf(event.source());
    if (nodeId < 0 || event.atNs() <= goneAtNs.getOrDefault(nodeId, Long.MIN_VALUE)) {
      return;
    }
    switch (event.name()) {
      case "recovered" -> roles.put(nodeId, "recovering");
      case "letIn" -> incarnations.put(nodeId, event.number("incarnation"));
      case "view" -> roles.put(nodeId, event.text("role").toLowerCase(Locale.ROOT));
      default -> {
        // says nothing about the node's role
      }
    }
  }

  public static int nodeOf(String process) {
    return process.startsWith("node-") ? Integer.parseInt(process.substring(5)) : -1;
  }

  /** A node's process is gone: what its log says about the time before counts no more. */
  public void onGone(int nodeId, long atNs) {
    goneAtNs.put(nodeId, atNs);
    roles.put(nodeId, DOWN);
  }

  /** Whether all nodes are members of the last view, in the incarnations that run, and know it. */
  public boolean isWhole() {
    return isViewOf(nodeIds);
  }

  /** The same for the nodes that were not killed. */
  public boolean isWholeButForTheDead() {
    return isViewOf(nodeIds.stream().filter(id -> !role(id).equals(DOWN)).toList());
  }

  private boolean isViewOf(Collection<Integer> living) {
    if (members() != living.size()) {
      return false;
    }
    for (int nodeId : living) {
      if (!isMember(nodeId) || lastGrant.memberIncarnation(nodeId) != incarnation(nodeId)) {
        return false;
      }
    }
    return true;
  }

  /** How many members the last view has; 0 before the first one. */
  public int members() {
    return lastGrant == null ? 0 : lastGrant.memberCount();
  }

  /** Whether a node knows that it is in the view. */
  public boolean isMember(int nodeId) {
    return role(nodeId).equals("hot") || role(nodeId).equals("primary");
  }

  /** The node that is primary by the last view; -1 for none. */
  public int primary() {
    return lastGrant == null ? -1 : (int) lastGrant.number("primary");
  }

  /** The watchdog that granted the last view. */
  public String decider() {
    return lastGrant == null ? Site.WATCHDOG : lastGrant.source();
  }

  public int otherThan(int nodeId) {
    return nodeIds.stream().filter(id -> id != nodeId).findFirst().orElseThrow();
  }

  public String role(int nodeId) {
    return roles.getOrDefault(nodeId, "starting");
  }

  public long incarnation(int nodeId) {
    return incarnations.getOrDefault(nodeId, 0L);
  }

  public List<Long> versions() {
    return versions;
  }

  /** All that happened, in the order of reading. */
  public List<LoggedEvent> events() {
    return logs.all();
  }
}
