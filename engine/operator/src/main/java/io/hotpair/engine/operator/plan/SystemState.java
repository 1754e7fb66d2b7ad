package io.hotpair.engine.operator.plan;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A state of the Markov chain, which counts the hosts and watchdogs that are up. The transitions
 * follow the protocol's rules:
 *
 * <ul>
 *   <li>Nothing commits while a member of the view is dead.
 *   <li>Only the active watchdog removes and adds members.
 *   <li>A standby watchdog takes over only if all members are running.
 *   <li>If all members have failed, every member of the last view must return.
 * </ul>
 *
 * @param isWatched whether the active watchdog is up
 * @param standingBy the number of standby watchdogs that are up
 * @param isCommonFailure whether a common failure of all hosts is in progress
 * @param serving the number of members that are running and registered
 * @param dead the number of members that are down
 * @param restarted the number of members that have restarted but are not registered yet
 * @param waiting the number of other hosts that are up and waiting to join
 * @param away the number of other hosts that are down
 */
record SystemState(
    boolean isWatched,
    int standingBy,
    boolean isCommonFailure,
    int serving,
    int dead,
    int restarted,
    int waiting,
    int away) {

  static SystemState allUp(HotSystem system) {
    return new SystemState(true, system.watchdogs() - 1, false, system.replicas(), 0, 0, 0, 0);
  }

  boolean isServing() {
    return serving > 0 && dead + restarted == 0;
  }

  /** Returns the rate of host failures per second that lead to an immediate failover. */
  double failoversPerS(HotSystem system) {
    return isWatched && serving > 1 ? serving * ownFailuresPerS(system) : 0;
  }

  /**
   * Returns why the system is down in this state. Call this only for a state in which the system
   * does not serve.
   */
  Outage outage() {
    if (isCommonFailure) {
      return Outage.ALL_HOSTS;
    }
    return serving > 0 || dead == 0 ? Outage.NO_WATCHDOG : Outage.NO_REPLICA;
  }

  /** Returns the successor states, each with its transition rate per second. */
  Map<SystemState, Double> next(HotSystem system) {
    Map<SystemState, Double> next = new LinkedHashMap<>();
    Machine watchdog = system.watchdog();
    put(
        next,
        watched(!isWatched, standingBy),
        isWatched ? watchdog.failuresPerS() : watchdog.repairsPerS());
    int goneOthers = system.watchdogs() - 1 - standingBy;
    put(next, watched(isWatched, standingBy - 1), standingBy * watchdog.failuresPerS());
    put(next, watched(isWatched, standingBy + 1), goneOthers * watchdog.repairsPerS());
    double repair = system.host().repairsPerS();
    if (isCommonFailure) {
      put(next, new SystemState(isWatched, standingBy, false, 0, 0, dead, away, 0), repair);
      return next;
    }
    double own = ownFailuresPerS(system);
    put(next, dark(), system.host().failuresPerS() * system.commonShare());
    put(next, moved(-1, 1, 0, 0, 0), serving * own);
    put(next, moved(0, 1, -1, 0, 0), restarted * own);
    put(next, moved(0, 0, 0, -1, 1), waiting * own);
    put(next, moved(0, -1, 1, 0, 0), dead * repair);
    put(next, moved(0, 0, 0, 1, -1), away * repair);
    return next;
  }

  /** Returns the rate of failures that affect only a single host. */
  private static double ownFailuresPerS(HotSystem system) {
    return system.host().failuresPerS() * (1 - system.commonShare());
  }

  private static void put(Map<SystemState, Double> next, SystemState state, double rate) {
    if (rate > 0) {
      next.merge(state.settled(), rate, Double::sum);
    }
  }

  private SystemState watched(boolean isNowWatched, int nowStandingBy) {
    return new SystemState(
        isNowWatched, nowStandingBy, isCommonFailure, serving, dead, restarted, waiting, away);
  }

  private SystemState dark() {
    int members = serving + dead + restarted;
    return new SystemState(isWatched, standingBy, true, 0, members, 0, 0, waiting + away);
  }

  private SystemState moved(
      int servingMore, int deadMore, int restartedMore, int waitingMore, int awayMore) {
    return new SystemState(
        isWatched,
        standingBy,
        isCommonFailure,
        serving + servingMore,
        dead + deadMore,
        restarted + restartedMore,
        waiting + waitingMore,
        away + awayMore);
  }

  /**
   * Returns the state after the watchdogs' immediate reactions. A standby watchdog takes over if it
   * can. The active watchdog then removes dead members and adds the hosts that are up.
   */
  private SystemState settled() {
    if (!isWatched && !isCommonFailure && standingBy > 0 && dead == 0) {
      return watched(true, standingBy - 1).settled();
    }
    boolean canServe = serving > 0 || dead == 0;
    return isWatched && !isCommonFailure && canServe
        ? new SystemState(
            true, standingBy, false, serving + restarted + waiting, 0, 0, 0, dead + away)
        : this;
  }
}
