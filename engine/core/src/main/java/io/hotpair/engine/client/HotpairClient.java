package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.ClientWire;
import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.internal.client.PollPace;
import io.hotpair.engine.internal.client.SilenceNotices;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.Reply;
import io.hotpair.engine.kernel.client.SeenHistory;
import io.hotpair.engine.kernel.client.SessionConfig;
import io.hotpair.engine.kernel.client.SessionOptions;
import io.hotpair.engine.kernel.client.Silence;
import io.hotpair.engine.kernel.state.OperationChecksums;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A polling client with one session. The client numbers its operations 1, 2, 3 and so on. Each
 * operation is applied once, in this order, and answered once, even across a failover.
 *
 * <p>The client sends every operation to all nodes, and uses the first answer. If no answer arrives
 * for a while, it resends the unanswered operations.
 *
 * <p>The client has no thread of its own. Call all methods from one thread, and call {@link #poll}
 * continuously. Only {@link #close} may be called from any thread.
 */
public final class HotpairClient implements AutoCloseable {
  /**
   * Returned by {@link #offer} when the send buffer or the session window is full. Poll, and then
   * try again.
   */
  public static final long BACK_PRESSURED = ClientSession.BACK_PRESSURED;

  /** Returned by {@link #offer} when the session is not open yet. Poll, and then try again. */
  public static final long NOT_OPEN = ClientSession.NOT_OPEN;

  /** Returned by {@link #offer} when the session has ended. */
  public static final long CLOSED = ClientSession.CLOSED;

  /** Returned by {@link #checksumOf(long)} when the checksum is not known. */
  public static final long NO_CHECKSUM = OperationChecksums.NONE;

  /**
   * The maximum number of answers to read in one poll, from all nodes together. The limit must be
   * high enough for the answers that arrive while this thread is descheduled. A client with many
   * unanswered operations polls at most once per {@link PollPace} interval.
   */
  private static final int POLL_LIMIT = 1024;

  private static final String WHAT_TO_CHECK =
      "check that the watchdog and the nodes are running, and that they use the same cluster,"
          + " channel, group, ports and interface as this client";

  /** How long a closing client waits for room in a full stream that no other client uses. */
  private static final long LAST_MESSAGES_NS = TimeUnit.SECONDS.toNanos(1);

  private static final String BACKLOG = "the primary is working off a backlog. Allow more time";

  private final UseGuard guard = new UseGuard();
  private final CloseOnce closer = new CloseOnce(this::release);
  private final Deliveries deliveries = new Deliveries(guard::isShut);
  private final SessionOptions options;
  private final IdleStrategy idle;
  private final Runnable wakeUp;
  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final PollPace pace = new PollPace(clock);
  private final ClientDriver usedDriver;
  private final ClientWire wire;
  private final ClientSession session;

  private HotpairClient(ClientContext context) {
    options = context.sessionOptions();
    wakeUp = context.wakeUp;
    Host host = Host.ofClient(context.settings);
    idle = host.threads().idle().newStrategy();
    usedDriver =
        ClientDriver.of(this, context.driver, host, context.errorHandler, context.timelines);
    try {
      long claimedNs = context.nextStartedNs(); // sessions may open in another order
      ClientWire port =
          usedDriver.connect(context.settings, host, true, this::onReply, context.wakeUp);
      wire = port;
      session =
          new ClientSession(
              options,
              port,
              clock,
              driver()::newClientId,
              new RedeliveredAnswers(context.listener, deliveries),
              id -> context.subscribe(id, claimedNs, port, deliveries));
    } catch (RuntimeException e) {
      usedDriver.remove(this);
      throw e;
    }
  }

  private void onReply(Reply reply) {
    session.onReply(reply);
  }

  /**
   * Validates the context and starts opening a session, without waiting for the cluster. Call
   * {@link #awaitOpen}, or poll until {@link #isOpen} returns true.
   *
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static HotpairClient connect(ClientContext context) {
    context.conclude();
    return Interrupts.deferredDuring(() -> new HotpairClient(context));
  }

  /**
   * Polls until the session is open.
   *
   * @param timeoutMs the maximum wait in milliseconds.
   * @throws IllegalStateException if the session does not open in time, or ends before it opens.
   *     The message gives the cause or says what to check.
   */
  public void awaitOpen(long timeoutMs) {
    long deadlineNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    while (!isOpen()) {
      idle.idle(usedDriver.poll() + poll());
      if (clock.nanoTime() - deadlineNs > 0) {
        String advice = session.hasMetBacklog() ? BACKLOG : WHAT_TO_CHECK;
        String why = standstill() == null ? advice : standstill();
        throw new IllegalStateException(
            "no primary opened a session within " + timeoutMs + " ms: " + why);
      }
      if (guard.isShut()) {
        throw new IllegalStateException("the session was not opened: this client was closed");
      }
      if (session.isOver()) {
        throw new IllegalStateException("the session was not opened: " + session.lostBecause());
      }
    }
  }

  /**
   * Tries to send an operation, without blocking. The operation may wait in a batch until {@link
   * #poll} sends it.
   *
   * @param buffer the buffer that contains the operation. The bytes are copied.
   * @param offset the index at which the operation starts.
   * @param length the length of the operation in bytes.
   * @return the operation's client sequence, which is positive. If the operation was not sent, the
   *     result is {@link #BACK_PRESSURED}, {@link #NOT_OPEN} or {@link #CLOSED}.
   * @throws IllegalArgumentException if the length exceeds the cluster's {@code
   *     hotpair.operation.max.length}.
   */
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (!guard.enter()) {
      return CLOSED;
    }
    try {
      long result = session.offer(buffer, offset, length);
      // An invoked driver sends nothing before the next poll anyway (T1).
      if (!driver().isInvoked() && !PollPace.isBacklog(session.requests().operationsInFlight())) {
        wire.flush();
      }
      return result;
    } finally {
      guard.exit();
    }
  }

  /**
   * Tries to send a read-only query, which one node answers with {@link
   * io.hotpair.engine.service.ReplicatedService#onQuery}.
   *
   * <p>The answer reflects every operation whose answer this client has received. It is never based
   * on an older state than the answer to this client's previous query. It may miss operations that
   * were already acknowledged to other clients. To include those, use {@link #queryLinearizable}.
   *
   * @param buffer the buffer that contains the query. The bytes are copied.
   * @param offset the index at which the query starts.
   * @param length the length of the query in bytes, at most {@code hotpair.operation.max.length}
   *     minus 9.
   * @return a positive number that identifies the query in {@link AnswerListener#onQueryAnswer}. If
   *     the query was not accepted, the result is {@link #BACK_PRESSURED}, {@link #NOT_OPEN} or
   *     {@link #CLOSED}.
   * @throws IllegalArgumentException if the query is too long.
   */
  public long query(DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, QueryMode.ORDINARY);
  }

  /**
   * Tries to send a query whose answer reflects every operation that has been acknowledged to any
   * client. The query is sequenced and journaled like an operation, and costs as much as an
   * operation. The parameters and the result are the same as for {@link #query}.
   *
   * @throws IllegalArgumentException if the query is too long.
   */
  public long queryLinearizable(DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, QueryMode.LINEARIZABLE);
  }

  /**
   * Like {@link #query}, but {@link AnswerListener#onQueryAnswerAt} also receives the answering
   * state's position in a public stream. A subscriber that starts from the answer continues after
   * that position. The position takes 16 bytes of the answer's maximum length. Unlike other
   * queries, this one allocates.
   *
   * @param stream the stream's name. The query is refused if the service has no such stream.
   * @throws IllegalArgumentException if the query or the name is too long, or the name is empty.
   */
  public long queryWithPosition(String stream, DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, QueryMode.withPosition(stream));
  }

  /**
   * Like {@link #queryWithPosition(String, DirectBuffer, int, int)}, for an owner's outputs.
   *
   * @param owner the owner's id. The query is refused if the client's key may not claim it.
   * @throws IllegalArgumentException if the query is too long, or the owner is negative.
   */
  public long queryWithPosition(long owner, DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, QueryMode.withPosition(owner));
  }

  /**
   * Like {@link #queryWithPosition(String, DirectBuffer, int, int)}, but {@link
   * AnswerListener#onQueryAnswerIn} also receives the answering state's loss epoch. That takes 8
   * more bytes of the answer's maximum length.
   */
  public long queryWithLossEpoch(String stream, DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, QueryMode.withLossEpoch(stream));
  }

  long query(DirectBuffer buffer, int offset, int length, QueryMode mode) {
    if (!guard.enter()) {
      return CLOSED;
    }
    try {
      return session.query(buffer, offset, length, mode);
    } finally {
      guard.exit();
    }
  }

  /**
   * Gives up a query. The client stops resending it, and does not deliver its answer. A node that
   * already has the query may still run it. Cancel a query that takes too long, because the client
   * otherwise sends it to each node that restarts.
   *
   * @param query the number that the query got when it was sent.
   * @return false if the query is unknown, or its response has already arrived.
   */
  public boolean cancelQuery(long query) {
    return session.requests().cancelQuery(query);
  }

  /** Returns the number of unanswered queries. */
  public int openQueries() {
    return session.requests().queriesInFlight() + deliveries.count(Deliveries.Kind.QUERY_ANSWER);
  }

  /**
   * Delivers received answers to the listener, resends overdue requests, and keeps the session
   * alive. While 256 or more operations are unanswered, this work is done at most every 100
   * microseconds, so that operations share datagrams.
   *
   * <p>If a listener throws an exception, this method throws the same exception. The client stays
   * usable, and the next poll repeats the listener call. The session stays open as long as polling
   * continues.
   *
   * @return the amount of work done. The result is 0 if the caller may idle, and after {@link
   *     #close}.
   */
  public int poll() {
    boolean isDue = pace.isDue(session.requests().operationsInFlight());
    if (!isDue) {
      wakeUp.run(); // messages may be waiting
    }
    if ((!isDue && driver().isInvoked()) || !guard.enter()) {
      return 0;
    }
    try {
      flush();
      if (!isDue) {
        return 0;
      }
      int work = deliveries.redeliver(POLL_LIMIT) + (usedDriver.isPolled() ? 0 : invokeDriver());
      if (deliveries.isClear()) {
        work += wire.poll(POLL_LIMIT);
      } else {
        session.onListenerBlocked();
      }
      session.onTime();
      flush();
      if (session.isRefused()) {
        wire.close(); // the nodes need the room of these streams to refuse the next client
      }
      deliveries.throwFailure();
      return work;
    } finally {
      guard.exit();
    }
  }

  /**
   * Returns how long this client may go without a poll while it is open, has no unanswered requests
   * and {@linkplain ClientContext#wakeUp receives nothing}.
   *
   * @return the time in nanoseconds: half a second, or a quarter of a shorter session timeout.
   */
  public long maxIdleNs() {
    return session.keepAliveIntervalNs();
  }

  private void flush() {
    if (session.isOpen()) {
      wire.flush();
    }
  }

  private int invokeDriver() {
    try {
      return driver().invokeInARow();
    } catch (TransportException e) {
      session.lose(e.getMessage());
      return 0;
    }
  }

  /**
   * Returns whether the session is open, so that operations can be offered. The session opens 50 ms
   * after the first node confirms it, provided that all responding nodes belong to the same
   * cluster.
   */
  public boolean isOpen() {
    return session.isOpen() && !guard.isShut();
  }

  /**
   * Returns the reason why the cluster is not accepting this client's operations. For example, a
   * disk is nearly full, the cluster is waiting for a node, or the client has the wrong cluster
   * name or key.
   *
   * <p>During such a stall, operations wait and the session stays open. A session that is not open
   * yet opens as soon as possible.
   *
   * @return the cause and the remedy, or null if no stall is known.
   */
  public String standstill() {
    String stall = session.stall();
    if (stall != null) {
      return stall;
    }
    if (session.isDiscovering()) {
      String keys = driver().unheard();
      return keys != null ? keys : wire.whyUnanswered(silenceNs());
    }
    return session.isOpen() && silenceNs() >= Silence.LONG_NS ? SilenceNotices.NO_PRIMARY : null;
  }

  /**
   * Returns the time since the last sign of a working primary. A client without operations in
   * flight probes the cluster every second, so up to two seconds are normal. After five seconds,
   * {@link #standstill} reports {@code NO_PRIMARY}. A primary that works off a backlog is not
   * silent.
   *
   * @return the time in nanoseconds. A pause between two polls counts as at most one second.
   */
  public long silenceNs() {
    return session.silenceNs();
  }

  SessionConfig config() {
    return session.config();
  }

  SeenHistory history() {
    return session.history();
  }

  long firstGeneration() {
    return session.firstGeneration();
  }

  long windowStartNs() {
    return session.windowStartNs();
  }

  MediaDriverLauncher driver() {
    return usedDriver.launcher();
  }

  /**
   * Returns the number of operations whose answers the listener has not received yet. This includes
   * answers that arrived out of order and are waiting for an earlier answer.
   */
  public long unanswered() {
    return session.requests().operationsInFlight() + deliveries.count(Deliveries.Kind.ANSWER);
  }

  /**
   * Returns the number of duplicate answers that this client has received and discarded. The number
   * is normally small, because a second node answers only if the client has not acknowledged the
   * first answer in time.
   */
  public long secondAnswers() {
    return session.requests().secondAnswers();
  }

  /** Returns how many times this client has resent an operation. */
  public long sentAgain() {
    return session.requests().sentAgain();
  }

  /**
   * Returns the session's id, which is positive. The id does not change once the session is open.
   */
  public long sessionId() {
    return session.id();
  }

  /**
   * Returns the session's name, and which operations earlier sessions applied under that name.
   *
   * @return null for an anonymous session, and until the name is open.
   */
  public @Nullable NamedSession namedSession() {
    return session.namedSession();
  }

  /**
   * Returns the checksum of the operation that has a client sequence. It shows whether a request
   * that someone repeats is really that operation. This needs {@link ClientContext#keepChecksums}.
   *
   * @return the CRC-32 of the operation, or {@link #NO_CHECKSUM}. The cluster keeps one session
   *     window of a name's checksums, at most 65,536.
   */
  public long checksumOf(long clientSequence) {
    return session.requests().checksumOf(clientSequence);
  }

  /** Returns the checksum that these bytes would have as an operation. Does not allocate. */
  public long checksumOf(DirectBuffer buffer, int offset, int length) {
    return session.requests().checksumOf(buffer, offset, length);
  }

  /** Returns whether the session was lost because the service has closed it. */
  public boolean isClosedByService() {
    return session.isClosedByService();
  }

  /**
   * Asks the cluster to forget the session's name and its cached answers, which ends the session.
   * Keep polling until {@link AnswerListener#onNameReleased} is called. If you only call {@link
   * #close}, the cluster keeps the name.
   *
   * @return false if no request was made, because the session is not open or has unanswered
   *     requests.
   * @throws IllegalStateException if the session is anonymous.
   */
  public boolean releaseName() {
    if (options.name() == null) {
      throw new IllegalStateException(
          "This session has no name to release. Use close() to end an anonymous session.");
    }
    if (isOpen() && unanswered() == 0 && openQueries() == 0 && guard.enter()) {
      try {
        session.releaseName();
      } finally {
        guard.exit();
      }
    }
    return session.isReleasing();
  }

  /**
   * Ends the session, if the nodes can be reached, and releases the network resources.
   *
   * <p>Any thread may call this method, more than once. It waits up to 10 seconds for a poll on
   * another thread. If a listener calls it, it returns at once, and the client closes when the
   * current poll returns.
   */
  @Override
  public void close() {
    guard.shut();
    closer.closeWithin(guard.isEnteredByCaller() ? 0 : ClientDriver.CLOSE_TIMEOUT_NS);
  }

  private void release() {
    guard.awaitIdle();
    try {
      session.close();
      sendLastMessages();
    } finally {
      CloseHelper.quietClose(wire);
      usedDriver.remove(this);
    }
  }

  /** Without the request to close, the service would learn of the end only at the timeout. */
  private void sendLastMessages() {
    long deadlineNs = clock.nanoTime() + LAST_MESSAGES_NS;
    while (!driver().isLost() && wire.wouldDropMessages() && clock.nanoTime() - deadlineNs < 0) {
      invokeDriver();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    invokeDriver();
  }
}
