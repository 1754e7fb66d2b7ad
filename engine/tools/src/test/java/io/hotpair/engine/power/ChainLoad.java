package io.hotpair.engine.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientStatus;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.testing.Await;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** Submits operations to a {@link ChainService}, and compares the cluster with earlier answers. */
final class ChainLoad implements AutoCloseable {
  private static final int IN_FLIGHT = 100;

  /** The number of recent outputs that are compared. The output log retains more. */
  private static final int COMPARED = 10_000;

  private final Settings settings;
  private final Random payloads = new Random(1);
  private final NavigableMap<Long, Long> statesByCount = new ConcurrentSkipListMap<>();
  private AsyncClient client;

  ChainLoad(Settings settings) {
    this.settings = settings;
  }

  /** Opens a new session, and returns how many acknowledged operations the cluster has lost. */
  long connect() {
    client = AsyncClient.connect(new AsyncClientContext().settings(settings));
    long state = submit(client).join();
    long count = ChainService.count(state);
    long lost = statesByCount.tailMap(count).size();
    statesByCount.tailMap(count).clear();
    statesByCount.headMap(count - COMPARED).clear();
    statesByCount.put(count, state);
    compareOutputsUpTo(count);
    return lost;
  }

  private void compareOutputsUpTo(long count) {
    try (StreamFollower follower =
        StreamFollower.follow(subscriber().after(Math.max(0, count - COMPARED), 0))) {
      Await.await("output " + count, follower::poll, () -> follower.number() >= count);
    }
  }

  /** Returns the context of a subscriber that compares each output with its operation's answer. */
  FollowerContext subscriber() {
    return new FollowerContext()
        .settings(settings)
        .streamName(ChainService.STREAM)
        .listener(this::compare);
  }

  private void compare(Output output) {
    long state = output.buffer().getLong(output.offset());
    assertEquals(output.number(), ChainService.count(state));
    assertEquals(statesByCount.getOrDefault(output.number(), state), state);
  }

  /** Keeps operations in flight until {@link #close}. */
  void start() {
    for (int i = 0; i < IN_FLIGHT; i++) {
      keepSubmitting(client);
    }
  }

  @SuppressWarnings(
      "FutureReturnValueIgnored") // a failure ends the chain, and awaitAnswers notices
  private void keepSubmitting(AsyncClient to) {
    submit(to)
        .thenAccept(state -> {
          statesByCount.put(ChainService.count(state), state);
          keepSubmitting(to);
        });
  }

  private CompletableFuture<Long> submit(AsyncClient to) {
    byte[] operation = new byte[100];
    payloads.nextBytes(operation);
    return to.submit(operation, Duration.ofMinutes(2))
        .thenApply(answer -> answer.buffer().getLong(0));
  }

  void awaitAnswers(int more) {
    long target = acknowledged() + more;
    Await.THREADS.until(() -> "answers: " + client.status(), () -> acknowledged() >= target);
  }

  /** Returns the cause of the last loss that the service was told of, or an empty text. */
  String lastLossCause() {
    int cause = client.query(new byte[1], Duration.ofMinutes(2)).join().buffer().getInt(0);
    return cause < 0 ? "" : LastLoss.causeOf(cause).name();
  }

  /** Waits until the client has stopped rather than continue behind its answers, and closes it. */
  void awaitLossOfHistory() {
    Await.THREADS.until(
        () -> "a stop: " + client.status(),
        () -> client.status().state() == ClientStatus.State.FAILED);
    assertTrue(client.status().toString().contains("HISTORY_LOST"), client.status()::toString);
    client.close();
  }

  long acknowledged() {
    return statesByCount.lastKey();
  }

  /** Closes the session. {@link #connect} may follow. */
  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
  }
}
