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

import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.kernel.model.Generations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retries by request id, and takeovers on demand. A response is its id, a colon and a text. */
class RequestIdsTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
  private final AsyncClientContext context =
      new AsyncClientContext()
          .sessionName("gateway")
          .errorHandler(errors::add)
          .requestIds(response -> text(response).substring(0, text(response).indexOf(':')));
  private final AsyncClient client = AsyncClient.onDemand(this::connect, () -> this.mayTakeOver);
  private volatile FakeConnection connection;
  private volatile boolean mayTakeOver = true;

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void shouldSendOnlyTheIdsThatNoProcessHasApplied() {
    CompletableFuture<Response> inherited = submit("a");
    CompletableFuture<Response> first = submit("b");
    CompletableFuture<Response> repeated = submit("b");
    connection.open(10, 2, 1);
    connection.answer(1, "unreadable");
    connection.answer(2, "a:old");
    awaitOffered("3 b:");
    connection.answer(3, "b:new");

    assertEquals("a:old", text(result(inherited)));
    assertEquals("b:new", text(result(first)));
    assertEquals("b:new", text(result(repeated)));
    assertEquals("b:new", text(result(submit("b"))));
    assertEquals(List.of("3 b:"), connection.offered);
    await("the function's exception", () -> errors.peek() instanceof IndexOutOfBoundsException);
  }

  @Test
  @Tag("slow")
  void shouldNotSendAnIdAgainThatTimedOutInFlight() {
    open();
    CompletableFuture<Response> first = client.submitOnce("a", bytes("a:"), Duration.ofSeconds(2));
    OutcomeUnknownException unknown = failure(OutcomeUnknownException.class, first);
    CompletableFuture<Response> repeated = submit("a");
    CompletableFuture<Response> other = submit("b");
    awaitOffered("1 a:", "2 b:");
    connection.answer(1, "a:late");
    connection.then(listener -> listener.onNoAnswer(2, 0, 0, "too long"));

    assertEquals("a:late", text(result(repeated)));
    assertEquals("a:late", text(result(unknown.outcome())));
    failure(ResponseUnavailableException.class, other);
    failure(ResponseUnavailableException.class, submit("b"));
  }

  @Test
  void shouldSendTheRepeatOfAnAttemptThatWasWithdrawn() {
    submit("a").cancel(false);
    CompletableFuture<Response> repeated = submit("a");
    failure(
        OutcomeUnknownException.class, client.submitOnce("a", bytes("a:"), Duration.ofNanos(1)));
    connection.isEchoing = true;
    open();
    assertEquals(1, result(repeated).clientSequence());
    assertNotApplied(Reason.TOO_LONG, submit("x".repeat(FakeConnection.MAX_LENGTH)));
  }

  @Test
  @Tag("slow")
  void shouldRememberABoundedNumberOfIds() {
    open();
    connection.isEchoing = true;
    for (int id = 0; id <= RequestIds.MIN_REMEMBERED + 1; id++) {
      CompletableFuture<Response> response = submit("" + id, Instant.now());
      if (id % 1024 <= 1) {
        result(response);
      }
    }
    assertEquals(3, failure(ResponseUnavailableException.class, submit("2")).clientSequence());
    assertTrue(failure(OutcomeUnknownException.class, submit("0")).isForgotten());
    assertEquals(
        RequestIds.MIN_REMEMBERED + 3, result(submit("new", Instant.now())).clientSequence());
  }

  @Test
  void shouldSendOnlyTheIdsThatAreNewerThanTheForgottenOnes() {
    Instant windowStart = Instant.now().minusSeconds(10);
    CompletableFuture<Response> ofUnknownAge = submit("a");
    CompletableFuture<Response> old = submit("b", windowStart);
    CompletableFuture<Response> cached = submit("5", Instant.EPOCH);
    CompletableFuture<Response> unused = submit("c", windowStart.plusSeconds(1));
    connection.windowStartNs = TimeUnit.MILLISECONDS.toNanos(windowStart.toEpochMilli());
    connection.open(generationAt(Instant.now()), 6, 3);
    for (int number = 3; number <= 6; number++) {
      connection.answer(number, number + ":");
    }

    assertTrue(failure(OutcomeUnknownException.class, ofUnknownAge).isForgotten());
    assertTrue(failure(OutcomeUnknownException.class, old).isForgotten());
    assertEquals(5, result(cached).clientSequence());
    awaitOffered("7 c:");
  }

  @Test
  void shouldTakeAnIdForForgottenUntilTheTakeoverIfARecentAnswerIsMissing() {
    Instant takeover = Instant.now().minusSeconds(5);
    CompletableFuture<Response> before = submit("a", takeover.minusMillis(1));
    CompletableFuture<Response> unused = submit("b", takeover.plusSeconds(1));
    connection.windowStartNs = 1;
    connection.open(generationAt(takeover), 2, 1);
    connection.then(listener -> listener.onNoAnswer(1, 0, 0, "too long"));
    connection.answer(2, "2:");

    assertTrue(failure(OutcomeUnknownException.class, before).isForgotten());
    awaitOffered("3 b:");
    assertThrows(IllegalArgumentException.class, () -> submit("c", Instant.now().plusSeconds(60)));
  }

  @Test
  void shouldReportASkippedOperationAsNotApplied() {
    open();
    CompletableFuture<Response> skipped = submit("a");
    awaitOffered("1 a:");

    connection.then(listener -> listener.onSkipped(1, 100, 0));

    assertNotApplied(Reason.SKIPPED, skipped);
    assertNotApplied(Reason.SKIPPED, client.outcome(10, 1, LONG));
    assertNotApplied(Reason.SKIPPED, submit("a"));
    submit("b");
    awaitOffered("1 a:", "2 b:");
  }

  private static long generationAt(Instant time) {
    return Generations.next(0, TimeUnit.MILLISECONDS.toNanos(time.toEpochMilli()));
  }

  private CompletableFuture<Response> submit(String id, Instant firstAttempt) {
    return client.submitOnce(id, firstAttempt, bytes(id + ":"), LONG);
  }

  @Test
  void shouldReportAResponseThatLacksItsId() {
    open();
    connection.isEchoing = true;
    assertEquals("b:", text(result(client.submitOnce("a", bytes("b:"), LONG))));
    await("the report", () -> !errors.isEmpty());
    assertTrue(
        errors.remove().getMessage().startsWith("The response to request 'a' has the id 'b'."));
  }

  @Test
  void shouldTakeTheNameBackOnlyWhenItMayAndNeverCallAnIdNotApplied() {
    open();
    CompletableFuture<Response> fenced = submit("a");
    awaitOffered("1 a:");
    mayTakeOver = false;
    connection.then(listener -> listener.onFenced(1, "fenced"));
    failure(OutcomeUnknownException.class, fenced);
    await("the fencing", () -> client.status().state() == ClientStatus.State.FENCED);
    failure(OutcomeUnknownException.class, submit("a"));
    assertNotApplied(Reason.FENCED, client.submit(bytes("b"), LONG));

    mayTakeOver = true;
    assertTrue(client.status().isHealthy());
    CompletableFuture<Response> repeated = submit("a");
    connection.open(12, 1, 1);
    connection.answer(1, "a:elsewhere");
    assertEquals("a:elsewhere", text(result(repeated)));

    client.close();
    assertTrue(connection.isClosed);
    assertNotApplied(Reason.CLOSED, client.query(bytes("q"), LONG));
  }

  private AsyncClient connect() {
    return ThreadedClient.start(
        context,
        handler -> (name, listener) -> connection = new FakeConnection(name, listener),
        null);
  }

  private void open() {
    CompletableFuture<SessionInfo> opened = client.opened();
    connection.open(10, 0, 1);
    result(opened);
  }

  private CompletableFuture<Response> submit(String id) {
    return client.submitOnce(id, bytes(id + ":"), LONG);
  }

  private void awaitOffered(String... operations) {
    await("the operations", () -> connection.offered.size() >= operations.length);
    assertEquals(List.of(operations), connection.offered);
  }
}
