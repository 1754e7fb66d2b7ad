package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.Crowd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a cluster at its limit of sessions and subscribers. When run as root, each node gets only
 * the shared memory that docs/deploy.md specifies. {@code hotpair bench crowd} runs the same test
 * with 1,024 sessions and subscribers.
 */
class CrowdIT implements Testbed {
  private static final int LIMIT = 8;

  /** 67 MiB, and 5 MiB for each client with a subscriber, plus the headroom and the refusals. */
  private static final long SHARED_MEMORY_BYTES = (67L + 5 * (LIMIT + 2) * 8 / 7) << 20;

  @TempDir private Path directory;
  private final List<TmpfsDisk> sharedMemories = new ArrayList<>();
  private ProcessPair pair;

  @Override
  public Settings adapt(String process, Settings settings) {
    return settings.with(Setting.AERON_DIR, directory.resolve("shm-" + process));
  }

  @AfterEach
  void endAll() throws InterruptedException {
    pair.close();
    sharedMemories.forEach(TmpfsDisk::close);
  }

  @Test
  void shouldServeAllRefuseTheNextAndHaveARestartedNodeBackAmongThem() throws IOException {
    startPair();
    try (Crowd crowd =
        new Crowd(pair.settings(), 1, (what, done) -> pair.await(what, done::getAsBoolean))) {
      crowd.connect(LIMIT);
      crowd.trade();
      assertEquals(
          List.of(
              "the cluster has reached its session limit (hotpair.clients.max). Close unused"
                  + " clients",
              "the node has reached its limit of 8 subscribers (hotpair.clients.max). Close unused"
                  + " subscribers"),
          crowd.connectOneTooMany());

      String first = killPrimary(crowd);
      crowd.trade();
      pair.fleet().start(first);
      killPrimary(crowd); // The restarted node must now serve all of them.
      crowd.trade();

      assertEquals(3 * 1_024, crowd.answered());
      assertEquals(LIMIT * crowd.trades(), crowd.deliveredTrades());
    }
  }

  private void startPair() throws IOException {
    Settings settings = Settings.defaults().with(Setting.CLIENTS_MAX, LIMIT);
    pair = new ProcessPair(directory.resolve("pair"), settings, this);
    for (String process : pair.site().processes()) {
      TmpfsDisk.mount(directory.resolve("shm-" + process), SHARED_MEMORY_BYTES)
          .ifPresent(sharedMemories::add);
    }
    pair.startAll();
  }

  private String killPrimary(Crowd crowd) {
    crowd.await("the pair is fully redundant", pair.observer()::isFullyRedundant);
    int nodeId = pair.observer().primary();
    pair.fleet().process(Site.nameOf(nodeId)).kill();
    pair.observer().onGone(nodeId, System.nanoTime());
    return Site.nameOf(nodeId);
  }
}
