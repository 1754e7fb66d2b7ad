package io.hotpair.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.ClientDriver;
import io.hotpair.engine.client.OutputBatch;
import io.hotpair.engine.client.OutputSink;
import io.hotpair.engine.client.StreamPosition;
import io.hotpair.engine.client.SubscriberContext;
import io.hotpair.engine.client.SubscriberStatus;
import io.hotpair.engine.client.SubscriberStatus.State;
import io.hotpair.engine.client.TransactionalSubscriber;
import io.hotpair.testing.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class TransactionalSubscriberTest {
  private static final int MAX_BATCH_SIZE = 10;

  @RegisterExtension final TestPair pair = SteadyPair.of(LedgerService::new);

  private final Database database = new Database();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();

  private enum Fault {
    NONE,
    ROLLED_BACK,
    COMMITTED_BUT_THROWS,
    INTERRUPTED
  }

  @Test
  void shouldWriteEachOutputOnceThroughFaultsARestartAndAFailover() {
    AsyncClient client = pair.client();
    submit(client, 100);
    database.faults.addAll(
        List.of(Fault.NONE, Fault.ROLLED_BACK, Fault.COMMITTED_BUT_THROWS, Fault.INTERRUPTED));
    database.isDown = true;
    ClientDriver driver = ClientDriver.launch(pair.settings(), error -> {});
    try (TransactionalSubscriber subscriber =
        TransactionalSubscriber.start(context().streamName(LedgerService.STREAM).driver(driver))) {
      driver.close(); // the driver stays open for the retries
      SubscriberStatus down =
          Await.THREADS.state(subscriber::status, status -> status.failures() >= 2);
      assertEquals(State.RETRYING, down.state());
      assertTrue(down.problem().contains("connection refused"), down.problem());
      database.isDown = false;
      Await.THREADS.state(
          subscriber::status, status -> status.isHealthy() && status.position().number() == 100);
      assertEquals(subscriber.status().failures(), errors.size());
    }
    submit(client, 50);
    try (TransactionalSubscriber subscriber = subscribe(LedgerService.STREAM)) {
      pair.kill(pair.primary());
      submit(client, 50);
      Await.THREADS.state(
          subscriber::status, status -> status.isHealthy() && status.position().number() == 200);
      assertEquals(0, subscriber.status().failures());
    }
    assertEquals(LongStream.rangeClosed(1, 200).boxed().toList(), database.rows);
    assertTrue(database.largestBatch > 1 && database.largestBatch <= MAX_BATCH_SIZE);
  }

  @Test
  void shouldStopOnAStreamThatDoesNotExist() {
    try (TransactionalSubscriber subscriber = subscribe("missing")) {
      String problem =
          Await.THREADS.state(subscriber::status, s -> s.state() == State.STOPPED).problem();
      assertTrue(problem.contains("missing"), problem);
    }
    assertEquals(1, errors.size());
    assertThrows(AssertionError.class, () -> pair.outputs("missing").await(1));
    assertThrows(IllegalStateException.class, () -> subscribe(""));
  }

  @Test
  void shouldStopAtAPositionFromAnUnrelatedCluster() {
    submit(pair.client(), 5);
    try (TransactionalSubscriber subscriber = subscribe(LedgerService.STREAM)) {
      Await.THREADS.state(
          subscriber::status, status -> status.isHealthy() && status.position().number() == 5);
    }
    database.clusterId ^= 1L << Integer.SIZE;
    submit(pair.client(), 5);

    try (TransactionalSubscriber subscriber = subscribe(LedgerService.STREAM)) {
      String problem =
          Await.THREADS.state(subscriber::status, s -> s.state() == State.STOPPED).problem();
      assertTrue(problem.contains("history differs from output 1 on"), problem);
    }
    assertEquals(5, database.rows.size());
  }

  @Test
  void shouldLeaveAnOwnerToTheSubscriberThatStartedLast() {
    submit(pair.client(), 5);
    Database ofOld = new Database();
    ofOld.isDown = true;
    database.faults.addAll(Collections.nCopies(6, Fault.ROLLED_BACK));
    try (TransactionalSubscriber old = subscribeToOwner(ofOld);
        TransactionalSubscriber successor = subscribeToOwner(database)) {
      // Each retry of the successor replaces its own earlier subscription.
      Await.THREADS.state(
          successor::status, status -> status.isHealthy() && status.position().number() == 5);
      pair.kill(pair.primary());
      ofOld.isDown = false;
      String problem =
          Await.THREADS.state(old::status, status -> status.state() == State.STOPPED).problem();
      assertTrue(problem.contains("another client has claimed owner"), problem);
      submit(pair.client(), 5);
      Await.THREADS.state(
          successor::status, status -> status.isHealthy() && status.position().number() == 10);
    }
  }

  private TransactionalSubscriber subscribeToOwner(Database sink) {
    return TransactionalSubscriber.start(context().owner(LedgerService.OWNER).sink(sink));
  }

  private TransactionalSubscriber subscribe(String stream) {
    return TransactionalSubscriber.start(context().streamName(stream));
  }

  private SubscriberContext context() {
    return new SubscriberContext()
        .settings(pair.settings())
        .sink(database)
        .maxBatchSize(MAX_BATCH_SIZE)
        .maxBackoff(Duration.ofMillis(50))
        .errorHandler(errors::add);
  }

  private static void submit(AsyncClient client, int count) {
    Stream.generate(() -> client.submit(new byte[1], Duration.ofMinutes(2)))
        .limit(count)
        .toList()
        .forEach(CompletableFuture::join);
  }

  private static final class Database implements OutputSink {
    final List<Long> rows = new CopyOnWriteArrayList<>();
    final Queue<Fault> faults = new ArrayDeque<>();
    volatile boolean isDown;
    volatile int largestBatch;
    volatile long clusterId;
    private volatile StreamPosition position = StreamPosition.START;

    @Override
    public StreamPosition position() throws SQLException {
      if (isDown) {
        throw new SQLException("connection refused");
      }
      return position;
    }

    @Override
    public long clusterId() {
      return clusterId;
    }

    @Override
    public void commit(OutputBatch batch) throws SQLException {
      assertEquals(position, batch.after());
      Fault fault = faults.isEmpty() ? Fault.NONE : faults.remove();
      if (fault == Fault.ROLLED_BACK) {
        throw new SQLException("deadlock");
      }
      batch.outputs().forEach(output -> rows.add(output.buffer().getLong(output.offset())));
      position = batch.end();
      clusterId = batch.clusterId();
      largestBatch = Math.max(largestBatch, batch.outputs().size());
      if (fault == Fault.COMMITTED_BUT_THROWS) {
        throw new SQLException("connection reset");
      }
      if (fault == Fault.INTERRUPTED) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
