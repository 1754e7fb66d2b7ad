package io.hotpair.engine.lab.drill;

import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.List;
import java.util.function.Predicate;

/**
 * The timeline of the recovery from one kill, derived from the event logs. Times are from the
 * monotonic clock. A step that did not happen has the time {@link #NEVER}.
 *
 * @param killedAtNs the time of the kill. For a node that was killed externally, this is the time
 *     of the node's last heartbeat.
 * @param grantedAtNs the time at which the watchdog stored a view without the killed node. If a
 *     watchdog was killed, this is when another watchdog became active.
 * @param sequencingAtNs the time at which the new primary started sequencing
 * @param hotAtNs the time at which the restarted node became a member again. If a watchdog was
 *     killed, this is when the restarted watchdog had received heartbeats from all nodes.
 */
public record Failover(
    Kill kill,
    long killedAtNs,
    long suspectedAtNs,
    long grantedAtNs,
    long sequencingAtNs,
    long restartedAtNs,
    long hotAtNs) {
  static final long NEVER = Long.MIN_VALUE;

  static Failover of(Kill kill, List<LoggedEvent> events, int nodeCount) {
    return kill.isWatchdog() ? ofWatchdog(kill, events, nodeCount) : ofNode(kill, events);
  }

  private static Failover ofWatchdog(Kill kill, List<LoggedEvent> events, int nodeCount) {
    long startedAtNs = first(events, kill.atNs(), e -> isFrom(e, kill) && e.is("started"));
    long[] heard =
        events.stream()
            .filter(e -> startedAtNs != NEVER && e.atNs() >= startedAtNs)
            .filter(e -> isFrom(e, kill) && e.is("heard"))
            .mapToLong(LoggedEvent::atNs)
            .sorted()
            .toArray();
    long hotAtNs = heard.length < nodeCount ? NEVER : heard[nodeCount - 1];
    long takenOverAtNs =
        first(events, kill.atNs(), e -> e.text("why").equals("TAKEN_OVER") && !isFrom(e, kill));
    return new Failover(kill, kill.atNs(), NEVER, takenOverAtNs, NEVER, startedAtNs, hotAtNs);
  }

  private static Failover ofNode(Kill kill, List<LoggedEvent> events) {
    LoggedEvent suspicion = suspicion(kill, events);
    long suspectedAtNs = suspicion == null ? NEVER : suspicion.atNs();
    long killedAtNs =
        kill.isExternal() && suspicion != null
            ? suspectedAtNs - suspicion.number("silentNs")
            : kill.atNs();
    long grantedAtNs =
        kill.isObserver()
            ? NEVER
            : first(events, killedAtNs, e -> e.is("granted") && isWithout(e, kill));
    // The watchdog publishes a view before logging it, so the new primary's event may have the
    // earlier timestamp.
    long sequencingAtNs =
        grantedAtNs == NEVER ? NEVER : first(events, killedAtNs, e -> e.is("sequencing"));
    long restartedAtNs = first(events, kill.atNs(), e -> isFrom(e, kill) && e.is("processStarted"));
    long hotAtNs =
        restartedAtNs == NEVER
            ? NEVER
            : first(events, restartedAtNs, e -> isFrom(e, kill) && isBack(e, kill));
    boolean isPrimary = kill.role().equals("primary");
    return new Failover(
        kill,
        killedAtNs,
        suspectedAtNs,
        grantedAtNs,
        isPrimary ? sequencingAtNs : NEVER,
        restartedAtNs,
        hotAtNs);
  }

  /**
   * Returns the event with which the watchdog detected the kill. This is the last {@code suspected}
   * event for the killed incarnation. Returns null if there is no such event.
   */
  private static LoggedEvent suspicion(Kill kill, List<LoggedEvent> events) {
    LoggedEvent last = null;
    for (LoggedEvent event : events) {
      boolean isThis =
          event.is("suspected")
              && event.number("node") == kill.nodeId()
              && event.number("incarnation") == kill.incarnation();
      if (isThis && (kill.isExternal() || event.atNs() >= kill.atNs())) {
        last = event;
      }
    }
    return last;
  }

  private static boolean isFrom(LoggedEvent event, Kill kill) {
    return event.source().equals(kill.process());
  }

  private static boolean isWithout(LoggedEvent granted, Kill kill) {
    return granted.memberIncarnation(kill.nodeId()) != kill.incarnation();
  }

  private static boolean isBack(LoggedEvent event, Kill kill) {
    List<String> roles = kill.isObserver() ? List.of("OBSERVER") : List.of("HOT", "PRIMARY");
    return event.is("view") && roles.contains(event.text("role"));
  }

  private static long first(
      List<LoggedEvent> events, long fromNs, Predicate<LoggedEvent> condition) {
    return events.stream()
        .filter(event -> event.atNs() >= fromNs)
        .filter(condition)
        .mapToLong(LoggedEvent::atNs)
        .min()
        .orElse(NEVER);
  }

  /**
   * Returns whether service has resumed, either on the remaining processes or with a restarted
   * watchdog.
   */
  boolean isServiceResumed() {
    if (kill.isWatchdog()) {
      return isOver() || grantedAtNs != NEVER;
    }
    if (kill.isObserver()) {
      return true;
    }
    return grantedAtNs != NEVER && (!kill.role().equals("primary") || sequencingAtNs != NEVER);
  }

  /**
   * Returns whether the killed process was a watchdog or an observer. Neither is a member, so no
   * view change is needed.
   */
  boolean isOfNonMember() {
    return kill.isWatchdog() || kill.isObserver();
  }

  /** Returns whether the killed process has restarted and rejoined. */
  boolean isOver() {
    return hotAtNs != NEVER;
  }

  /**
   * Returns the time at which the next view took effect. The kill cannot interrupt answers after
   * this time.
   */
  long settledAtNs() {
    return Math.max(killedAtNs, Math.max(grantedAtNs, sequencingAtNs));
  }
}
