package io.hotpair.engine.internal.status;

import io.hotpair.engine.internal.node.NodeState;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * How a node is now, by its own counters or by those that the watchdog has of it.
 *
 * @param role that it has now: primary, hot, catching up, recovering, observer; dropped, if others
 *     go on without it; silent, if nobody knows any more; unknown, if it was never heard.
 * @param counters by name, those of a process without the number of its role.
 */
public record NodeStatus(String role, Map<String, Long> counters) {
  /** Nothing is heard of it. */
  public static final String SILENT = "silent";

  /** More than it takes a busy host to give a thread its turn. */
  static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

  /** Marks a counter that has no value yet. It must never be shown: see {@link #known}. */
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

  /** Takes what was read, as it is. */
  public NodeStatus {
    counters = Collections.unmodifiableMap(new TreeMap<>(counters));
  }

  /** By its own counters, which have their age among them. */
  static NodeStatus ofItself(Map<String, Long> counters) {
    return new NodeStatus(isSilent(counters) ? SILENT : role(counters), without("role", counters));
  }

  /** By what the watchdog has heard of it. */
  static NodeStatus ofHeard(Map<String, Long> counters) {
    return new NodeStatus(heardRole(counters), without("role", counters));
  }

  private static String heardRole(Map<String, Long> counters) {
    String told = role(counters);
    if (told.equals(UNKNOWN)) {
      return UNKNOWN;
    }
    if (isSilent(counters)) {
      return SILENT;
    }
    boolean isServing = told.equals(PRIMARY) || told.equals(HOT);
    return isServing && counters.getOrDefault("member", 1L) == 0 ? DROPPED : told;
  }

  static boolean isSilent(Map<String, Long> counters) {
    long silentNs = counters.getOrDefault("silent ns", NO_VALUE);
    return silentNs != NO_VALUE && silentNs >= SILENT_NS;
  }

  private static String role(Map<String, Long> counters) {
    long value = counters.getOrDefault("role", 0L);
    return value >= 0 && value < ROLES.length ? ROLES[(int) value] : UNKNOWN;
  }

  private static Map<String, Long> without(String name, Map<String, Long> counters) {
    Map<String, Long> rest = new TreeMap<>(counters);
    rest.remove(name);
    return rest;
  }

  /** Whether it applies and answers as a member: it is hot or primary, and was heard just now. */
  public boolean isServing() {
    return role.equals(PRIMARY) || role.equals(HOT);
  }

  /**
   * Where a node is on its way, by its own counters, such as "catching up"; empty where they do not
   * say it.
   */
  public String state() {
    int number = (int) value("state");
    return number > 0 && number <= STATES.length
        ? STATES[number - 1].name().toLowerCase(Locale.ROOT).replace('_', ' ')
        : "";
  }

  /** Whether a node that the watchdog knows only watches the others. */
  public boolean isObserver() {
    return role.equals(OBSERVER) || !counters.containsKey("patience ns");
  }

  /** A counter, named without its process; 0 if there is none. */
  public long value(String name) {
    return counters.getOrDefault(name, 0L);
  }

  /** A counter for display; empty if it has no value yet, or the process's build lacks it. */
  public OptionalLong known(String name) {
    long value = counters.getOrDefault(name, NO_VALUE);
    return value == NO_VALUE ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
