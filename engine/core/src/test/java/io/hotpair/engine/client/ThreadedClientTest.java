package io.hotpair.engine.client;

import static io.hotpair.engine.client.FakeConnection.bytes;
import static io.hotpair.engine.client.FakeConnection.text;
import static io.hotpair.engine.client.Futures.assertNotApplied;
import static io.hotpair.engine.client.Futures.failure;
import static io.hotpair.engine.client.Futures.result;
import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.ClientStatus.State;
import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.internal.client.Completer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client's threads, with continuations and handlers that misbehave. */
class ThreadedClientTest {
  private static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

  private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();
  private final AsyncClientContext context = new AsyncClientContext().errorHandler(errors::add);
  private volatile FakeConnection connection;
  private AsyncClient client;

  @AfterEach
  void close() {
    gate.complete(null);
    client.close();
  }

  @Test
  void shouldServeWhileContinuationsBlockThrowOrWaitForOtherRequests() {
    start();
    CompletableFuture<?> blocked = submit("a").thenRun(gate::join);
    CompletableFuture<?> throwing =
        submit("b")
            .thenRun(() -> {
              Thread.currentThread().interrupt();
              throw new StackOverflowError();
            });
    Function<Response, String> nested = first -> text(first) + text(submit("d").join());
    CompletableFuture<String> waiting = submit("c").thenApply(nested);
    openEchoing();
    assertEquals("cd", result(waiting));
    failure(StackOverflowError.class, throwing);
    gate.complete(null);
    result(blocked);
  }

  @Test
  @Tag("slow")
  void shouldRefuseAndReportWhileTooManyContinuationsAreBlocked() {
    start();
    List<CompletableFuture<Response>> responses = new ArrayList<>();
    for (int i = 0; i < Completer.MAX_BUSY_THREADS + 10; i++) {
      responses.add(submit("a"));
      var unused = responses.get(i).thenRun(gate::join);
    }
    openEchoing();
    await("all futures are done", () -> responses.stream().allMatch(CompletableFuture::isDone));
    await("the problem is reported", () -> !errors.isEmpty());
    assertTrue(client.status().problem().startsWith("CALLBACKS_BLOCKED"));
    assertNotApplied(Reason.QUEUE_FULL, submit("b"));
    gate.complete(null);
    await("the client recovers", () -> client.status().isHealthy());
    assertEquals("c", text(result(submit("c"))));
  }

  @Test
  void shouldBoundThePendingRequests() {
    context.maxPending(1);
    start();
    CompletableFuture<Response> chained = submit("a").thenCompose(first -> submit("c"));
    assertNotApplied(Reason.QUEUE_FULL, submit("b"));
    assertEquals(1, client.status().pending());
    openEchoing();
    assertEquals("c", text(result(chained)));
  }

  @Test
  void shouldCopyTheOperation() {
    start();
    byte[] reused = bytes("a");
    CompletableFuture<Response> response = client.submit(reused, NEVER);
    reused[0] = 'b';
    openEchoing();
    assertEquals("a", text(result(response)));
  }

  @Test
  void shouldCloseFromAContinuation() {
    start();
    CompletableFuture<Void> closed = submit("a").thenRun(client::close);
    openEchoing();
    result(closed);
    assertEquals(State.CLOSED, client.status().state());
    assertTrue(connection.isClosed);
    assertNotApplied(Reason.CLOSED, submit("b"));
  }

  @Test
  @Tag("slow")
  void shouldCompleteEveryFutureWhenClosedUnderLoad() throws InterruptedException {
    context.maxPending(100);
    start();
    connection.open();
    CompletableFuture<Response> inFlight = submit("a");
    await("the operation is sent", () -> !connection.offered.isEmpty());
    Queue<CompletableFuture<Response>> futures = new ConcurrentLinkedQueue<>();
    Thread caller =
        new Thread(() -> {
          for (int i = 0; i < 20_000; i++) {
            futures.add(client.query(bytes("q"), NEVER));
          }
        });
    caller.start();
    client.close();
    assertTrue(inFlight.isDone());
    caller.join();
    failure(OutcomeUnknownException.class, inFlight);
    assertTrue(futures.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    assertEquals(0, client.status().pending());
  }

  @Test
  void shouldCompleteEveryFutureWhenItsThreadFails() {
    context.sessionName("gateway");
    start();
    CompletableFuture<Response> queued = submit("a");
    connection.then(listener -> {
      throw new OutOfMemoryError("test");
    });
    assertNotApplied(Reason.CLOSED, queued);
    assertNotApplied(Reason.CLOSED, client.opened());
    await("the failure is published", () -> client.status().state() == State.FAILED);
    failure(OutcomeUnknownException.class, client.outcome(1, 1, NEVER));
    await("the handler is called", () -> errors.peek() instanceof OutOfMemoryError);
  }

  @Test
  void shouldReconnectWhileTheErrorHandlerBlocks() {
    context.errorHandler(error -> gate.join());
    start();
    FakeConnection lost = connection;
    lost.lose();
    await("there is a new connection", () -> connection != lost);
    openEchoing();
    assertEquals("a", text(result(submit("a"))));
  }

  @Test
  void shouldRejectInvalidArguments() {
    start();
    byte[] operation = bytes("a");
    assertThrows(IllegalArgumentException.class, () -> client.submit(operation, Duration.ZERO));
    assertThrows(IllegalStateException.class, () -> client.submit(operation, NEVER, (g, n) -> {}));
    assertThrows(IllegalStateException.class, () -> client.outcome(1, 1, NEVER));
    assertThrows(IllegalArgumentException.class, () -> context.maxPending(0));
    assertThrows(
        IllegalArgumentException.class, () -> AsyncClient.connect(context.sessionName("a b")));
    assertEquals(0, client.status().pending());
  }

  private void start() {
    client =
        ThreadedClient.start(
            context,
            handler ->
                (name, listener) -> {
                  connection = new FakeConnection(name, listener);
                  return connection;
                },
            null);
  }

  private void openEchoing() {
    connection.isEchoing = true;
    connection.open();
  }

  private CompletableFuture<Response> submit(String text) {
    return client.submit(bytes(text), NEVER);
  }
}
