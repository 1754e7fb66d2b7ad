package io.hotpair.engine.drill;

import io.hotpair.engine.harness.LoggedEvent;
import java.util.List;
import java.util.function.Predicate;

/**
 * What followed a kill, by the event logs, in monotonic times, {@link #NEVER} for what did not
 * happen. A process that was killed by hand died when it was last heard. Granted is when the
 * watchdog had a view without it in the register, or another watchdog decided; sequencing, when the
 * next primary began, if there was one. Its next process is hot once it is a member again, or, as
 * the watchdog, has heard all nodes.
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
        kill.isByHand() && suspicion != null
            ? suspectedAtNs - suspicion.number("silentNs")
            : kill.atNs();
    long grantedAtNs =
        kill.isObserver()
            ? NEVER
            : first(events, killedAtNs, e -> e.is("granted") && isWithout(e, kill));
    // The watchdog tells a view, then logs it: the next primary's line may bear the earlier time.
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

  /** The suspicion that found the death: the last one of that incarnation. */
  private static LoggedEvent suspicion(Kill kill, List<LoggedEvent> events) {
    LoggedEvent last = null;
    for (LoggedEvent event : events) {
      boolean isThis =
          event.is("suspected")
              && event.number("node") == kill.nodeId()
              && event.number("incarnation") == kill.incarnation();
      if (isThis && (kill.isByHand() || event.atNs() >= kill.atNs())) {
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

  /** Whether the others, or a watchdog's next process, carry on. */
  boolean isCarriedOn() {
    if (kill.isWatchdog()) {
      return isOver() || grantedAtNs != NEVER;
    }
    if (kill.isObserver()) {
      return true;
    }
    return grantedAtNs != NEVER && (!kill.role().equals("primary") || sequencingAtNs != NEVER);
  }

  /** Whether a process died that no view names, so that none need be changed. */
  boolean isOfNobody() {
    return kill.isWatchdog() || kill.isObserver();
  }

  /** Whether the killed process is back in its role. */
  boolean isOver() {
    return hotAtNs != NEVER;
  }

  /** When the view that followed was in force: the end of the time in which answers could stop. */
  long settledAtNs() {
    return Math.max(killedAtNs, Math.max(grantedAtNs, sequencingAtNs));
  }
}
