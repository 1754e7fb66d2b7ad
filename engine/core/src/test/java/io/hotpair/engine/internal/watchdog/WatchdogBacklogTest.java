package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests heartbeats that queue in a socket while the watchdog is descheduled. One thread drives
 * everything.
 */
class WatchdogBacklogTest {
  private static final Settings SETTINGS =
      Settings.defaults()
          .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow())
          .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1")
          .with(Setting.WATCHDOG_HOST, "127.0.0.1");

  /**
   * The number of queued heartbeats per node, each in its own datagram. It is many times what one
   * duty cycle can receive.
   */
  private static final int WAITING = 256;

  /**
   * The duty cycles needed for those heartbeats, plus a margin for the media drivers' own traffic.
   */
  private static final int TURNS = 64;

  @TempDir private Path directory;

  @Test
  void shouldDrainQueuedHeartbeatsBeforeIdling() throws IOException {
    try (WatchdogRig rig = new WatchdogRig(SETTINGS.with(Setting.DIR, directory), timings -> {});
        MediaDriverLauncher beating = MediaDriverLauncher.launch(rig.driverContext("nodes"));
        HeartbeatingNode a = startNode(beating, rig, 0);
        HeartbeatingNode b = startNode(beating, rig, 1)) {
      RunningWatchdog watchdog = rig.watchdog;
      List<HeartbeatingNode> nodes = List.of(a, b);
      long deadlineNs = System.nanoTime() + 30_000_000_000L;
      while (a.view.version() == 0 || b.view.version() == 0) {
        assertTrue(System.nanoTime() < deadlineNs, () -> "view is " + watchdog.view());
        beat(nodes, beating);
        rig.turn();
      }
      long told = 0;
      do {
        // Retry if a slow machine caused a suspicion, because the watchdog then correctly does not
        // idle.
        assertTrue(System.nanoTime() < deadlineNs, "it idles while heartbeats wait");
        for (int i = 0; i < WAITING; i++) {
          told++;
          a.applied = told;
          b.applied = told;
          beat(nodes, beating);
        }
        for (int turns = 0; turns < TURNS && rig.turn() > 0; turns++) {}
        awaitShowing();
        rig.turn();
      } while (rig.counter("node 0 applied") < told || rig.counter("node 1 applied") < told);
    }
  }

  private static HeartbeatingNode startNode(MediaDriverLauncher driver, WatchdogRig rig, int id) {
    return new HeartbeatingNode(
        driver, Host.of(SETTINGS).topology(), rig.watchdog.clusterId(), id, 5 + id);
  }

  /** Waits until the next duty cycle will update the counters, which happens once a millisecond. */
  private static void awaitShowing() {
    long untilNs = System.nanoTime() + 2_000_000;
    while (System.nanoTime() < untilNs) {
      Thread.onSpinWait();
    }
  }

  private static void beat(List<HeartbeatingNode> nodes, MediaDriverLauncher driver) {
    for (HeartbeatingNode node : nodes) {
      node.poll();
      node.beat();
      driver.invoke();
    }
  }
}
