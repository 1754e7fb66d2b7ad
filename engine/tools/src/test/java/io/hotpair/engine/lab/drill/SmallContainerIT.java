package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.testing.AnswerCounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that an order book cluster fits in 256 MB containers with the default 64 MB of shared
 * memory. The test measures peak memory use, because not every system lets a test limit a process.
 * Without root, the media drivers' directories are not limited either.
 */
class SmallContainerIT implements Testbed {
  private static final int OPERATIONS = 1_000_000;
  private static final int CONTAINER_KIB = 256 << 10;
  private static final long SHARED_MEMORY_BYTES = 64 << 20;
  private static final int MEASURE_EVERY = 5_000;
  private static final long TIMEOUT_MS = 60_000;

  @TempDir private Path directory;
  private final List<TmpfsDisk> sharedMemories = new ArrayList<>();
  private final UnsafeBuffer operation =
      new UnsafeBuffer(new byte[OperationSource.MAX_OPERATION_LENGTH]);
  private final Map<String, Long> peaksKib = new HashMap<>();
  private final AnswerCounter answers = new AnswerCounter();
  private ProcessPair pair;
  private HotpairClient client;
  private long offered;

  @Override
  public Settings adapt(String process, Settings settings) {
    return settings.with(Setting.AERON_DIR, sharedMemoryOf(process));
  }

  /**
   * Limits the heap to half of the memory, as the start script does in a container. Also enables
   * the C2 compiler, which needs memory and which other tests disable.
   */
  @Override
  public List<String> prefix(String process) {
    return List.of("env", "_JAVA_OPTIONS=-Xmx128m -XX:TieredStopAtLevel=4");
  }

  private Path sharedMemoryOf(String process) {
    return directory.resolve("shm-" + process);
  }

  @AfterEach
  void endPair() throws InterruptedException {
    CloseHelper.quietClose(client);
    pair.close();
    sharedMemories.forEach(TmpfsDisk::close);
  }

  @Test
  void shouldServeAMillionOperationsAndRejoinWithinTheMemoryLimit() throws IOException {
    pair =
        new ProcessPair(
            directory.resolve("pair"), Settings.defaults().with(Setting.WARM_UP, "failover"), this);
    for (String process : pair.site().processes()) {
      TmpfsDisk.mount(sharedMemoryOf(process), SHARED_MEMORY_BYTES).ifPresent(sharedMemories::add);
    }
    pair.startAll();
    client = HotpairClient.connect(new ClientContext().settings(pair.settings()).listener(answers));
    client.awaitOpen(TIMEOUT_MS);
    try (OperationSource orders = FlowSources.generatedOrders(1, OPERATIONS)) {
      offer(orders);
    }
    // A node that was starved of CPU under the load may have been removed, and is rejoining.
    pair.await("both are hot", pair.observer()::isFullyRedundant, client::poll);
    String primary = Site.nameOf(pair.observer().primary());
    pair.fleet().process(primary).kill();
    pair.observer().onGone(pair.observer().primary(), System.nanoTime());
    try (OperationSource orders = FlowSources.generatedOrders(2, 1_000)) {
      offer(orders);
    }
    pair.fleet().start(primary);
    pair.await(
        "it is hot again",
        () -> {
          measure();
          return pair.observer().isFullyRedundant();
        },
        client::poll);
    assertEquals(OPERATIONS + 1_000, answers.count());
    for (String process : pair.site().processes()) {
      long peakKib = peaksKib.get(process);
      assertTrue(
          peakKib > 0 && peakKib < CONTAINER_KIB, process + " had " + (peakKib >> 10) + " MiB");
    }
  }

  private void offer(OperationSource orders) {
    // Spinning would take a core from the nodes that the client waits for.
    IdleStrategy idle = new SleepingMillisIdleStrategy(1);
    int length = orders.next(operation, 0);
    while (length != OperationSource.END) {
      if (client.offer(operation, 0, length) > 0) {
        offered++;
        if (offered % MEASURE_EVERY == 0) {
          measure();
        }
        length = orders.next(operation, 0);
      } else {
        idle.idle(client.poll());
        assertFalse(Thread.interrupted(), "timed out: the load");
      }
    }
    pair.await("all is answered", () -> answers.count() == offered, client::poll);
  }

  /**
   * Records the peak of unreclaimable memory. Mapped files are excluded, because a container can
   * reclaim their pages.
   */
  private void measure() {
    for (String process : pair.site().processes()) {
      long kib = lockedKib(pair.fleet().process(process).pid());
      peaksKib.merge(process, kib, Math::max);
    }
  }

  private static long lockedKib(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
          .filter(line -> line.startsWith("RssAnon:") || line.startsWith("RssShmem:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .sum();
    } catch (IOException e) {
      return 0; // The process was killed.
    }
  }
}
