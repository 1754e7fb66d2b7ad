package io.hotpair.engine.client;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.client.AnsweredPolicy;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.client.PairFinder;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.threads.CloseOnce;
import io.hotpair.engine.internal.threads.UseGuard;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.transport.ClientTransport;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.IngressHandler;
import io.hotpair.transport.IngressPublisher;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.SendResult;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.sbe.AnswerStatus;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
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

  /**
   * Answers of one turn, of both nodes: enough for what comes while others have the core. A client
   * with many operations unanswered has one turn in each {@link PollPace} at most.
   */
  private static final int POLL_LIMIT = 1024;

  private static final long OPEN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The pair says it again each second. */
  private static final long STANDSTILL_NS = TimeUnit.SECONDS.toNanos(3);

  private static final String WHAT_TO_CHECK =
      "check that the watchdog and the nodes are running, and that they use the same cluster,"
          + " channel, group, ports and interface as this client";

  private enum State {
    OPENING,
    /** The session exists, and its durable name is being opened. */
    NAMING,
    OPEN,
    /** The name is being released. */
    RELEASING,
    OVER
  }

  private record Sender(IngressPublisher ingress, long sessionId) implements Outbox.Sender {
    @Override
    public boolean send(long clientSequence, DirectBuffer buffer, int offset, int length) {
      return ingress.offer(sessionId, clientSequence, buffer, offset, length) == SendResult.SENT;
    }

    @Override
    public long position() {
      return ingress.position();
    }
  }

  private final UseGuard guard = new UseGuard();
  private final CloseOnce closer = new CloseOnce(this::release);
  private final Deliveries deliveries = new Deliveries(guard::isShut);
  private final ClientContext context;
  private final AnswerListener listener;
  private final long sendAgainAfterNs;
  private final long timeoutNs;
  private final String clusterName;
  private final boolean isOneAnswerEnough;
  private final IdleStrategy idle;
  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final PollPace pace = new PollPace(clock.nanoTime());
  private final Silence silence = new Silence(clock.nanoTime());
  private final DirectBuffer noPayload = new UnsafeBuffer(new byte[0]);
  private final ClientDriver usedDriver;
  private final MediaDriverLauncher driver;
  private final ClientTransport transport;
  private final PairFinder finder = new PairFinder();
  private final ClusterId cluster = new ClusterId((other, source) -> {});
  private PairTerms terms = PairTerms.UNKNOWN;
  private Outbox outbox;
  private Following outputs;
  private AskedObserver observer;
  private NameExchange naming;
  private NamedSession namedSession;
  private final Queries queries;

  /** The latest record that this client has seen the effect of. */
  private long seen;

  /** The latest record in a state that a question was answered from. */
  private long answeredFrom;

  private AnsweredPolicy answered = new AnsweredPolicy(0);
  private int firstNodeId;
  private State state = State.OPENING;
  private long sessionId;
  private String lostBecause;
  private long openUntilNs;
  private long nextOpenNs;
  private long nextKeepAliveNs;
  private long lastAnswerNs;
  private long second;
  private String standstill;
  private long standstillToldNs;

  private HotpairClient(ClientContext context) {
    this.context = context;
    listener = new RedeliveredAnswers(context.listener, deliveries);
    sendAgainAfterNs = context.sendAgainAfterNs;
    timeoutNs = TimeUnit.MILLISECONDS.toNanos(context.settings.getLong(Setting.SESSION_TIMEOUT_MS));
    clusterName = ClientContext.clusterName(context.settings);
    isOneAnswerEnough = context.settings.getLong(Setting.SECOND_ANSWER_US) > 0;
    queries = new Queries(sendAgainAfterNs, this::ask);
    Host host = Host.of(context.settings);
    idle = host.threads().idle().newStrategy();
    usedDriver = ClientDriver.of(this, context.driver, host, context.errorHandler);
    driver = usedDriver.launcher();
    try {
      transport =
          ClientTransport.launch(
              driver.aeron(),
              host.topology(),
              context.settings.get(Setting.INTERFACE),
              this::onAnswer,
              new FrameRejections(),
              cluster);
    } catch (RuntimeException e) {
      usedDriver.remove(this);
      throw e;
    }
    sessionId = driver.newClientId();
    outbox = newOutbox(1);
    long nowNs = clock.nanoTime();
    nextOpenNs = nowNs;
    openUntilNs = nowNs + timeoutNs;
    nextKeepAliveNs = nowNs;
    lastAnswerNs = nowNs;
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
      if (state == State.OVER) {
        throw new IllegalStateException("the session was not opened: " + lostBecause);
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
      return send(buffer, offset, length);
    } finally {
      guard.exit();
    }
  }

  private boolean isOpening() {
    return state == State.OPENING || state == State.NAMING;
  }

  private long send(DirectBuffer buffer, int offset, int length) {
    if (state != State.OPEN) {
      return isOpening() ? NOT_OPEN : CLOSED;
    }
    if (length > terms.maxOperationLength()) {
      throw new IllegalArgumentException(
          "the operation has "
              + length
              + " bytes, but the cluster's hotpair.operation.max.length is "
              + terms.maxOperationLength());
    }
    long nowNs = clock.nanoTime();
    sayAnswered(true, nowNs);
    return outbox.offer(buffer, offset, length, nowNs);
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
      return sendQuery(buffer, offset, length, isSequenced);
    } finally {
      guard.exit();
    }
  }

  private long sendQuery(DirectBuffer buffer, int offset, int length, boolean isSequenced) {
    if (state != State.OPEN) {
      return isOpening() ? NOT_OPEN : CLOSED;
    }
    int most = terms.maxOperationLength() - QueryEncoder.BLOCK_LENGTH;
    if (length > most) {
      throw new IllegalArgumentException(
          "the query has " + length + " bytes, but the maximum is " + most);
    }
    long number = queries.ask(buffer, offset, length, isSequenced, clock.nanoTime());
    return number == 0 ? BACK_PRESSURED : number;
  }

  /**
   * Questions that have no answer yet.
   *
   * @return count.
   */
  public int openQueries() {
    return queries.open() + deliveries.count(Deliveries.Kind.QUERY_ANSWER);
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
    if (!pace.isDue(outbox.size(), clock.nanoTime()) || !guard.enter()) {
      return 0;
    }
    try {
      int work = receive();
      onTime(clock.nanoTime());
      deliveries.throwFailure();
      return work;
    } finally {
      guard.exit();
    }
  }

  private int receive() {
    int work = deliveries.redeliver(POLL_LIMIT) + turnDriver();
    if (deliveries.isClear()) {
      return work + transport.poll(POLL_LIMIT);
    }
    // Answers wait unread because of the listener, which must not count as the nodes' silence.
    lastAnswerNs = clock.nanoTime();
    silence.reset();
    return work;
  }

  private void onTime(long nowNs) {
    silence.onPoll(nowNs);
    switch (state) {
      case OPENING -> open(nowNs);
      case NAMING, RELEASING -> awaitNameReply(nowNs);
      case OPEN -> {
        keepAlive(nowNs);
        queries.onTime(nowNs);
        if (outputs != null) {
          outputs.onTime(nowNs);
        }
      }
      case OVER -> {
        // nothing is due any more
      }
    }
  }

  private int turnDriver() {
    try {
      return driver.invokeInARow();
    } catch (TransportException e) {
      lose(e.getMessage());
      return 0;
    }
  }

  private void open(long nowNs) {
    if (finder.isDone(nowNs)) {
      conclude();
      return;
    }
    if (nowNs - openUntilNs >= 0) {
      // It may have been opened and have timed out without this client, which may have stood still,
      // having heard of it: a session that is over is never opened again.
      openUntilNs = nowNs + timeoutNs;
      sessionId = driver.newClientId();
    }
    if (nowNs - nextOpenNs >= 0) {
      nextOpenNs = nowNs + OPEN_INTERVAL_NS;
      sendOpen();
    }
  }

  private void sendOpen() {
    transport
        .ingress()
        .sessionOpen(
            sessionId, transport.responseStreamId(), transport.responseChannel(), clusterName);
  }

  private void awaitNameReply(long nowNs) {
    if (nowNs - lastAnswerNs > timeoutNs) {
      loseToSilence();
    } else {
      naming.onTime(nowNs);
    }
  }

  private void loseToSilence() {
    lose("no answer for " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms");
  }

  /** What is sent from now on carries the pair's id. Until then all pairs hear it. */
  private void conclude() {
    if (finder.isAmbiguous()) {
      leaveAll();
    } else {
      cluster.set(finder.clusterId());
      transport.carryOperations(terms.maxOperationLength());
      outbox = newOutbox(terms.window());
      answered = new AnsweredPolicy(isOneAnswerEnough ? terms.secondAnswerNs() : 0);
      outputs = context.following(sessionId, transport, deliveries);
      observer = context.observer(transport, terms.maxOperationLength());
      standstill = null; // what was said while nobody served
      if (context.sessionName == null) {
        state = State.OPEN;
      } else {
        naming =
            new NameExchange(
                context.sessionName,
                sessionId,
                terms,
                transport.ingress(),
                this::sendOpen,
                new NameEvents());
        state = State.NAMING;
      }
    }
  }

  private void leaveAll() {
    transport.ingress().sessionClose(sessionId);
    lose(finder.ambiguity());
  }

  private void onOpened(DirectBuffer told, int offset, int length) {
    if (outbox.isEmpty()) {
      silence.reset();
    }
    if (state == State.OPEN && transport.answeringCluster() == cluster.get()) {
      return; // the response to a probe, which must not allocate
    }
    finder.onOpened(transport.answeringCluster(), transport.answeringSource(), lastAnswerNs);
    if (state == State.OPENING) {
      terms = PairTerms.read(told, offset, length);
      openUntilNs = lastAnswerNs + timeoutNs;
    } else if (state != State.OVER && finder.isAmbiguous()) {
      leaveAll(); // the second one was late
    } else if (state == State.NAMING) {
      naming.onTerms(PairTerms.read(told, offset, length));
    }
  }

  /** The nodes need not answer twice what this client has. */
  private void sayAnswered(boolean isOffering, long nowNs) {
    long upTo = outbox.answered();
    if (answered.isDue(upTo, isOffering, nowNs)
        && transport.ingress().answered(sessionId, upTo, firstNodeId) == SendResult.SENT) {
      answered.onSaid(upTo, nowNs);
    }
  }

  private void keepAlive(long nowNs) {
    sayAnswered(false, nowNs);
    if (nowNs - nextKeepAliveNs >= 0) {
      nextKeepAliveNs = nowNs + terms.keepAliveIntervalNs();
      transport.ingress().keepAlive(sessionId);
      if (outbox.isEmpty() && silence.isProbeDue()) {
        transport.ingress().offer(sessionId, IngressHandler.PROBE, noPayload, 0, 0);
      }
    }
    if (outbox.isEmpty() && queries.open() == 0) {
      lastAnswerNs = nowNs;
    } else if (nowNs - lastAnswerNs > timeoutNs) {
      loseToSilence();
    } else {
      outbox.onTime(nowNs);
    }
  }

  private Outbox newOutbox(int window) {
    Sender sender = new Sender(transport.ingress(), sessionId);
    return new Outbox(window, transport.ingress().reach(), sendAgainAfterNs, sender, listener);
  }

  private void ask(
      long number, boolean isSequenced, boolean isAgain, DirectBuffer buffer, int length) {
    boolean isLeftToObserver =
        observer != null
            && !isSequenced
            && observer.ask(sessionId, number, seen, isAgain, buffer, length, clock.nanoTime());
    if (!isLeftToObserver) {
      long atLeast = isSequenced ? IngressHandler.SEQUENCED : seen;
      transport.ingress().query(sessionId, number, atLeast, isAgain, buffer, length);
    }
  }

  private void onAnswer(
      int nodeId,
      AnswerStatus status,
      long answeredSessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    if (answeredSessionId != sessionId) {
      return;
    }
    if (Following.isAbout(status)) {
      if (outputs != null) {
        outputs.onFrame(nodeId, status, clientSequence, payload, offset, length, clock.nanoTime());
      }
      return;
    }
    lastAnswerNs = clock.nanoTime();
    switch (status) {
      case OK, REPEAT, NO_ANSWER -> {
        boolean isRefused = status == AnswerStatus.NO_ANSWER;
        seen = Math.max(seen, sequence);
        if (outbox.onAnswer(
            nodeId, clientSequence, sequence, payload, offset, length, isRefused, lastAnswerNs)) {
          firstNodeId = nodeId;
          silence.reset();
        } else {
          second++;
        }
      }
      case QUERY_ANSWERED -> {
        if (observer != null) {
          observer.onAnswer(nodeId, lastAnswerNs);
        }
        // Two nodes answer what is asked again, and one may be behind what the other one has told.
        if (sequence >= answeredFrom && queries.onAnswer(clientSequence)) {
          answeredFrom = sequence;
          seen = Math.max(seen, sequence);
          listener.onQueryAnswer(clientSequence, sequence, nodeId, payload, offset, length);
        }
      }
      case QUERY_REFUSED -> {
        if (queries.onAnswer(clientSequence)) {
          String reason = payload.getStringWithoutLengthUtf8(offset, length);
          listener.onQueryRefused(clientSequence, reason);
        }
      }
      case TAKES_NOTHING -> {
        standstill = payload.getStringWithoutLengthUtf8(offset, length);
        standstillToldNs = lastAnswerNs;
      }
      case SESSION_OPENED -> {
        if (length >= 2 * Integer.BYTES) {
          onOpened(payload, offset, length);
        }
      }
      case SESSION_NAME -> {
        if (naming != null && state != State.OVER) {
          naming.onReply(payload, offset, length);
        }
      }
      case SESSION_REFUSED -> lose(payload.getStringWithoutLengthUtf8(offset, length));
      case SESSION_CLOSED, SESSION_UNKNOWN, NULL_VAL -> lose("the cluster closed the session");
    }
  }

  private void lose(String reason) {
    if (state != State.OVER) {
      state = State.OVER;
      lostBecause = reason;
      listener.onSessionLost(reason);
    }
  }

  /**
   * Whether operations can be offered.
   *
   * @return true from 50 ms after the first node has said so, if all that answered are of one pair,
   *     until the session is over.
   */
  public boolean isOpen() {
    return state == State.OPEN && !guard.isShut();
  }

  /**
   * Why the pair takes nothing from clients now: a disk is nearly full, it waits for a node, or it
   * has another name or key than this client. Operations wait meanwhile, and the session stays; one
   * that is not open yet opens as soon as it can.
   *
   * @return one sentence with the way out; null if nothing is known that hinders it.
   */
  public String standstill() {
    boolean isTold = standstill != null && clock.nanoTime() - standstillToldNs < STANDSTILL_NS;
    if (isTold) {
      return standstill;
    }
    return switch (state) {
      case OPENING -> driver.unheard();
      case NAMING -> naming.obstacle();
      case OPEN -> silence.isLong() ? Silence.NO_PRIMARY : null;
      case RELEASING, OVER -> null;
    };
  }

  /**
   * The time since the last sign of a working primary. A client without operations in flight probes
   * the cluster every second, so up to two seconds are normal. After five seconds, {@link
   * #standstill} reports {@code NO_PRIMARY}.
   *
   * @return nanoseconds. A pause between two polls counts for one second at most.
   */
  public long silenceNs() {
    return silence.ns();
  }

  PairTerms terms() {
    return terms;
  }

  MediaDriverLauncher driver() {
    return driver;
  }

  /**
   * Operations that have no answer yet.
   *
   * @return count; some within it may be answered, if answers came out of order.
   */
  public long unanswered() {
    return outbox.size() + deliveries.count(Deliveries.Kind.ANSWER);
  }

  /**
   * Answers that came after another node's to the same operation. There are few: a node answers
   * after another one only what this client has not confirmed in time.
   *
   * @return count.
   */
  public long secondAnswers() {
    return second;
  }

  /**
   * Operations that were sent again.
   *
   * @return count.
   */
  public long sentAgain() {
    return outbox.sentAgain();
  }

  /**
   * Id of the session.
   *
   * @return a positive number; it does not change once the session is open.
   */
  public long sessionId() {
    return sessionId;
  }

  /**
   * Returns the session's name and what was applied under it before this session.
   *
   * @return null for an anonymous session, and until the name is open.
   */
  public @Nullable NamedSession namedSession() {
    return namedSession;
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
      state = State.RELEASING;
      naming.release();
    }
    return state == State.RELEASING;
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
      if (state != State.OVER) {
        state = State.OVER;
        transport.ingress().sessionClose(sessionId);
        turnDriver();
      }
    } finally {
      CloseHelper.quietClose(transport);
      usedDriver.remove(this);
    }
  }

  /** Updates this client before the application learns of a change of the name. */
  private final class NameEvents implements NamedSessionListener {
    @Override
    public void onNameOpened(NamedSession session) {
      namedSession = session;
      outbox.continueAfter(session.firstRedelivered(), session.lastApplied(), clock.nanoTime());
      seen = Math.max(seen, session.generation()); // queries must reflect the earlier sessions
      state = State.OPEN;
      silence.reset();
      listener.onNameOpened(session);
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      end(reason);
      listener.onFenced(lastApplied, reason);
    }

    @Override
    public void onNameRefused(String reason) {
      end(reason);
      listener.onNameRefused(reason);
    }

    @Override
    public void onNameReleased() {
      end("its name was released");
      listener.onNameReleased();
    }

    private void end(String reason) {
      state = State.OVER;
      lostBecause = reason;
      transport.ingress().sessionClose(sessionId);
    }
  }
}
