package io.hotpair.engine.client;

import io.hotpair.engine.client.ClientStatus.State;
import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.internal.client.Connection;
import io.hotpair.engine.internal.client.Reconnector;
import io.hotpair.engine.internal.client.SilenceNotices;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.Silence;
import io.hotpair.engine.kernel.model.Generations;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * The state machine behind an {@link AsyncClient}. It sends requests over the current connection,
 * replaces a lost connection, and turns each connection's events into request outcomes. It runs no
 * application code, and has no thread, clock or socket of its own.
 */
final class AsyncSession {
  static final String CLOSED = "The client was closed.";

  /** Opens a connection. The name is null for an anonymous session. */
  interface Connector {
    Connection connect(SessionName name, AnswerListener listener);
  }

  /**
   * Describes how a connection ended. The next state is CONNECTING if the client will reconnect.
   */
  private record Ending(State next, long lastApplied, String problem) {}

  private final Completer completer;
  private final OperationQueue operations;
  private final QueryQueue queries;
  private final SessionHistory history;
  private final RequestIds ids;
  private final Reconnector reconnector;
  private final Connector connector;
  private final AnswerListener listener = new Listener();
  private final Supplier<Supplier<Connection>> nextAttempt = this::nextAttempt;
  private final CompletableFuture<SessionInfo> opened = new CompletableFuture<>();

  /** Apart from {@link #opened}, whose continuations may wait for a request with an id. */
  private final CompletableFuture<SessionInfo> idsDue = new CompletableFuture<>();

  private final SessionName name;
  private final long maxIdleSilenceNs;
  private final Deadlines deadlines;
  private State state = State.CONNECTING;
  private boolean isOpenedReported;

  /** Null between two connections. */
  private Connection connection;

  /**
   * How the current connection ended, or null if it has not ended. The end is handled only after
   * the current poll, because that poll may still deliver responses.
   */
  private Ending ending;

  /** Why the last connection ended. Null while the session is open. */
  private String lastProblem;

  /** What the earlier connections have seen. */
  private SeenHistory seen = SeenHistory.NONE;

  private long primaryHeardNs;

  /** The session's collaborators. */
  record Parts(
      Completer completer,
      OperationQueue operations,
      SessionHistory history,
      RequestIdReader idReader,
      Reconnector reconnector,
      Connector connector) {}

  /**
   * Creates the session and opens its first connection. This happens on the calling thread, so that
   * invalid settings cause an exception in the caller.
   */
  AsyncSession(Parts parts, SessionName name, long sessionTimeoutNs, long nowNs) {
    completer = parts.completer;
    operations = parts.operations;
    history = parts.history;
    reconnector = parts.reconnector;
    connector = parts.connector;
    queries = new QueryQueue(completer);
    ids =
        new RequestIds(
            completer, operations, history, idsDue.thenApply(parts.idReader::inheritedIds));
    this.name = name;
    maxIdleSilenceNs = Math.max(sessionTimeoutNs, Silence.LONG_NS); // probes are a second apart
    deadlines = new Deadlines(nowNs);
    primaryHeardNs = nowNs;
    connection = nextAttempt().get();
  }

  private Supplier<Connection> nextAttempt() {
    SessionName next;
    if (name == null) {
      next = null;
    } else {
      SessionName own = history.latest() == null ? name : history.latest().resume();
      next = own.withAnswersAfter(history.settled());
    }
    return () -> connector.connect(next, listener);
  }

  /**
   * Queues a request. If the session has already stopped, the request fails in the next call of
   * {@link #stop}.
   */
  void add(Request request) {
    deadlines.add(request);
    switch (request.kind) {
      case OPERATION -> operations.add(request);
      case IDENTIFIED_OPERATION -> ids.add(request);
      case QUERY -> queries.add(request);
      case LOOKUP -> history.add(request);
    }
  }

  /** Sends, receives and reconnects. Returns 0 if the caller may idle. */
  int doWork(long nowNs) {
    if (history.hasLookups()) {
      history.resolve(operations::isAssigned);
    }
    if (connection == null) {
      reconnect(nowNs);
      return 0;
    }
    int work = 0;
    if (state == State.OPEN) {
      ids.resolve(connection.config().window());
      work += operations.send(connection, nowNs) + queries.send(connection, nowNs);
    }
    work += connection.poll();
    if (ending == null && connection.isOpen()) {
      work += onOpenConnection(nowNs);
    }
    if (ending != null) {
      end(nowNs);
    }
    return work;
  }

  private void reconnect(long nowNs) {
    try {
      connection = reconnector.poll(nextAttempt, nowNs);
    } catch (CompletionException e) {
      lastProblem =
          NoticeCode.CONNECT_FAILED.message(
              "Requests wait, and the client retries. Cause: " + e.getCause());
    }
  }

  private int onOpenConnection(long nowNs) {
    String loss = state == State.OPEN ? null : connection.history().lossOf(seen);
    if (loss != null) {
      endWith(
          State.FAILED,
          OperationQueue.UNKNOWN,
          NoticeCode.HISTORY_LOST.message(
              "The client has stopped, because "
                  + loss
                  + ". Reconcile its operations, then start a new client."));
      return 1;
    }
    primaryHeardNs = nowNs - connection.silenceNs();
    // The polling client notices a lost session only while it has requests in flight.
    if (connection.silenceNs() > maxIdleSilenceNs && !operations.hasInFlight()) {
      listener.onSessionLost("no primary has responded within the session timeout");
    }
    if (!isOpenedReported && (name == null || history.inherited() != null)) {
      isOpenedReported = true;
      SessionInfo info = name == null ? SessionInfo.ANONYMOUS : history.inherited();
      if (name != null) {
        inheritForgottenIds(info);
      }
      completer.complete(idsDue, info, null);
      completer.complete(opened, info, null);
    }
    if (state == State.OPEN) {
      return 0;
    }
    state = State.OPEN;
    lastProblem = null;
    reconnector.onOpen();
    return 1;
  }

  /** Records the latest time at which an earlier process may have applied a forgotten id. */
  private void inheritForgottenIds(SessionInfo info) {
    long forgotten = history.lastForgotten();
    if (forgotten > 0) {
      long startNs = connection.windowStartNs();
      boolean isBeforeWindow =
          forgotten <= info.lastClientSequence() - connection.config().window();
      ids.onInherited(
          Instant.ofEpochSecond(
              0,
              isBeforeWindow && startNs != 0
                  ? startNs
                  : Generations.latestTimeNs(info.generation())));
    }
  }

  private void end(long nowNs) {
    Ending ended = ending;
    ending = null;
    if (ended.next != State.CONNECTING) {
      stop(ended.next, ended.lastApplied, ended.problem);
      return;
    }
    if (state == State.OPEN) {
      seen = connection.history().upTo(seen.lastSeen());
    }
    state = State.CONNECTING;
    lastProblem = ended.problem;
    queries.onSessionLost();
    if (name == null) {
      operations.onAnonymousSessionLost(
          "Its anonymous session was lost. Query the service, or use a session name.");
    }
    reconnector.onLost(connection, nowNs);
    connection = null;
  }

  /** Fails the requests that have timed out. */
  void expire(long nowNs) {
    if (deadlines.beginScan(nowNs)) {
      operations.expire(deadlines);
      queries.expire(deadlines, connection);
      ids.expire(deadlines);
      history.expire(deadlines);
    }
  }

  /**
   * Stops the session, and completes the futures of all pending requests. A session that has
   * already stopped keeps its earlier final state.
   */
  void stop(State finalState, String problem) {
    if (isStopped()) {
      stop(state, OperationQueue.UNKNOWN, lastProblem);
    } else {
      stop(finalState, OperationQueue.UNKNOWN, problem);
    }
  }

  private void stop(State finalState, long lastApplied, String problem) {
    state = finalState;
    lastProblem = problem;
    Reason reason = stopReason(finalState);
    operations.failAll(lastApplied, reason, problem);
    queries.failAll(reason, problem);
    history.failAll(problem);
    ids.failAll(reason, problem);
    if (!isOpenedReported) {
      isOpenedReported = true;
      completer.complete(opened, null, new NotAppliedException(reason, problem));
    }
  }

  static Reason stopReason(State finalState) {
    return finalState == State.FENCED ? Reason.FENCED : Reason.CLOSED;
  }

  /** Releases the network. */
  void close() {
    if (connection != null) {
      connection.close();
    }
    reconnector.close();
  }

  boolean isStopped() {
    return state != State.CONNECTING && state != State.OPEN;
  }

  boolean hasRequests() {
    return !operations.isEmpty() || !queries.isEmpty() || !ids.isEmpty() || history.hasLookups();
  }

  State state() {
    return state;
  }

  /** Returns the current connection, or null between two connections. */
  Connection connection() {
    return connection;
  }

  /**
   * Returns a future that completes when the first session is open. Any thread may call this
   * method.
   */
  CompletableFuture<SessionInfo> opened() {
    return opened.copy();
  }

  long silenceNs(long nowNs) {
    return nowNs - primaryHeardNs;
  }

  /** Returns the problem that keeps requests from completing, or null. */
  String problem(long nowNs) {
    String reported = connection == null || isStopped() ? null : connection.problem();
    if (reported != null) {
      return reported;
    }
    if (lastProblem != null) {
      return lastProblem;
    }
    // The connection's silence excludes the start of its media driver, which can be slow.
    boolean isSilent = connection != null && connection.silenceNs() >= Silence.LONG_NS;
    return isSilent ? SilenceNotices.NO_PRIMARY : operations.problem(nowNs);
  }

  private void endWith(State next, long lastApplied, String problem) {
    if (ending == null) {
      ending = new Ending(next, lastApplied, problem);
    }
  }

  private final class Listener implements AnswerListener {
    @Override
    public void onAnswer(
        long clientSequence, long sequence, int node, DirectBuffer buffer, int offset, int length) {
      Response response = new Response(clientSequence, sequence, buffer, offset, length);
      operations.onResponse(response);
      if (name != null) {
        history.onResponse(response, connection.config().window());
      }
    }

    @Override
    public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
      operations.onResponseGone(clientSequence, reason);
      if (name != null) {
        history.onSettled(clientSequence);
      }
    }

    @Override
    public void onSkipped(long clientSequence, long sequence, int nodeId) {
      operations.onSkipped(clientSequence);
      if (name != null) {
        history.onSkipped(clientSequence);
      }
    }

    @Override
    public void onQueryAnswer(
        long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
      queries.onResponse(query, new Response(0, sequence, buffer, offset, length));
    }

    @Override
    public void onQueryAnswerAt(
        QueryPosition position,
        long query,
        long sequence,
        int nodeId,
        DirectBuffer buffer,
        int offset,
        int length) {
      queries.onResponse(query, new Response(0, sequence, position, buffer, offset, length));
    }

    @Override
    public void onQueryRefused(long query, String reason) {
      queries.onRefused(query, reason);
    }

    @Override
    public void onNameOpened(NamedSession session) {
      if (session.lastApplied() < history.settled()) {
        endWith(
            State.FAILED,
            OperationQueue.UNKNOWN,
            NoticeCode.HISTORY_LOST
                .message(
                    "The cluster has LOST this session's acknowledged operations %s to %s, for"
                        + " example in a forced promotion. The client has stopped. Reconcile those"
                        + " operations, then start a new client.")
                .formatted(session.lastApplied() + 1, history.settled()));
        return;
      }
      history.onNameOpened(session, connection.firstGeneration());
      operations.onNameOpened(
          session.generation(), session.lastApplied(), session.firstRedelivered());
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      long known = lastApplied == NamedSession.UNKNOWN ? OperationQueue.UNKNOWN : lastApplied;
      endWith(State.FENCED, known, reason);
    }

    @Override
    public void onNameRefused(String reason) {
      endWith(State.FAILED, OperationQueue.UNKNOWN, reason);
    }

    @Override
    public void onSessionLost(String reason) {
      endWith(
          State.CONNECTING,
          OperationQueue.UNKNOWN,
          NoticeCode.SESSION_LOST.message(
              "The client has no session and is opening a new one. Requests wait. Cause: "
                  + reason));
    }
  }
}
