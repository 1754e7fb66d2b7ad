package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.testing.Await;
import io.hotpair.testing.StrictListener;
import io.hotpair.transport.channel.Topology;
import java.nio.file.Path;
import java.util.function.IntToLongFunction;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An observer answers queries, and its failure does not affect the cluster. */
@Tag("slow")
class ObserverTest implements StrictListener {
  private static final int OBSERVER = 7;
  private static final int ROUNDS = 50;

  @TempDir private Path directory;
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Long.BYTES]);
  private Replica observer;
  private long answered;
  private long counted;
  private long answeredQueries;
  private int answeringNode;

  @AfterEach
  void stopObserver() {
    CloseHelper.close(observer);
  }

  private void startObserver(PairHarness pair) {
    observer =
        Replica.launch(
            new ReplicaContext()
                .settings(pair.settings(OBSERVER))
                .serviceFactory(QueriedCounter::new)
                .failureHandler(Throwable::printStackTrace));
  }

  /** Sends each query only after all offered operations have been answered. */
  private void addAndAsk(HotpairClient client) {
    for (int i = 0; i < ROUNDS; i++) {
      add(client);
      ask(client);
    }
  }

  private void add(HotpairClient client) {
    long before = answered;
    assertTrue(client.offer(buffer, 0, Long.BYTES) > 0);
    await("an answer", client::poll, () -> answered > before);
  }

  private void ask(HotpairClient client) {
    long before = answeredQueries;
    buffer.putByte(0, QueriedCounter.COUNT);
    assertTrue(client.query(buffer, 0, 1) > 0);
    await("an answer to a question", client::poll, () -> answeredQueries > before);
  }

  private void awaitObserver(HotpairClient client) {
    await(
        "the observer answers",
        client::poll,
        () -> {
          ask(client);
          return answeringNode == OBSERVER;
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"multicast", "unicast"})
  void shouldAnswerQueriesAndFailWithoutAffectingTheCluster(String channel) {
    try (PairHarness pair = harness(channel).startAll();
        HotpairClient client = pair.connect(this, context -> context.askObserver(OBSERVER))) {
      client.awaitOpen(20_000);
      await("both are members", client::poll, pair::isWhole);
      startObserver(pair);
      awaitObserver(client);
      assertEquals(ReplicaRole.CATCHING_UP, observer.role());
      addAndAsk(client);
      long version = pair.view().version();

      observer.close();
      addAndAsk(client);
      startObserver(pair);
      awaitObserver(client);
      addAndAsk(client);

      assertEquals(version, pair.view().version(), "no view was changed for it");
      assertTrue(pair.isWhole());
      pair.stop(pair.primary());
      add(client);
      awaitObserver(client);
      assertEquals(3 * ROUNDS + 1, answered);
    }
  }

  /** Records always wake a node's thread, so their selector is the one in which it waits. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldWakeForAQueryUnlikeAStandby() {
    try (PairHarness pair = harness("unicast").startAll();
        HotpairClient client = pair.connect(this, context -> context.askObserver(OBSERVER))) {
      client.awaitOpen(20_000);
      await("both are members", client::poll, pair::isWhole);
      startObserver(pair);
      awaitObserver(client);
      Topology ports = Host.of(pair.settings(OBSERVER)).topology();
      IntToLongFunction selectors =
          id -> WatchedPorts.selectorsOf(ports.ingressPort(id), ports.recordPort(id));
      int primary = pair.primary();

      await("clients wake the primary", client::poll, () -> selectors.applyAsLong(primary) == 1);
      await("clients wake no standby", client::poll, () -> selectors.applyAsLong(1 - primary) == 2);
      Await.THREADS.until(
          () ->
              "clients wake the observer: "
                  + selectors.applyAsLong(OBSERVER)
                  + " selectors, of which ingress "
                  + WatchedPorts.selectorsOf(ports.ingressPort(OBSERVER)),
          client::poll,
          () -> selectors.applyAsLong(OBSERVER) == 1);
    }
  }

  private PairHarness harness(String channel) {
    return new PairHarness(
        directory,
        channel,
        2,
        QueriedCounter::new,
        settings ->
            settings
                .with(Setting.OBSERVERS, OBSERVER + "=127.0.0.1")
                .with(Setting.PROGRESS_TIMEOUT_MS, 0));
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer answer, int offset, int length) {
    answered++;
    counted = answer.getLong(offset);
    assertEquals(answered, counted);
  }

  @Override
  public void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer answer, int offset, int length) {
    answeredQueries++;
    answeringNode = nodeId;
    assertEquals(counted, answer.getLong(offset), "what the client has seen is in it");
  }
}
