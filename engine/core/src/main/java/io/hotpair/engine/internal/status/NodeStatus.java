package io.hotpair.engine.internal.status;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.NodeState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A node's current status, from its own counters or from the watchdog's counters for that node.
 *
 * @param role one of primary, hot, catching up, recovering, observer, inactive, dropped (removed
 *     from the view), silent (no recent activity) or unknown (never seen)
 * @param counters the counter values by name, excluding the role counter
 */
public record NodeStatus(String role, Map<CounterName, Long> counters) {
  /** The role of a node that has shown no recent activity. */
  public static final String SILENT = "silent";

  /**
   * The time without activity after which a process counts as silent. It is longer than the
   * scheduling delays of a busy host.
   */
  static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The placeholder for a counter that has no value yet. Use {@link #known} to avoid showing this
   * placeholder to users.
   */
  static final long NO_VALUE = Long.MAX_VALUE;

  static final String UNKNOWN = "unknown";
  private static final String DROPPED = "dropped";
  private static final String PRIMARY = "primary";
  private static final String HOT = "hot";
  private static final String OBSERVER = "observer";
  private static final String[] ROLES = {
    UNKNOWN, "recovering", "catching up", HOT, PRIMARY, OBSERVER
  };

  private static final NodeState[] STATES = NodeState.values();

  /** Copies the counters without validating them. */
  public NodeStatus {
    counters = Collections.unmodifiableMap(new TreeMap<>(counters));
  }

  /**
   * Creates the status from a node's own counters. The role is "silent" if the node has not updated
   * its counters recently.
   */
  static NodeStatus ofItself(Map<CounterName, Long> counters) {
    return new NodeStatus(
        isSilent(counters) ? SILENT : role(counters), without(CounterName.ROLE, counters));
  }

  /** Creates the status from the watchdog's counters for a node. */
  static NodeStatus ofHeard(Map<CounterName, Long> counters) {
    return new NodeStatus(heardRole(counters), without(CounterName.ROLE, counters));
  }

  private static String heardRole(Map<CounterName, Long> counters) {
    String told = role(counters);
    if (told.equals(UNKNOWN)) {
      return UNKNOWN;
    }
    if (isSilent(counters)) {
      return SILENT;
    }
    boolean isServing = told.equals(PRIMARY) || told.equals(HOT);
    return isServing && counters.getOrDefault(CounterName.MEMBER, 1L) == 0 ? DROPPED : told;
  }

  static boolean isSilent(Map<CounterName, Long> counters) {
    long silentNs = counters.getOrDefault(CounterName.SILENT_NS, NO_VALUE);
    return silentNs != NO_VALUE && silentNs >= SILENT_NS;
  }

  private static String role(Map<CounterName, Long> counters) {
    long value = counters.getOrDefault(CounterName.ROLE, 0L);
    if (value == NodeRole.CATCHING_UP.ordinal() + 1
        && counters.getOrDefault(CounterName.INACTIVE, 0L) == 1) {
      return "inactive";
    }
    return value >= 0 && value < ROLES.length ? ROLES[(int) value] : UNKNOWN;
  }

  private static Map<CounterName, Long> without(CounterName name, Map<CounterName, Long> counters) {
    Map<CounterName, Long> rest = new TreeMap<>(counters);
    rest.remove(name);
    return rest;
  }

  /**
   * Returns whether the node is an active member: it is the primary or a hot standby, and is not
   * silent.
   */
  public boolean isServing() {
    return role.equals(PRIMARY) || role.equals(HOT);
  }

  /**
   * Returns the node's state from its own counters, such as "catching up". Returns an empty string
   * if the counters do not include a state.
   */
  public String state() {
    int number = (int) value(CounterName.STATE);
    return number > 0 && number <= STATES.length
        ? STATES[number - 1].name().toLowerCase(Locale.ROOT).replace('_', ' ')
        : "";
  }

  /**
   * Returns whether the node is an observer. The result is valid only if this status was built from
   * the watchdog's counters.
   */
  public boolean isObserver() {
    return role.equals(OBSERVER) || !counters.containsKey(CounterName.TIMEOUT_NS);
  }

  /** Returns whether the node is in the inactive site, even if it is silent. */
  public boolean isInactive() {
    return value(CounterName.INACTIVE) == 1;
  }

  /** Returns a counter's value, or 0 if the process does not publish that counter. */
  public long value(CounterName name) {
    return counters.getOrDefault(name, 0L);
  }

  /**
   * Returns a counter's value for display. The result is empty if the counter has no value yet, or
   * the process's build lacks the counter.
   */
  public OptionalLong known(CounterName name) {
    return known(counters, name);
  }

  static OptionalLong known(Map<CounterName, Long> counters, CounterName name) {
    long value = counters.getOrDefault(name, NO_VALUE);
    return value == NO_VALUE ? OptionalLong.empty() : OptionalLong.of(value);
  }

  /**
   * Returns the cluster's time at which a node's own counters were read. That time ignores a wrong
   * clock on the node's host. Returns the host's time if the node has published none yet.
   */
  public Instant clusterTime() {
    long timeUs = value(CounterName.CLUSTER_TIME_US);
    return timeUs == 0 ? Instant.now() : Instant.EPOCH.plus(timeUs, ChronoUnit.MICROS);
  }
}
