package io.hotpair.engine.client;

import static io.hotpair.engine.client.FakeConnection.bytes;
import static io.hotpair.engine.client.FakeConnection.text;
import static io.hotpair.engine.client.Futures.assertNotApplied;
import static io.hotpair.engine.client.Futures.failure;
import static io.hotpair.engine.client.Futures.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.ClientStatus.State;
import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.client.Request.Kind;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.internal.client.Reconnector;
import io.hotpair.engine.internal.client.SilenceNotices;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.Silence;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outcome that each request gets (C1, C2), in simulated time. */
class AsyncSessionTest {
  private static final long SESSION_TIMEOUT_S = 30;
  private static final long SHORT_S = 1;
  private static final long LONG_S = 1000;

  private final Completer completer = new Completer(100);
  private final Queue<Runnable> recorders = new ArrayDeque<>();
  private final List<String> recorded = new ArrayList<>();
  private AsyncSession session;
  private FakeConnection connection;
  private RuntimeException connectFailure;

  /** Close to the overflow, which every comparison of times must survive. */
  private long nowNs = Long.MAX_VALUE - 500_000_000;

  @AfterEach
  void shutDown() {
    completer.shutDown();
  }

  @Test
  void shouldQueueUntilOpenAndSendInOrder() {
    start(null);
    CompletableFuture<Response> first = submit("a", LONG_S);
    CompletableFuture<Response> second = submit("b", LONG_S);
    run();
    assertEquals(List.of(), connection.offered);
    connection.open();
    run();
    assertEquals(List.of("1 a", "2 b"), connection.offered);
    connection.answer(1, "A");
    connection.then(client -> client.onNoAnswer(2, 0, 0, "too long"));
    run();
    assertEquals("A", text(result(first)));
    assertEquals(2, failure(ResponseUnavailableException.class, second).clientSequence());
    assertEquals(SessionInfo.ANONYMOUS, result(session.opened()));
  }

  @Test
  void shouldNeverSendAnOperationThatTimedOutOrWasCancelledInTheQueue() {
    start(null);
    CompletableFuture<Response> late = submit("late", SHORT_S);
    submit("cancelled", LONG_S).cancel(false);
    CompletableFuture<Response> tooLong = submit("x".repeat(FakeConnection.MAX_LENGTH + 1), LONG_S);
    var unused = submit("kept", LONG_S);
    pass(SHORT_S);
    assertNotApplied(Reason.TIMEOUT, late);
    connection.open();
    run();
    assertNotApplied(Reason.TOO_LONG, tooLong);
    assertEquals(List.of("1 kept"), connection.offered);
  }

  @Test
  void shouldReportAnOperationInFlightAsUnknownAndSettleItLater() {
    startAnonymous();
    CompletableFuture<Response> operation = submit("a", SHORT_S);
    run();
    pass(SHORT_S);
    OutcomeUnknownException unknown = failure(OutcomeUnknownException.class, operation);
    assertFalse(unknown.outcome().isDone());
    connection.answer(1, "A");
    run();
    assertEquals("A", text(result(unknown.outcome())));
    assertEquals(0, completer.pending());
  }

  @Test
  void shouldHoldOperationsBackWhileEarlierOnesGetNoResponse() {
    startAnonymous();
    connection.silenceNs = TimeUnit.SECONDS.toNanos(3);
    CompletableFuture<Response> first = submit("a", SHORT_S);
    run();
    CompletableFuture<Response> second = submit("b", SHORT_S);
    run();
    pass(SHORT_S);
    failure(OutcomeUnknownException.class, first);
    assertNotApplied(Reason.TIMEOUT, second);
  }

  @Test
  void shouldRepeatQueriesButNotOperationsAfterAnAnonymousSessionIsLost() {
    startAnonymous();
    CompletableFuture<Response> operation = submit("a", LONG_S);
    CompletableFuture<Response> query = add(new Request(Kind.QUERY, bytes("q"), in(LONG_S)));
    run();
    FakeConnection lost = reconnect();
    assertTrue(lost.isClosed);
    assertTrue(session.problem(nowNs).startsWith("SESSION_LOST"));
    OutcomeUnknownException unknown = failure(OutcomeUnknownException.class, operation);
    failure(OutcomeUnknownException.class, unknown.outcome());

    var unused = submit("b", LONG_S);
    connection.open();
    run();
    assertEquals(List.of("1 b"), connection.offered);
    assertEquals(List.of("q"), connection.queried);
    connection.then(client -> client.onQueryAnswer(1, 9, 0, new UnsafeBuffer(bytes("Q")), 0, 1));
    run();
    assertEquals("Q", text(result(query)));
    assertNull(session.problem(nowNs));
  }

  @Test
  void shouldFailQueriesAsNotApplied() {
    startAnonymous();
    CompletableFuture<Response> refused = add(new Request(Kind.QUERY, bytes("a"), in(LONG_S)));
    CompletableFuture<Response> late = add(new Request(Kind.QUERY, bytes("b"), in(SHORT_S)));
    run();
    connection.then(client -> client.onQueryRefused(1, "no such query"));
    pass(SHORT_S);
    assertNotApplied(Reason.REFUSED, refused);
    assertNotApplied(Reason.TIMEOUT, late);
  }

  @Test
  void shouldKeepReconnectingAndEnforceDeadlinesMeanwhile() {
    startAnonymous();
    connectFailure = new IllegalStateException("no media driver");
    reconnect();
    CompletableFuture<Response> operation = submit("a", 100);
    for (int i = 0; i < 100; i++) {
      pass(1);
    }
    assertNotApplied(Reason.TIMEOUT, operation);
    assertTrue(session.problem(nowNs).contains("no media driver"));
    connectFailure = null;
    pass(5);
    connection.open();
    run();
    assertEquals(State.OPEN, session.state());
  }

  @Test
  void shouldReportABlockedRecorderUntilItReturns() {
    startNamed();
    CompletableFuture<Response> operation = submitRecorded("a", SHORT_S);
    run();
    pass(5);
    assertNotApplied(Reason.TIMEOUT, operation);
    assertNull(session.problem(nowNs));
    pass(1);
    assertTrue(session.problem(nowNs).startsWith("RECORDER_BLOCKED"));
    finishRecorder();
    assertNull(session.problem(nowNs));
  }

  @Test
  void shouldReportAClusterThatNeverResponds() {
    start(null);
    pass(10); // a slow start is not the cluster's fault
    assertNull(session.problem(nowNs));
    connection.silenceNs = Silence.LONG_NS;
    assertEquals(SilenceNotices.NO_PRIMARY, session.problem(nowNs));
  }

  @Test
  void shouldReplaceAnIdleSessionThatMayHaveExpired() {
    startAnonymous();
    FakeConnection silent = connection;
    silent.silenceNs = TimeUnit.SECONDS.toNanos(SESSION_TIMEOUT_S) + 1;
    run();
    assertEquals(State.CONNECTING, session.state());
    assertTrue(silent.isClosed);
  }

  @Test
  void shouldSettleEveryOperationWhenANamedSessionResumes() {
    startNamed();
    CompletableFuture<Response> gone = submit("gone", LONG_S);
    CompletableFuture<Response> cached = submit("cached", LONG_S);
    CompletableFuture<Response> stale = submit("stale", SHORT_S);
    CompletableFuture<Response> fresh = submit("fresh", LONG_S);
    run();
    reconnect();
    assertEquals(10, connection.name.previous().generation());
    connection.open(20, 2, 2);
    connection.answer(2, "C");
    run();
    failure(ResponseUnavailableException.class, gone);
    assertEquals("C", text(result(cached)));
    assertNotApplied(Reason.TIMEOUT, failure(OutcomeUnknownException.class, stale).outcome());
    assertEquals(List.of("3 fresh"), connection.offered);
    connection.answer(3, "F");
    run();
    assertEquals("F", text(result(fresh)));
  }

  @Test
  void shouldRecordEachNumberBeforeSendingAndReuseThoseOfWithdrawnOperations() {
    startNamed();
    SQLException down = new SQLException("down");
    CompletableFuture<Response> failing =
        submit(
            "failing",
            LONG_S,
            (generation, number) -> {
              throw down;
            });
    CompletableFuture<Response> slow = submitRecorded("slow", SHORT_S);
    var unused = submitRecorded("kept", LONG_S);
    run();
    finishRecorder();
    assertSame(down, assertNotApplied(Reason.NOT_RECORDED, failing).getCause());
    pass(SHORT_S);
    assertNotApplied(Reason.TIMEOUT, slow);
    finishRecorder();
    assertEquals(List.of(), connection.offered);
    finishRecorder();
    assertEquals(List.of("10/1 slow", "10/1 kept"), recorded);
    assertEquals(List.of("1 kept"), connection.offered);
  }

  @Test
  void shouldNotAnswerALookupWithTheOperationThatReusesItsNumber() {
    startNamed();
    var unused = submitRecorded("expired", SHORT_S);
    CompletableFuture<Response> cancelled = submitRecorded("cancelled", LONG_S);
    unused = submitRecorded("kept", LONG_S);
    run();
    CompletableFuture<Response> ofExpired = lookUp(10, 1);
    pass(SHORT_S);
    finishRecorder();
    CompletableFuture<Response> ofCancelled = lookUp(10, 1);
    cancelled.cancel(false);
    finishRecorder();
    finishRecorder();
    connection.answer(1, "K");
    run();
    assertEquals(List.of("1 kept"), connection.offered);
    assertNotApplied(Reason.NOT_SENT, ofExpired);
    assertNotApplied(Reason.NOT_SENT, ofCancelled);
  }

  @Test
  void shouldResendARecordedOperationWithItsNumberEvenIfItIsLate() {
    startNamed();
    CompletableFuture<Response> late = submitRecorded("late", SHORT_S);
    var unused = submitRecorded("next", LONG_S);
    run();
    finishRecorder();
    finishRecorder();
    reconnect();
    CompletableFuture<Response> lookup = lookUp(10, 1);
    connection.open(20, 0, 1);
    run();
    assertEquals(List.of("1 late", "2 next"), connection.offered);
    connection.answer(1, "L");
    run();
    assertEquals("L", text(result(failure(OutcomeUnknownException.class, late).outcome())));
    assertEquals("L", text(result(lookup)));
    assertEquals(2, recorded.size());
  }

  @Test
  void shouldSettleTheOperationsOfAnEarlierProcess() {
    start(SessionName.of("gateway"));
    assertEquals(0, connection.name.answersAfter());
    CompletableFuture<Response> cached = lookUp(5, 8);
    connection.open(10, 8, 7);
    connection.answer(7, "seven");
    run();
    assertFalse(session.opened().isDone());
    connection.answer(8, "eight");
    var unused = submit("new", LONG_S);
    run();
    connection.answer(9, "nine");
    run();

    SessionInfo info = result(session.opened());
    assertEquals(8, info.lastClientSequence());
    assertEquals(
        List.of("seven", "eight"),
        info.cachedResponses().stream().map(FakeConnection::text).toList());
    assertEquals("eight", text(result(cached)));
    failure(ResponseUnavailableException.class, lookUp(5, 6));
    assertNotApplied(Reason.NOT_SENT, lookUp(5, 9)); // this process has reused the number
    assertEquals("nine", text(result(lookUp(10, 9))));
    assertNotApplied(Reason.NOT_SENT, lookUp(10, 10));
    failure(OutcomeUnknownException.class, lookUp(11, 10)); // a successor may have applied it
  }

  @Test
  void shouldCacheOneWindowOfResponses() {
    startNamed();
    for (int number = 1; number <= FakeConnection.WINDOW + 1; number++) {
      var unused = submit("a", LONG_S);
      connection.answer(number, "A" + number);
      run();
    }
    failure(ResponseUnavailableException.class, lookUp(10, 1));
    assertEquals("A2", text(result(lookUp(10, 2))));
  }

  @Test
  void shouldSettleByTheLastAppliedNumberWhenFenced() {
    startNamed();
    CompletableFuture<Response> applied = submit("a", LONG_S);
    CompletableFuture<Response> notApplied = submit("b", LONG_S);
    connection.then(client -> client.onFenced(1, "taken over"));
    run();
    failure(ResponseUnavailableException.class, applied);
    assertNotApplied(Reason.FENCED, notApplied);
    assertEquals(State.FENCED, session.state());
    assertEquals("taken over", session.problem(nowNs));
  }

  @Test
  void shouldLeaveOutcomesUnknownWhenTheResumeIsRefused() {
    startNamed();
    CompletableFuture<Response> sent = submit("a", LONG_S);
    run();
    reconnect();
    CompletableFuture<Response> queued = submit("b", LONG_S);
    CompletableFuture<Response> lookup = lookUp(10, 1);
    connection.then(client -> client.onFenced(NamedSession.UNKNOWN, "taken over"));
    run();
    failure(OutcomeUnknownException.class, sent);
    failure(OutcomeUnknownException.class, lookup);
    assertNotApplied(Reason.FENCED, queued);
  }

  @Test
  void shouldStopWhenTheClusterHasLostAcknowledgedOperations() {
    startNamed();
    var unused = submit("a", LONG_S);
    connection.answer(1, "A");
    run();
    reconnect();
    connection.open(20, 0, 1);
    run();
    assertEquals(State.FAILED, session.state());
    assertTrue(session.problem(nowNs).startsWith("HISTORY_LOST"));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 5, 0, 0, OPEN", // the same history
    "1, 9, 5, 20, OPEN",
    "1, 9, 5, 19, FAILED",
    "1, 9, 7, 30, FAILED", // two losses
    "2, 5, 0, 0, FAILED", // a new cluster
    "1, 0, 0, 0, OPEN" // a node of release 0.5.0
  })
  void shouldNotContinueBehindWhatAnEarlierSessionHasSeen(
      long clusterId, long lossEpoch, long previous, long lastKept, State state) {
    startAnonymous();
    connection.history = new SeenHistory(1, 5, 0, 0, 20);
    reconnect();
    connection.history = new SeenHistory(1, 5, 0, 0, 0);
    connection.open();
    run();
    reconnect();
    var _ = submit("a", LONG_S);

    connection.history = new SeenHistory(clusterId, lossEpoch, previous, lastKept, 0);
    connection.open();
    run();

    assertEquals(state, session.state());
    assertEquals(state == State.OPEN ? List.of("1 a") : List.of(), connection.offered);
  }

  @Test
  void shouldCancelAQueryThatNobodyWaitsFor() {
    startAnonymous();
    CompletableFuture<Response> late = add(new Request(Kind.QUERY, bytes("late"), in(SHORT_S)));
    CompletableFuture<Response> cancelled = add(new Request(Kind.QUERY, bytes("c"), in(LONG_S)));
    var unused = add(new Request(Kind.QUERY, bytes("kept"), in(LONG_S)));
    run();
    pass(SHORT_S);
    assertNotApplied(Reason.TIMEOUT, late);
    assertEquals(List.of(1L), connection.cancelled);

    cancelled.cancel(false);
    pass(1);
    assertEquals(List.of(1L, 2L), connection.cancelled);
  }

  private void start(SessionName name) {
    AsyncSession.Parts parts =
        new AsyncSession.Parts(
            completer,
            new OperationQueue(completer, recorders::add, () -> {}),
            new SessionHistory(completer, old -> lookUp(old.generation, old.clientSequence)),
            new RequestIdReader(FakeConnection::text, Throwable::printStackTrace),
            new Reconnector(Runnable::run),
            (next, listener) -> {
              if (connectFailure != null) {
                throw connectFailure;
              }
              connection = new FakeConnection(next, listener);
              return connection;
            });
    session = new AsyncSession(parts, name, TimeUnit.SECONDS.toNanos(SESSION_TIMEOUT_S), nowNs);
  }

  private void startAnonymous() {
    start(null);
    connection.open();
    run();
  }

  private void startNamed() {
    start(SessionName.of("gateway"));
    connection.open(10, 0, 1);
    run();
  }

  /** Loses the session, waits for the next attempt, and returns the lost connection. */
  private FakeConnection reconnect() {
    FakeConnection lost = connection;
    lost.lose();
    run();
    pass(SHORT_S);
    return lost;
  }

  private CompletableFuture<Response> submit(String text, long timeoutS) {
    return submit(text, timeoutS, null);
  }

  private CompletableFuture<Response> submitRecorded(String text, long timeoutS) {
    return submit(
        text,
        timeoutS,
        (generation, number) -> recorded.add(generation + "/" + number + " " + text));
  }

  private CompletableFuture<Response> submit(
      String text, long timeoutS, SequenceRecorder recorder) {
    Request request = new Request(Kind.OPERATION, bytes(text), in(timeoutS));
    request.recorder = recorder;
    return add(request);
  }

  private CompletableFuture<Response> lookUp(long generation, long clientSequence) {
    Request request = new Request(Kind.LOOKUP, new byte[0], in(LONG_S));
    request.generation = generation;
    request.clientSequence = clientSequence;
    CompletableFuture<Response> future = add(request);
    run();
    return future;
  }

  private CompletableFuture<Response> add(Request request) {
    assertNull(completer.admit());
    session.add(request);
    return request.future;
  }

  private long in(long seconds) {
    return nowNs + TimeUnit.SECONDS.toNanos(seconds);
  }

  private void finishRecorder() {
    assertEquals(1, recorders.size());
    recorders.remove().run();
    run();
  }

  private void pass(long seconds) {
    nowNs = in(seconds);
    run();
  }

  private void run() {
    for (int i = 0; i < 3 && !session.isStopped(); i++) {
      session.doWork(nowNs);
      session.expire(nowNs);
    }
    completer.flush();
  }
}
