package io.hotpair.engine.plan;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Which hosts and watchdogs are up, as far as it decides who may carry on. The rules are those of
 * the protocol: nothing commits while a member of the view is dead, only the watchdog that decides
 * drops and admits members, another one takes over only if all members are there, and where no
 * member lives, all of the last view must be back.
 *
 * <p>It is watched while the watchdog that decides is up, and dark while something lasts that has
 * taken all hosts at once. Members of the view are serving, dead, or restarted but not let in yet;
 * other hosts are waiting to be let in, or away.
 */
record SystemState(
    boolean isWatched,
    int standingBy,
    boolean isDark,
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

  /** Deaths per second after which the others go on at once. */
  double failoversPerS(HotSystem system) {
    return isWatched && serving > 1 ? serving * ownFailuresPerS(system) : 0;
  }

  /** Why there are no answers; only for a state that is not serving. */
  Outage outage() {
    if (isDark) {
      return Outage.ALL_HOSTS;
    }
    return serving > 0 || dead == 0 ? Outage.NO_WATCHDOG : Outage.NO_REPLICA;
  }

  /** The states that can follow, each with its rate per second. */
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
    if (isDark) {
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

  /** Failures of one host that leave the others alone. */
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
        isNowWatched, nowStandingBy, isDark, serving, dead, restarted, waiting, away);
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
        isDark,
        serving + servingMore,
        dead + deadMore,
        restarted + restartedMore,
        waiting + waitingMore,
        away + awayMore);
  }

  /**
   * After what watchdogs do at once: one of them decides, if one can, drops the dead, and lets in
   * who is there.
   */
  private SystemState settled() {
    if (!isWatched && !isDark && standingBy > 0 && dead == 0) {
      return watched(true, standingBy - 1).settled();
    }
    boolean canGoOn = serving > 0 || dead == 0;
    return isWatched && !isDark && canGoOn
        ? new SystemState(
            true, standingBy, false, serving + restarted + waiting, 0, 0, 0, dead + away)
        : this;
  }
}
