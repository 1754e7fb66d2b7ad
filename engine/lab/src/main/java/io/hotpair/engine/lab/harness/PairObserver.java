package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Tracks a cluster's roles, views and events by reading its event logs. Not thread-safe. */
public final class PairObserver {
  private static final String DOWN = "down";

  private final Collection<Integer> nodeIds;
  private final EventLogs logs;
  private final Map<Integer, String> roles = new TreeMap<>();
  private final Map<Integer, Long> incarnations = new TreeMap<>();
  private final Map<Integer, Long> goneAtNs = new TreeMap<>();
  private final List<Long> versions = new ArrayList<>();
  private LoggedEvent lastGrant;
  private final List<Removal> removals = new ArrayList<>();

  /** The removal of a member, by the view that the watchdog has logged in {@code grant}. */
  public record Removal(LoggedEvent grant, int nodeId, long incarnation, boolean wasPrimary) {}

  /** Creates an observer that reads the event logs of the given component's nodes and watchdogs. */
  public PairObserver(PairSite site) {
    nodeIds = site.nodeIds();
    logs = new EventLogs(site.names(), site::eventsOf);
  }

  /** Processes and returns the events logged since the previous call, in time order. */
  public List<LoggedEvent> poll() {
    List<LoggedEvent> fresh = logs.poll();
    fresh.forEach(this::onEvent);
    return fresh;
  }

  /** Ignores what earlier processes have logged. Their times may be from before a reboot. */
  public void skipEarlierEvents() {
    logs.poll();
  }

  public EventLogs logs() {
    return logs;
  }

  private void onEvent(LoggedEvent event) {
    if (event.is("granted")) {
      if (lastGrant == null || event.number("version") >= lastGrant.number("version")) {
        nodeIds.stream()
            .filter(id -> isRemovedBy(event, id))
            .forEach(id ->
                removals.add(
                    new Removal(event, id, lastGrant.memberIncarnation(id), id == primary())));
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
        // Other events do not change the node's role.
      }
    }
  }

  private boolean isRemovedBy(LoggedEvent grant, int nodeId) {
    long before = lastGrant == null ? 0 : lastGrant.memberIncarnation(nodeId);
    return before != 0 && grant.memberIncarnation(nodeId) != before;
  }

  /** Returns how many times a member has been removed from the view. */
  public long removals() {
    return removals.size();
  }

  public Removal removal(int index) {
    return removals.get(index);
  }

  public static int nodeOf(String process) {
    return process.startsWith("node-") ? Integer.parseInt(process.substring(5)) : -1;
  }

  /**
   * Marks a node as down. Events that the node logged up to the given time no longer affect its
   * role.
   */
  public void onGone(int nodeId, long atNs) {
    goneAtNs.put(nodeId, atNs);
    roles.put(nodeId, DOWN);
  }

  /**
   * Returns whether the latest view contains the current incarnation of every node, and every node
   * knows that it is a member.
   */
  public boolean isFullyRedundant() {
    return isViewOf(nodeIds);
  }

  /**
   * Like {@link #isFullyRedundant}, but requires the view to contain exactly the nodes that were
   * not killed.
   */
  public boolean areSurvivorsInView() {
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

  /** Returns the number of members in the latest view, or 0 before the first view. */
  public int members() {
    return lastGrant == null ? 0 : lastGrant.memberCount();
  }

  /** Returns whether a node has logged that it is a member of the view. */
  public boolean isMember(int nodeId) {
    return role(nodeId).equals("hot") || role(nodeId).equals("primary");
  }

  /** Returns the primary of the latest view, or -1 if there is no primary. */
  public int primary() {
    return lastGrant == null ? -1 : (int) lastGrant.number("primary");
  }

  /** Returns the name of the watchdog that granted the latest view. */
  public String activeWatchdog() {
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

  /** Returns all events in the order in which they were read. */
  public List<LoggedEvent> events() {
    return logs.all();
  }
}
