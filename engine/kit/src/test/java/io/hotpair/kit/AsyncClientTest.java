package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.ClientStatus;
import io.hotpair.engine.client.NotAppliedException;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.SessionInfo;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaStatus;
import io.hotpair.testing.Await;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The futures client, the replica's status and the collectors, on a real pair. */
@Tag("slow")
class AsyncClientTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final byte[] ENTRY = {1};

  private final TestPair pair = SteadyPair.of(LedgerService::new);

  @AfterEach
  void close() {
    pair.close();
  }

  @Test
  void shouldApplyEachOperationOnceFromManyThreadsThroughAFailover() {
    pair.start();
    int first = pair.primary();
    Replica standby = pair.replica(1 - first);
    AsyncClient client = standby.client();
    OutputCollector entries = pair.outputs(LedgerService.STREAM);
    AtomicInteger done = new AtomicInteger();
    CompletableFuture<Void> killed = new CompletableFuture<>();
    ExecutorService threads = Executors.newFixedThreadPool(24);
    List<CompletableFuture<Long>> counts = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      boolean isLast = i == 1_999;
      counts.add(
          CompletableFuture.supplyAsync(
              () -> {
                if (isLast) {
                  killed.join();
                }
                long count = count(client.submit(ENTRY, TIMEOUT));
                done.incrementAndGet();
                return count;
              },
              threads));
    }
    threads.shutdown();
    Await.THREADS.state(done::get, count -> count >= 200);
    pair.kill(first);
    killed.complete(null);

    List<Long> expected = LongStream.rangeClosed(1, 2_000).boxed().toList();
    assertEquals(expected, counts.stream().map(CompletableFuture::join).sorted().toList());
    assertEquals(2_000, count(client.query(ENTRY, TIMEOUT)));
    assertEquals(2_000, count(client.queryLinearizable(ENTRY, TIMEOUT)));
    assertEquals(expected, values(entries.await(2_000)));
    assertEquals(expected, values(pair.ownerOutputs(LedgerService.OWNER).await(2_000)));

    pair.close();
    assertEquals(ClientStatus.State.CLOSED, client.status().state());
    assertThrows(IllegalStateException.class, standby::client);
  }

  @Test
  void shouldShowThatThePrimaryHasLostItsStandby() {
    pair.start();
    int id = pair.primary();
    Replica primary = pair.replica(id);
    Replica standby = pair.replica(1 - id);
    long sequence = pair.client().submit(ENTRY, TIMEOUT).join().sequence();
    ReplicaStatus before =
        Await.THREADS.state(
            primary::status, status -> status.isRedundant() && status.applied() >= sequence);
    assertEquals(ReplicaRole.PRIMARY, before.role());
    assertEquals(id, before.view().primaryId());
    assertTrue(before.isWarm());

    pair.kill(1 - id);
    ReplicaStatus alone =
        Await.THREADS.state(primary::status, status -> status.view().members().size() == 1);
    assertFalse(alone.isRedundant());
    assertEquals(ReplicaRole.PRIMARY, alone.role());
    assertTrue(before.isRedundant());
    assertFalse(standby.status().isRunning());
    assertEquals(View.NONE, standby.status().view());
    assertNull(standby.status().failure());
    pair.close();
    assertTrue(primary.status().appended() >= sequence);
  }

  @Test
  void shouldShowTheFailureThatStoppedAReplica() {
    pair.start();
    Replica standby = pair.replica(1 - pair.primary());
    var unused = pair.client().submit(new byte[0], TIMEOUT);
    ReplicaStatus failed = Await.THREADS.state(standby::status, status -> status.failure() != null);
    assertFalse(failed.isRunning());
    assertFalse(failed.isRedundant());
    assertEquals(ReplicaRole.RECOVERING, failed.role());
  }

  @Test
  void shouldReportNoPrimaryToAnIdleClientWhileOnlyAStandbyIsLeft() {
    pair.start();
    int id = pair.primary();
    AsyncClient client = pair.client();
    Await.THREADS.state(client::status, ClientStatus::isHealthy);
    pair.partition(1 - id, TestPair.WATCHDOG);
    pair.partition(id, TestPair.WATCHDOG);
    pair.partition(0, 1);

    assertTrue(
        Await.THREADS
            .state(client::status, s -> !s.isHealthy())
            .problem()
            .startsWith("NO_PRIMARY"));
    assertFalse(pair.replica(id).status().isRedundant());
    pair.heal(0, 1);
    pair.heal(id, TestPair.WATCHDOG);
    pair.heal(1 - id, TestPair.WATCHDOG);
    Await.THREADS.state(client::status, ClientStatus::isHealthy);
  }

  @Test
  void shouldApplyAnOperationOnceAfterAnOutageThatOutlastsTheSession() {
    pair.set(Setting.SESSION_TIMEOUT_MS, 1_500).start();
    AsyncClient client;
    // The client must be able to reconnect after its shared driver was closed.
    try (ClientDriver driver = ClientDriver.launch(pair.settings(), Throwable::printStackTrace)) {
      client = pair.client(new AsyncClientContext().sessionName("gateway").driver(driver));
    }
    assertEquals(1, count(client.submit(ENTRY, TIMEOUT)));
    pair.kill(0);
    pair.kill(1);
    CompletableFuture<Response> during = client.submit(ENTRY, TIMEOUT);
    Await.THREADS.state(client::status, status -> status.state() == ClientStatus.State.CONNECTING);
    pair.restart(0);
    pair.restart(1);
    assertEquals(2, count(during));
    assertEquals(3, count(client.submit(ENTRY, TIMEOUT)));
  }

  @Test
  void shouldFenceTheEarlierProcessAndSettleItsOperations() {
    pair.start();
    AsyncClient earlier = pair.client(new AsyncClientContext().sessionName("gateway"));
    long[] stored = new long[2];
    Response response =
        earlier
            .submit(
                ENTRY,
                TIMEOUT,
                (generation, clientSequence) -> {
                  stored[0] = generation;
                  stored[1] = clientSequence;
                })
            .join();

    AsyncClient later = pair.replica(0).client(new AsyncClientContext().sessionName("gateway"));
    SessionInfo info = later.opened().join();
    assertEquals(response.clientSequence(), info.lastClientSequence());
    assertEquals(response.sequence(), info.cachedResponses().get(0).sequence());
    assertEquals(2, count(later.submit(ENTRY, TIMEOUT)));
    assertEquals(1, count(later.outcome(stored[0], stored[1], TIMEOUT)));
    assertEquals(
        NotAppliedException.Reason.NOT_SENT,
        whyNotApplied(later.outcome(stored[0], stored[1] + 1, TIMEOUT)));

    Await.THREADS.state(earlier::status, status -> status.state() == ClientStatus.State.FENCED);
    assertEquals(NotAppliedException.Reason.FENCED, whyNotApplied(earlier.submit(ENTRY, TIMEOUT)));
  }

  @Test
  void shouldConnectOnAnInterruptedThreadAndKeepTheFlag() {
    pair.start();
    Thread.currentThread().interrupt();
    try (AsyncClient client = AsyncClient.connect(pair.settings())) {
      assertTrue(Thread.interrupted());
      assertEquals(1, count(client.submit(ENTRY, TIMEOUT)));
    }
  }

  /** An embedded gateway opens a new client after each failover. */
  @Test
  void shouldNotKeepAFencedClientOfAReplica() {
    pair.start();
    Replica replica = pair.replica(0);
    AsyncClientContext gateway = new AsyncClientContext().sessionName("gateway");
    WeakReference<AsyncClient> fenced = new WeakReference<>(replica.client(gateway));
    fenced.get().opened().join();
    replica.client(gateway);
    Await.THREADS.state(
        () -> fenced.get().status(), status -> status.state() == ClientStatus.State.FENCED);

    replica.client(gateway);
    Await.THREADS.state(
        () -> {
          System.gc();
          return fenced.get();
        },
        Objects::isNull);
  }

  private static NotAppliedException.Reason whyNotApplied(CompletableFuture<Response> future) {
    Throwable cause = assertThrows(CompletionException.class, future::join).getCause();
    return assertInstanceOf(NotAppliedException.class, cause).reason();
  }

  private static long count(CompletableFuture<Response> response) {
    return response.join().buffer().getLong(0);
  }

  private static List<Long> values(List<Output> outputs) {
    return outputs.stream().map(output -> output.buffer().getLong(output.offset())).toList();
  }
}
