package io.hotpair.engine.client;

import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.transport.MediaDriverLauncher;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A client of a pair: one session. Operations get numbers 1, 2, 3, ...; each is applied once, in
 * this order, through any failover, and answered once. The client sends to all nodes, takes the
 * first answer, and sends again what is unanswered once no answer has come for a while.
 *
 * <p>One thread calls everything, and calls {@link #poll} all the time: the client has no thread of
 * its own. Only {@link #close} may be called from any thread.
 */
public final class HotpairClient implements AutoCloseable {
  /**
   * {@link #offer}: no room now, or as many operations unanswered as the window allows; poll first.
   */
  public static final long BACK_PRESSURED = -1;

  /** {@link #offer}: the session is not open yet; poll first. */
  public static final long NOT_OPEN = -2;

  /** {@link #offer}: the session is over. */
  public static final long CLOSED = -3;

  private static final String WHAT_TO_CHECK =
      "check that the watchdog and the nodes are running, and that they use the same cluster,"
          + " channel, group, ports and interface as this client";

  private final UseGuard guard = new UseGuard();
  private final CloseOnce closer = new CloseOnce(this::release);
  private final Deliveries deliveries = new Deliveries(guard::isShut);
  private final ClientContext context;
  private final IdleStrategy idle;
  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final PollPace pace = new PollPace(clock.nanoTime());
  private final ClientDriver usedDriver;
  private final ClientSession session;

  private HotpairClient(ClientContext context) {
    this.context = context;
    Host host = Host.of(context.settings);
    idle = host.threads().idle().newStrategy();
    usedDriver = ClientDriver.of(this, context.driver, host, context.errorHandler);
    try {
      session = new ClientSession(context, host, usedDriver.launcher(), deliveries);
    } catch (RuntimeException e) {
      usedDriver.remove(this);
      throw e;
    }
  }

  /**
   * Begins to open a session. It is open once {@link #isOpen} says so.
   *
   * @param context settings and listener; concluded here.
   * @return the client.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static HotpairClient connect(ClientContext context) {
    context.conclude();
    return new HotpairClient(context);
  }

  /**
   * Polls until the session is open.
   *
   * @param timeoutMs for how long, in ms.
   * @throws IllegalStateException if it is not open by then, with what to check.
   */
  public void awaitOpen(long timeoutMs) {
    long deadlineNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    while (!isOpen()) {
      idle.idle(poll());
      if (clock.nanoTime() - deadlineNs > 0) {
        String why = standstill() == null ? WHAT_TO_CHECK : standstill();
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
   * Offers an operation.
   *
   * @param buffer that holds it; the bytes are copied.
   * @param offset where it begins.
   * @param length in bytes.
   * @return its client sequence, or {@link #BACK_PRESSURED}, {@link #NOT_OPEN} or {@link #CLOSED};
   *     then nothing has happened.
   * @throws IllegalArgumentException if it is longer than the pair's {@code
   *     hotpair.operation.max.length}.
   */
  public long offer(DirectBuffer buffer, int offset, int length) {
    if (!guard.enter()) {
      return CLOSED;
    }
    try {
      return session.offer(buffer, offset, length);
    } finally {
      guard.exit();
    }
  }

  /**
   * Asks the service something that changes nothing ({@link
   * io.hotpair.engine.service.ReplicatedService#onQuery}). It is answered by one node, from a state
   * that has at least every operation whose answer this client has seen, and is no older than that
   * of its last question. Other clients may have seen more: see {@link #queryLinearizable}.
   *
   * @param buffer that holds it; the bytes are copied.
   * @param offset where it begins.
   * @param length in bytes, nine less than an operation may have.
   * @return its number, with which the answer comes; or {@link #BACK_PRESSURED}, {@link #NOT_OPEN}
   *     or {@link #CLOSED}.
   * @throws IllegalArgumentException if it is too long.
   */
  public long query(DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, false);
  }

  /**
   * Asks the same, and gets an answer from a state that has every operation that any client has
   * seen answered by now. For that the question is sequenced and journaled like an operation, and
   * costs as much.
   *
   * @param buffer that holds it; the bytes are copied.
   * @param offset where it begins.
   * @param length in bytes, nine less than an operation may have.
   * @return as {@link #query}.
   * @throws IllegalArgumentException if it is too long.
   */
  public long queryLinearizable(DirectBuffer buffer, int offset, int length) {
    return query(buffer, offset, length, true);
  }

  private long query(DirectBuffer buffer, int offset, int length, boolean isSequenced) {
    if (!guard.enter()) {
      return CLOSED;
    }
    try {
      return session.query(buffer, offset, length, isSequenced);
    } finally {
      guard.exit();
    }
  }

  /**
   * Questions that have no answer yet.
   *
   * @return count.
   */
  public int openQueries() {
    return session.requests().queriesInFlight() + deliveries.count(Deliveries.Kind.QUERY_ANSWER);
  }

  /**
   * Does what is due: takes answers and hands them to the listener, sends again, keeps the session
   * alive. While 256 operations and more are unanswered it does so every 100 microseconds at most,
   * so that they share datagrams.
   *
   * <p>If a listener throws, this method throws the same exception. The client stays usable, and
   * the next poll repeats that call. The session stays open as long as polling continues.
   *
   * @return how much was done; 0 if the caller may idle, and after {@link #close}.
   */
  public int poll() {
    if (!pace.isDue(session.requests().operationsInFlight(), clock.nanoTime()) || !guard.enter()) {
      return 0;
    }
    try {
      int work = session.poll();
      deliveries.throwFailure();
      return work;
    } finally {
      guard.exit();
    }
  }

  /**
   * Whether operations can be offered.
   *
   * @return true from 50 ms after the first node has said so, if all that answered are of one pair,
   *     until the session is over.
   */
  public boolean isOpen() {
    return session.isOpen() && !guard.isShut();
  }

  /**
   * Why the pair takes nothing from clients now: a disk is nearly full, it waits for a node, or it
   * has another name or key than this client. Operations wait meanwhile, and the session stays; one
   * that is not open yet opens as soon as it can.
   *
   * @return one sentence with the way out; null if nothing is known that hinders it.
   */
  public String standstill() {
    return session.standstill();
  }

  /**
   * The time since the last sign of a working primary. A client without operations in flight probes
   * the cluster every second, so up to two seconds are normal. After five seconds, {@link
   * #standstill} reports {@code NO_PRIMARY}.
   *
   * @return nanoseconds. A pause between two polls counts for one second at most.
   */
  public long silenceNs() {
    return session.silenceNs();
  }

  PairTerms terms() {
    return session.terms();
  }

  MediaDriverLauncher driver() {
    return usedDriver.launcher();
  }

  /**
   * Operations that have no answer yet.
   *
   * @return count; some within it may be answered, if answers came out of order.
   */
  public long unanswered() {
    return session.requests().operationsInFlight() + deliveries.count(Deliveries.Kind.ANSWER);
  }

  /**
   * Answers that came after another node's to the same operation. There are few: a node answers
   * after another one only what this client has not confirmed in time.
   *
   * @return count.
   */
  public long secondAnswers() {
    return session.requests().secondAnswers();
  }

  /**
   * Operations that were sent again.
   *
   * @return count.
   */
  public long sentAgain() {
    return session.requests().sentAgain();
  }

  /**
   * Id of the session.
   *
   * @return a positive number; it does not change once the session is open.
   */
  public long sessionId() {
    return session.id();
  }

  /**
   * Returns the session's name and what was applied under it before this session.
   *
   * @return null for an anonymous session, and until the name is open.
   */
  public @Nullable NamedSession namedSession() {
    return session.namedSession();
  }

  /**
   * Asks the cluster to forget the session's name and its cached answers, which ends the session.
   * Keep polling until {@link AnswerListener#onNameReleased} is called. {@link #close} alone keeps
   * the name.
   *
   * @return false if nothing was done, because the session is not open or awaits an answer.
   * @throws IllegalStateException if the session is anonymous.
   */
  public boolean releaseName() {
    if (context.sessionName == null) {
      throw new IllegalStateException(
          "This session has no name to release. Use close() to end an anonymous session.");
    }
    if (isOpen() && unanswered() == 0 && openQueries() == 0) {
      session.releaseName();
    }
    return session.isReleasing();
  }

  /**
   * Ends the session, if the nodes can be reached, and closes the network. Any thread may call it,
   * more than once. It waits up to 10 seconds for a poll on another thread. Called from a listener,
   * it returns at once, and the client closes when that poll returns.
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
    } finally {
      usedDriver.remove(this);
    }
  }
}
