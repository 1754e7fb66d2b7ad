package io.hotpair.engine.operator.plan;

import java.util.Arrays;
import java.util.Random;

/**
 * Simulates host failures by the protocol's rules, and measures the downtime. It is independent of
 * the Markov chain's states and formulas.
 */
final class HostSimulation {
  private final Random random;
  private final HotSystem system;
  private final Host[] hosts;
  private final boolean[] watchdogs;
  private int deciding;
  private boolean isCommonFailure;
  private double elapsedS;
  private double silentS;
  private long failovers;

  /** One host with its replicas. */
  private static final class Host {
    private boolean isUp = true;
    private boolean isMember = true;
    private boolean hasServedSinceStart = true;
  }

  HostSimulation(HotSystem system, long seed) {
    this.system = system;
    random = new Random(seed);
    watchdogs = new boolean[system.watchdogs()];
    Arrays.fill(watchdogs, true);
    hosts = new Host[system.replicas()];
    Arrays.setAll(hosts, index -> new Host());
  }

  void run(int events) {
    for (int i = 0; i < events; i++) {
      step();
    }
  }

  double unavailability() {
    return (silentS + failovers * system.failoverS()) / elapsedS;
  }

  double failoversPerS() {
    return failovers / elapsedS;
  }

  /** Draws a random time for each possible event, and applies the earliest event. */
  private void step() {
    double firstS = Double.MAX_VALUE;
    Runnable first = () -> {};
    for (int i = 0; i < watchdogs.length; i++) {
      int turned = i;
      double watchdogS =
          after(watchdogs[i] ? system.watchdog().mtbfS() : system.watchdog().repairS());
      if (watchdogS < firstS) {
        firstS = watchdogS;
        first = () -> watchdogs[turned] = !watchdogs[turned];
      }
    }
    double commonS =
        after(
            isCommonFailure
                ? system.host().repairS()
                : system.host().mtbfS() / system.commonShare());
    if (commonS < firstS) {
      firstS = commonS;
      first = () -> setAll(isCommonFailure);
    }
    for (Host host : hosts) {
      double ownMtbfS = system.host().mtbfS() / (1 - system.commonShare());
      double hostS =
          isCommonFailure
              ? Double.MAX_VALUE
              : after(host.isUp ? ownMtbfS : system.host().repairS());
      if (hostS < firstS) {
        firstS = hostS;
        first = () -> turn(host);
      }
    }
    elapsedS += firstS;
    silentS += isAnswering() ? 0 : firstS;
    first.run();
    if (!isCommonFailure) {
      takeOver();
    }
    if (watchdogs[deciding] && !isCommonFailure) {
      decide();
    }
  }

  private double after(double meanS) {
    return -Math.log(1 - random.nextDouble()) * meanS;
  }

  private void setAll(boolean isUp) {
    isCommonFailure = !isUp;
    for (Host host : hosts) {
      host.isUp = isUp;
      host.hasServedSinceStart = false;
    }
  }

  private void turn(Host host) {
    boolean canFailOver =
        host.hasServedSinceStart
            && watchdogs[deciding]
            && Arrays.stream(hosts).filter(each -> each.hasServedSinceStart).count() > 1;
    failovers += canFailOver ? 1 : 0;
    host.isUp = !host.isUp;
    host.hasServedSinceStart = false;
  }

  /** A commit needs every member of the view. */
  private boolean isAnswering() {
    return Arrays.stream(hosts).allMatch(host -> !host.isMember || host.hasServedSinceStart);
  }

  /** Activates a standby watchdog if the active watchdog is down and all members are up. */
  private void takeOver() {
    for (int i = 0; i < watchdogs.length; i++) {
      if (!watchdogs[deciding] && watchdogs[i] && areMembersUp()) {
        deciding = i;
      }
    }
  }

  private boolean areMembersUp() {
    return Arrays.stream(hosts).allMatch(host -> !host.isMember || host.isUp);
  }

  /** Forms a view of all running hosts, provided that one of them has all committed operations. */
  private void decide() {
    boolean hasSurvivor = Arrays.stream(hosts).anyMatch(host -> host.hasServedSinceStart);
    if (hasSurvivor || areMembersUp()) {
      for (Host host : hosts) {
        host.isMember = host.isUp;
        host.hasServedSinceStart = host.isUp;
      }
    }
  }
}
