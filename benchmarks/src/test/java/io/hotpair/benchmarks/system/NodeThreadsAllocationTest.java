package io.hotpair.benchmarks.system;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.replica.PairHarness;
import io.hotpair.testing.StrictListener;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import net.openhft.affinity.Affinity;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the allocations of the node threads in a real in-process pair, with the JVM's per-thread
 * counters. A media driver counts unless it has its own threads.
 */
@Tag("slow")
@Tag("optimized")
final class NodeThreadsAllocationTest {
  private static final int SIZE = 100;
  private static final int WINDOW = 30_000;
  // Aeron's pollers allocate until C2 has compiled them. A driver's turn handles many operations of
  // a window, so it takes lone operations to make the pollers hot.
  private static final int LONE_OPERATIONS = 1_000;
  private static final int MOST_WINDOWS = 40;
  private static final int NODES = 2;
  private static final List<String> THREADS = List.of("hotpair-sequencing", "hotpair-apply");
  // Aeron's client and driver periodically check files and timers, regardless of the load.
  private static final double MOST_BYTES_PER_OPERATION = 0.1;

  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[512]);
  private final OperationSource workload = Workload.of(SIZE, 1);
  private long answers;
  private long outputs;

  @TempDir private Path directory;

  /** The media driver runs on the measured thread, and the load makes it send bursts. */
  @Test
  void shouldAllocateNothingPerOperationInTheDefaultMode() {
    measure("multicast", "0=127.0.0.1,1=127.0.0.1", settings -> settings.with(Setting.MTU, 1408));
  }

  /** With the second node list, the client cannot reach the primary, so the hot standby relays. */
  @ParameterizedTest
  @ValueSource(strings = {"0=127.0.0.1,1=127.0.0.1", "0=127.0.0.9,1=127.0.0.1"})
  void shouldAllocateNothingPerOperationOnTheThreadsOfTheNodes(String nodesOfClient) {
    int core = Affinity.getAffinity().nextSetBit(0);
    measure(
        "unicast",
        nodesOfClient,
        settings ->
            settings
                .with(Setting.THREADS, "dedicated")
                .with(Setting.CPU_SENDER, core)); // gives the drivers their own threads
  }

  private void measure(String channel, String nodesOfClient, UnaryOperator<Settings> mode) {
    try (PairHarness pair =
            new PairHarness(
                    directory,
                    channel,
                    NODES,
                    PublishingService::new,
                    settings -> mode.apply(settings).with(Setting.WARM_UP, "failover"))
                .startAll();
        HotpairClient client = connect(pair, nodesOfClient)) {
      await("the pair is fully redundant", client::poll, () -> pair.isWhole() && client.isOpen());
      double least = Double.MAX_VALUE;
      // Repeat until a window is undisturbed. Uncompiled code may allocate, and so do the catch-up
      // requests of a standby that had no core for a while.
      for (int i = 1; i <= MOST_WINDOWS && least >= MOST_BYTES_PER_OPERATION; i++) {
        for (int lone = 0; lone < LONE_OPERATIONS; lone++) {
          drive(client, 1);
        }
        long before = allocated();
        drive(client, WINDOW);
        least = Math.min(least, (allocated() - before) / (double) WINDOW / NODES);
        assertEquals((long) i * (LONE_OPERATIONS + WINDOW), answers);
      }
      await("every output", client::poll, () -> outputs == answers);
      assertTrue(
          least < MOST_BYTES_PER_OPERATION, "bytes per operation on the nodes' threads: " + least);
    }
  }

  /** Connects a client that also subscribes to its owner's outputs. */
  private HotpairClient connect(PairHarness pair, String nodes) {
    return HotpairClient.connect(
        new ClientContext()
            .settings(pair.settings(0).with(Setting.NODES, nodes))
            .listener(new Counting())
            .owner(PublishingService.OWNER, output -> outputs++));
  }

  private void drive(HotpairClient client, int count) {
    long expected = answers + count;
    for (int i = 0; i < count; i++) {
      int length = workload.next(operation, 0);
      await("room", client::poll, () -> client.offer(operation, 0, length) > 0);
    }
    await("every answer", client::poll, () -> answers == expected);
  }

  private static long allocated() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] ids =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> THREADS.stream().anyMatch(thread.getName()::contains))
            .mapToLong(Thread::getId)
            .toArray();
    assertTrue(ids.length >= NODES, "threads of the nodes: " + ids.length);
    return Arrays.stream(threads.getThreadAllocatedBytes(ids)).sum();
  }

  private final class Counting implements StrictListener {
    @Override
    public void onAnswer(
        long clientSequence,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {
      answers++;
    }
  }
}
