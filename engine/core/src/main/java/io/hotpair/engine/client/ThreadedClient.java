package io.hotpair.engine.client;

import io.hotpair.engine.client.ClientStatus.State;
import io.hotpair.engine.client.NotAppliedException.Reason;
import io.hotpair.engine.client.Request.Kind;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.client.Completer;
import io.hotpair.engine.internal.client.Connection;
import io.hotpair.engine.internal.client.DaemonThreads;
import io.hotpair.engine.internal.client.ErrorReports;
import io.hotpair.engine.internal.client.Reconnector;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.TimelineFilter;
import io.hotpair.engine.session.SessionName;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/** Runs an {@link AsyncSession} on a thread, and passes it the requests of all other threads. */
final class ThreadedClient implements AsyncClient {
  private static final long CLOSE_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

  /** The cap on timeouts, which keeps the difference between two deadlines from overflowing. */
  private static final Duration FOREVER = Duration.ofDays(36_500);

  /** Requests taken in one duty cycle, so that busy callers cannot starve the network. */
  private static final int INBOX_LIMIT = 1024;

  private static final byte[] NO_PAYLOAD = {};

  private final Queue<Request> inbox = new ConcurrentLinkedQueue<>();
  private final CloseOnce closer = new CloseOnce(this::awaitEnd);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final ExecutorService recorders =
      Executors.newSingleThreadExecutor(
          task -> DaemonThreads.create("hotpair-client-recorder", task));
  private final Thread thread = DaemonThreads.create("hotpair-client", this::run);
  private final boolean isNamed;
  private final boolean hasRequestIds;
  private final RequestIdReader idReader;
  private final Completer completer;
  private final ErrorHandler errors;
  private final AsyncSession session;
  private final AsyncSubscriptions subscriptions;

  /** Null unless the client uses a shared driver. */
  private final ClientDriver lease;

  private volatile Published published = new Published(State.CONNECTING, 0, null);
  private volatile boolean isClosing;

  /** The connection in which the thread idles, or null if the thread parks. */
  private volatile Connection idling;

  /** The session's state, for other threads. */
  private record Published(State state, long silenceNs, String problem) {
    boolean isStopped() {
      return state != State.CONNECTING && state != State.OPEN;
    }
  }

  private ThreadedClient(
      AsyncClientContext context,
      Function<ErrorHandler, AsyncSession.Connector> network,
      ClientDriver lease) {
    this.lease = lease;
    subscriptions = new AsyncSubscriptions(context, lease);
    SessionName name = context.sessionName == null ? null : SessionName.of(context.sessionName);
    isNamed = name != null;
    hasRequestIds = context.requestIdOf != null;
    if (hasRequestIds) {
      requireName("requestIds");
    }
    completer = new Completer(context.maxPending);
    errors = new ErrorReports(context.errorHandler, completer);
    idReader = new RequestIdReader(hasRequestIds ? context.requestIdOf : response -> null, errors);
    AsyncSession.Parts parts =
        new AsyncSession.Parts(
            completer,
            new OperationQueue(completer, recorders, this::wake),
            new SessionHistory(
                completer, old -> outcome(old.generation, old.clientSequence, FOREVER)),
            idReader,
            new Reconnector(task -> DaemonThreads.start("hotpair-client-connect", task)),
            network.apply(errors));
    long timeoutMs = context.settings.getLong(Setting.SESSION_TIMEOUT_MS);
    session =
        new AsyncSession(parts, name, TimeUnit.MILLISECONDS.toNanos(timeoutMs), System.nanoTime());
  }

  static ThreadedClient start(AsyncClientContext context) {
    ClientDriver lease = ClientDriver.lease(context.driver);
    try {
      return start(
          context, errors -> connector(context.settings, lease, errors, context.timelines), lease);
    } catch (RuntimeException | Error e) {
      CloseHelper.close(lease);
      throw e;
    }
  }

  static ThreadedClient start(
      AsyncClientContext context,
      Function<ErrorHandler, AsyncSession.Connector> network,
      ClientDriver lease) {
    ThreadedClient client = new ThreadedClient(context, network, lease);
    try {
      client.thread.start();
    } catch (OutOfMemoryError e) {
      client.session.close();
      throw e;
    }
    return client;
  }

  private static AsyncSession.Connector connector(
      Settings settings,
      ClientDriver driver,
      ErrorHandler errors,
      TimelineFilter.Newest timelines) {
    return (name, listener) -> {
      ClientContext polling =
          new ClientContext()
              .settings(settings)
              .driver(driver)
              .errorHandler(errors)
              .listener(listener);
      polling.timelines = timelines;
      return new NetworkConnection(name == null ? polling : polling.sessionName(name));
    };
  }

  @Override
  public CompletableFuture<Response> submit(byte[] operation, Duration timeout) {
    return enqueue(new Request(Kind.OPERATION, operation.clone(), deadlineNs(timeout)));
  }

  @Override
  public CompletableFuture<Response> submit(
      byte[] operation, Duration timeout, SequenceRecorder recorder) {
    requireName("A SequenceRecorder");
    Request request = new Request(Kind.OPERATION, operation.clone(), deadlineNs(timeout));
    request.recorder = Objects.requireNonNull(recorder, "recorder");
    return enqueue(request);
  }

  @Override
  public CompletableFuture<Response> submitOnce(
      String requestId, Instant firstAttempt, byte[] operation, Duration timeout) {
    if (!hasRequestIds) {
      throw new IllegalStateException(
          "submitOnce() must find request ids in responses. Set AsyncClientContext.requestIds.");
    }
    if (requestId.isEmpty() || requestId.length() > RequestIds.MAX_LENGTH) {
      throw new IllegalArgumentException(
          "A request id must have 1 to %s characters, but has %s."
              .formatted(RequestIds.MAX_LENGTH, requestId.length()));
    }
    if (firstAttempt.isAfter(RequestIds.latestAttempt())) {
      throw new IllegalArgumentException(
          "The first attempt of request '%s' is in the future: %s. Check the clocks."
              .formatted(requestId, firstAttempt));
    }
    Request request =
        new Request(Kind.IDENTIFIED_OPERATION, operation.clone(), deadlineNs(timeout));
    request.id = requestId;
    request.firstAttempt = firstAttempt;
    var unused = request.future.thenAccept(response -> idReader.verify(requestId, response));
    return enqueue(request);
  }

  @Override
  public CompletableFuture<Response> outcome(
      long generation, long clientSequence, Duration timeout) {
    requireName("outcome()");
    if (generation < 1 || clientSequence < 1) {
      throw new IllegalArgumentException(
          "Generation %s and client sequence %s must both be positive."
              .formatted(generation, clientSequence));
    }
    Request request = new Request(Kind.LOOKUP, NO_PAYLOAD, deadlineNs(timeout));
    request.generation = generation;
    request.clientSequence = clientSequence;
    return enqueue(request);
  }

  @Override
  public CompletableFuture<Response> query(byte[] query, Duration timeout) {
    return ask(QueryMode.ORDINARY, query, timeout);
  }

  @Override
  public CompletableFuture<Response> queryLinearizable(byte[] query, Duration timeout) {
    return ask(QueryMode.LINEARIZABLE, query, timeout);
  }

  @Override
  public CompletableFuture<Response> queryWithPosition(
      String stream, byte[] query, Duration timeout) {
    return ask(QueryMode.withPosition(stream), query, timeout);
  }

  @Override
  public CompletableFuture<Response> queryWithPosition(long owner, byte[] query, Duration timeout) {
    return ask(QueryMode.withPosition(owner), query, timeout);
  }

  private CompletableFuture<Response> ask(QueryMode mode, byte[] query, Duration timeout) {
    Request request = new Request(Kind.QUERY, query.clone(), deadlineNs(timeout));
    request.mode = mode;
    return enqueue(request);
  }

  @Override
  public AsyncSubscription subscribe(FollowerContext context) {
    return subscriptions.add(context);
  }

  private void requireName(String feature) {
    if (!isNamed) {
      throw new IllegalStateException(
          feature + " needs a named session. Set AsyncClientContext.sessionName.");
    }
  }

  private static long deadlineNs(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("The timeout must be positive, but is " + timeout);
    }
    return System.nanoTime() + (timeout.compareTo(FOREVER) < 0 ? timeout : FOREVER).toNanos();
  }

  private CompletableFuture<Response> enqueue(Request request) {
    if (isClosing || published.isStopped()) {
      return refuseAsStopped(request);
    }
    String noRoom = completer.admit();
    if (noRoom != null) {
      return refuse(request, Reason.QUEUE_FULL, noRoom);
    }
    inbox.add(request);
    // The thread publishes its final state before it empties the inbox for the last time, so
    // either the thread finds the request, or this check takes it back.
    if (published.isStopped() && inbox.remove(request)) {
      completer.release();
      return refuseAsStopped(request);
    }
    wake();
    return request.future;
  }

  private CompletableFuture<Response> refuseAsStopped(Request request) {
    Published now = published;
    String detail = now.isStopped() ? now.problem : AsyncSession.CLOSED;
    return refuse(request, AsyncSession.stopReason(now.state), detail);
  }

  /**
   * Fails a request. A refused lookup reports "unknown", because the refusal reveals nothing about
   * the operation.
   */
  private CompletableFuture<Response> refuse(Request request, Reason reason, String detail) {
    long generation = request.generation;
    long number = request.clientSequence;
    return CompletableFuture.failedFuture(
        request.kind == Kind.LOOKUP
            ? new OutcomeUnknownException(
                number, detail, () -> outcome(generation, number, FOREVER))
            : request.reported(new NotAppliedException(reason, detail)));
  }

  private void wake() {
    Connection connection = idling;
    if (connection == null) {
      LockSupport.unpark(thread);
    } else {
      connection.wake(thread);
    }
  }

  @Override
  public CompletableFuture<SessionInfo> opened() {
    return session.opened();
  }

  @Override
  public ClientStatus status() {
    Published now = published;
    String problem = now.state == State.CLOSED ? null : now.problem;
    return new ClientStatus(
        now.state, completer.pending(), Duration.ofNanos(now.silenceNs), problem);
  }

  private void run() {
    try {
      serve();
      session.stop(State.CLOSED, AsyncSession.CLOSED);
    } catch (Throwable e) {
      errors.onError(e);
      session.stop(
          State.FAILED,
          NoticeCode.CLIENT_FAILED.message("The client has stopped. Start a new one. Cause: " + e));
    } finally {
      shutDown();
    }
  }

  private void serve() {
    long nextTickNs = System.nanoTime();
    long graceEndNs = nextTickNs + CLOSE_GRACE_NS;
    while (!session.isStopped()) {
      boolean isToClose = isClosing;
      int work = takeInbox(INBOX_LIMIT);
      long nowNs = System.nanoTime();
      if (!isToClose) {
        graceEndNs = nowNs + CLOSE_GRACE_NS;
      } else if (!session.hasRequests() || nowNs - graceEndNs >= 0) {
        return;
      }
      work += session.doWork(nowNs);
      if (nowNs - nextTickNs >= 0 || session.state() != published.state) {
        nextTickNs = nowNs + Completer.RELIEF_INTERVAL_NS;
        session.expire(nowNs);
        publish(nowNs);
        completer.relieve();
      }
      completer.flush();
      idle(work);
    }
  }

  private int takeInbox(int limit) {
    int count = 0;
    for (Request request; count < limit && (request = inbox.poll()) != null; count++) {
      session.add(request);
    }
    return count;
  }

  private void publish(long nowNs) {
    String problem = session.problem(nowNs);
    if (problem == null) {
      problem = completer.problem();
    }
    if (problem != null && !problem.equals(published.problem) && session.state() != State.CLOSED) {
      errors.onError(new IllegalStateException(problem));
    }
    published = new Published(session.state(), session.silenceNs(nowNs), problem);
  }

  private void idle(int work) {
    Connection connection = session.connection();
    if (idling != connection) {
      idling = connection;
    }
    if (connection == null) {
      LockSupport.parkNanos(Completer.RELIEF_INTERVAL_NS);
    } else {
      connection.idle(work);
    }
    Thread.interrupted(); // an interrupt would close the driver's sockets and defeat every wait
  }

  private void shutDown() {
    try {
      publish(System.nanoTime());
      subscriptions.onClientStopped(published.state, published.problem);
      takeInbox(Integer.MAX_VALUE);
      session.stop(State.CLOSED, AsyncSession.CLOSED);
      completer.shutDown();
    } finally {
      recorders.shutdown();
      try (lease) {
        session.close();
      } finally {
        ended.complete(null);
      }
    }
  }

  @Override
  public void close() {
    isClosing = true;
    wake();
    closer.closeWithin(ClientDriver.CLOSE_TIMEOUT_NS);
  }

  private void awaitEnd() {
    ended.join();
    subscriptions.close();
  }
}
