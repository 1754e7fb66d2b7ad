package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.samples.TallyService;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a replica that the application drives from its own loop. */
@Tag("slow")
class DrivenReplicaTest {
  private static final long REST_NS = 20_000;

  @TempDir private Path directory;
  private final Set<String> threads = ConcurrentHashMap.newKeySet();
  private volatile boolean isEnded;

  private ReplicaContext context(PairHarness pair) {
    return new ReplicaContext()
        .settings(pair.settings(1))
        .service(new TallyService())
        .threadFactory(task -> {
          Thread thread = new Thread(task);
          threads.add(Integer.toHexString(thread.hashCode()));
          return thread;
        });
  }

  @Test
  void shouldServeLikeAReplicaWithItsOwnThreads() throws InterruptedException {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair = new PairHarness(directory, TallyService::new);
        Replica driven = Replica.launch(context(pair).drivenByCaller())) {
      pair.start(0);
      Thread loop = new Thread(() -> drive(driven));
      loop.start();
      try (HotpairClient client = pair.connect(load)) {
        client.awaitOpen(20_000);
        load.offer(client, 1_000);
        load.awaitAnswers(client);
        await("both have applied all", () -> driven.applied() > 1_000);
      } finally {
        isEnded = true;
        loop.join();
      }
      assertTrue(threads.size() > 1, "work beside the duties has threads of the factory");
    }
  }

  private void drive(Replica replica) {
    while (!isEnded) {
      if (replica.doWork() == 0) {
        LockSupport.parkNanos(REST_NS);
      }
    }
  }

  @Test
  void shouldReportWhenItCannotBeDriven() {
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      ReplicaContext dedicated = context(pair).drivenByCaller().set(Setting.THREADS, "dedicated");
      assertFails(SettingsException.class, () -> Replica.launch(dedicated), "must be shared");
      try (Replica own = Replica.launch(context(pair))) {
        assertEquals(
            "this replica runs its own threads",
            assertFails(IllegalStateException.class, own::doWork));
      }
    }
  }

  @Test
  void shouldFailIfItsFsyncThreadIsInterrupted() {
    List<Thread> made = new CopyOnWriteArrayList<>();
    try (PairHarness pair = new PairHarness(directory, TallyService::new)) {
      pair.launch(
          0,
          new ReplicaContext()
              .settings(pair.settings(0))
              .threadFactory(task -> {
                Thread thread = new Thread(task);
                made.add(thread);
                return thread;
              }));

      made.stream()
          .filter(thread -> thread.getName().equals("hotpair-fsync"))
          .findFirst()
          .orElseThrow()
          .interrupt();

      await("the replica fails", () -> pair.failure(0) != null);
      assertTrue(pair.failure(0).getMessage().contains("hotpair-fsync was interrupted"));
    }
  }
}
