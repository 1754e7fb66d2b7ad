package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.transport.MediaDriverLauncher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Heartbeats wait in a socket while the watchdog has no core. One thread drives it all. */
class WatchdogBacklogTest {
  private static final Settings SETTINGS =
      Settings.defaults()
          .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow())
          .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1")
          .with(Setting.WATCHDOG_HOST, "127.0.0.1");

  /** Of each node; many times what one turn hears at most. Each is a datagram of its own. */
  private static final int WAITING = 256;

  /** The turns that this many take, and some to spare for what the media drivers say themselves. */
  private static final int TURNS = 64;

  @TempDir private Path directory;

  @Test
  void shouldHearAllThatWaitsBeforeItIdles() throws IOException {
    try (WatchdogRig rig = new WatchdogRig(SETTINGS.with(Setting.DIR, directory), timings -> {});
        MediaDriverLauncher beating = MediaDriverLauncher.launch(rig.driverContext("nodes"));
        BeatingNode a = startNode(beating, rig, 0);
        BeatingNode b = startNode(beating, rig, 1)) {
      RunningWatchdog watchdog = rig.watchdog;
      List<BeatingNode> nodes = List.of(a, b);
      long deadlineNs = System.nanoTime() + 30_000_000_000L;
      while (a.view.version() == 0 || b.view.version() == 0) {
        assertTrue(System.nanoTime() < deadlineNs, () -> "view is " + watchdog.view());
        beat(nodes, beating);
        rig.turn();
      }
      long told = 0;
      do {
        // Tried again where a node of a slow machine was suspected: then it rightly stays awake.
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

  private static BeatingNode startNode(MediaDriverLauncher driver, WatchdogRig rig, int id) {
    return new BeatingNode(
        driver.aeron(), Host.of(SETTINGS).topology(), rig.watchdog.clusterId(), id, 5 + id);
  }

  /** Counters are shown once a millisecond, by a turn. */
  private static void awaitShowing() {
    long untilNs = System.nanoTime() + 2_000_000;
    while (System.nanoTime() < untilNs) {
      Thread.onSpinWait();
    }
  }

  private static void beat(List<BeatingNode> nodes, MediaDriverLauncher driver) {
    for (BeatingNode node : nodes) {
      node.poll();
      node.beat();
      driver.invoke();
    }
  }
}
