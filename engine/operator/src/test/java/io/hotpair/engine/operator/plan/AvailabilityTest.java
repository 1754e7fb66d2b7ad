package io.hotpair.engine.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityTest {
  private static final double DAY_S = 86_400;
  private static final double HOUR_S = 3_600;
  private static final Machine HOST = new Machine(100 * DAY_S, HOUR_S);
  private static final Machine IMMORTAL = new Machine(Double.POSITIVE_INFINITY, HOUR_S);

  private static double unavailability(HotSystem system) {
    return Availability.of(system).unavailability();
  }

  private static Availability.Share share(HotSystem system, Outage outage) {
    return Availability.of(system).outages().get(outage);
  }

  /** Failures are frequent enough for the simulation to sample every case. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 1", "4, 1", "2, 2", "3, 2", "2, 3"})
  @Tag("slow")
  void shouldAgreeWithASimulationOfEachHost(int replicas, int watchdogs) {
    HotSystem system =
        new HotSystem(replicas, new Machine(100, 20), watchdogs, new Machine(150, 30), 0.05, 0.5);
    HostSimulation simulation = new HostSimulation(system, 42);
    simulation.run(1_000_000);
    double expected = simulation.unavailability();
    assertEquals(expected, unavailability(system), expected * 0.02);
    double failovers = simulation.failoversPerS() * Availability.YEAR_S;
    assertEquals(failovers, share(system, Outage.FAILOVER).timesAYear(), failovers * 0.02);
  }

  @Test
  void shouldMatchTheAvailabilityOfASingleHost() {
    HotSystem system = new HotSystem(1, HOST, 1, IMMORTAL, 0, 0.02);
    assertEquals(1 / (100 * 24 + 1.0), unavailability(system), 1e-12);
  }

  @Test
  void shouldRiseWithEachReplicaWhileTheWatchdogLives() {
    double before = 1;
    for (int replicas = 1; replicas <= 5; replicas++) {
      double unavailability = unavailability(new HotSystem(replicas, HOST, 1, IMMORTAL, 0, 0));
      assertTrue(unavailability < before / 100, replicas + " replicas: " + unavailability);
      before = unavailability;
    }
  }

  /**
   * Both hosts fail in sequence. Hosts fail at a rate of 2 / MTBF, and each failure risks a second
   * failure before the repair.
   */
  @Test
  void shouldStopUntilTheLastHostIsBack() {
    HotSystem system = new HotSystem(2, HOST, 1, IMMORTAL, 0, 0);
    Availability.Share stop = share(system, Outage.NO_REPLICA);
    assertEquals(HOUR_S, stop.secondsAYear() / stop.timesAYear(), 1e-6);
    double yearInMtbf = Availability.YEAR_S / HOST.mtbfS();
    assertEquals(2 * yearInMtbf / (100 * 24), stop.timesAYear(), stop.timesAYear() * 0.02);
  }

  @Test
  void shouldCountAFailoverForEachDeathOfAReplica() {
    Availability.Share failovers =
        share(new HotSystem(2, HOST, 1, IMMORTAL, 0, 0.02), Outage.FAILOVER);
    assertEquals(2 * 3.65, failovers.timesAYear(), 0.01);
    assertEquals(0.02, failovers.secondsAYear() / failovers.timesAYear(), 1e-9);
  }

  @Test
  void shouldStopUntilTheWatchdogIsBack() {
    HotSystem system = new HotSystem(2, HOST, 1, new Machine(100 * DAY_S, 60), 0, 0);
    Availability.Share stop = share(system, Outage.NO_WATCHDOG);
    assertEquals(60, stop.secondsAYear() / stop.timesAYear(), 1);
  }

  /**
   * An outage then needs a host to fail before the standby takes over, or all watchdogs to be down.
   */
  @Test
  void shouldRarelyLackAWatchdogWhenThereAreTwo() {
    HotSystem one = new HotSystem(2, HOST, 1, HOST, 0, 0);
    HotSystem two = new HotSystem(2, HOST, 2, HOST, 0, 0);
    double before = share(one, Outage.NO_WATCHDOG).timesAYear();
    assertTrue(share(two, Outage.NO_WATCHDOG).timesAYear() < before / 500);
  }

  @Test
  void shouldNotReduceCommonFailuresWithMoreReplicas() {
    HotSystem system = new HotSystem(2, HOST, 1, IMMORTAL, 0.1, 0);
    double common = share(system, Outage.ALL_HOSTS).secondsAYear();
    assertEquals(0.365 * HOUR_S, common, 1);
    assertEquals(common, share(system.withReplicas(4), Outage.ALL_HOSTS).secondsAYear(), 1e-6);
    assertEquals(Outage.ALL_HOSTS, Availability.of(system).greatest());
  }

  @Test
  void shouldCountNines() {
    assertEquals(5, Words.nines(1e-5));
    assertEquals(4, Words.nines(1.01e-5));
  }
}
