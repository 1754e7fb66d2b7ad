package io.hotpair.engine.client;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.client.ClusterFinder;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.ClientTransport;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The session of a {@link HotpairClient}. This class opens the session and its name, keeps the
 * session alive and detects its end. It passes responses on to {@link SessionRequests}. Not
 * thread-safe.
 */
final class ClientSession {
  /**
   * The maximum number of answers to read in one poll, from all nodes together. The limit must be
   * high enough for the answers that arrive while this thread is descheduled. A client with many
   * unanswered operations polls at most once per {@link PollPace} interval.
   */
  private static final int POLL_LIMIT = 1024;

  private static final long OPEN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** How long a reported stall stays valid. The cluster repeats the report every second. */
  private static final long STALL_REPORT_TTL_NS = TimeUnit.SECONDS.toNanos(3);

  private enum State {
    OPENING,
    /** The session exists, and its durable name is being opened. */
    NAMING,
    OPEN,
    /** The name is being released. */
    RELEASING,
    OVER
  }

  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final Silence silence = new Silence(clock.nanoTime());
  private final DirectBuffer noPayload = new UnsafeBuffer(new byte[0]);
  private final ClusterFinder finder = new ClusterFinder();
  private final ClusterId cluster = new ClusterId((other, source) -> {});
  private final ClientContext context;
  private final Deliveries deliveries;
  private final AnswerListener listener;
  private final long timeoutNs;
  private final long claimedNs;
  private final String clusterName;
  private final MediaDriverLauncher driver;
  private final ClientTransport transport;
  private final SessionRequests requests;
  private SessionConfig config = SessionConfig.UNKNOWN;
  private Following outputs;
  private NameExchange naming;
  private NamedSession namedSession;
  private State state = State.OPENING;
  private long sessionId;
  private String lostBecause;
  private long openUntilNs;
  private long nextOpenNs;
  private long nextKeepAliveNs;
  private long lastAnswerNs;

  /** When the application last polled or sent. It stops advancing once the session has expired. */
  private long activeNs;

  private long firstGeneration;
  private String standstill;
  private long stallReportedNs;

  ClientSession(
      ClientContext context, Host host, MediaDriverLauncher driver, Deliveries deliveries) {
    this.context = context;
    this.driver = driver;
    this.deliveries = deliveries;
    listener = new RedeliveredAnswers(context.listener, deliveries);
    timeoutNs = TimeUnit.MILLISECONDS.toNanos(context.settings.getLong(Setting.SESSION_TIMEOUT_MS));
    claimedNs = context.nextStartedNs(); // sessions do not always open in the order of their start
    clusterName = ClientContext.clusterName(context.settings);
    transport =
        ClientTransport.launch(
            driver.aeron(),
            host.topology(),
            context.settings.get(Setting.INTERFACE),
            this::onAnswer,
            new FrameRejections(),
            cluster);
    sessionId = driver.newClientId();
    requests = new SessionRequests(context, transport, listener);
    long nowNs = clock.nanoTime();
    nextOpenNs = nowNs;
    openUntilNs = nowNs + timeoutNs;
    nextKeepAliveNs = nowNs;
    lastAnswerNs = nowNs;
    activeNs = nowNs;
  }

  long offer(DirectBuffer buffer, int offset, int length) {
    long nowNs = clock.nanoTime();
    return isOpen() && stayActive(nowNs)
        ? requests.offer(buffer, offset, length, nowNs)
        : refusal();
  }

  long query(DirectBuffer buffer, int offset, int length, boolean isSequenced) {
    return isOpen() && stayActive(clock.nanoTime())
        ? requests.query(buffer, offset, length, isSequenced)
        : refusal();
  }

  /**
   * Returns false if this client was paused for so long that the cluster has ended the session.
   * Nothing may be sent then, because its outcome would be unknown.
   */
  private boolean stayActive(long nowNs) {
    if (state != State.OPENING && nowNs - activeNs > config.timeoutNs()) {
      return false;
    }
    activeNs = nowNs;
    return true;
  }

  private long refusal() {
    boolean isOpening = state == State.OPENING || state == State.NAMING;
    return isOpening ? HotpairClient.NOT_OPEN : HotpairClient.CLOSED;
  }

  /** Delivers responses, runs the timers, and returns the amount of work done. */
  int poll() {
    int work = receive();
    onTime(clock.nanoTime());
    return work;
  }

  private int receive() {
    int work = deliveries.redeliver(POLL_LIMIT) + invokeDriver();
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
    if (!stayActive(nowNs)) {
      lose("this client was frozen or not polled for longer than hotpair.session.timeout.ms");
    }
    switch (state) {
      case OPENING -> open(nowNs);
      case NAMING, RELEASING -> awaitNameReply(nowNs);
      case OPEN -> {
        keepAlive(nowNs);
        requests.resendQueries(nowNs);
        if (outputs != null) {
          outputs.onTime(nowNs);
        }
      }
      case OVER -> {
        // no timers run after the end
      }
    }
  }

  private int invokeDriver() {
    try {
      return driver.invokeInARow();
    } catch (TransportException e) {
      lose(e.getMessage());
      return 0;
    }
  }

  private void open(long nowNs) {
    if (finder.isDone(nowNs)) {
      finishDiscovery();
      return;
    }
    if (nowNs - openUntilNs >= 0) {
      // The cluster may have opened this session and timed it out unnoticed, for example while this
      // client was paused. An ended session is never reopened, so use a new id.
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

  /**
   * Completes the discovery of the cluster, and starts using the session. From now on, this
   * client's messages carry the cluster's id. Until now, they reached every cluster on the network.
   */
  private void finishDiscovery() {
    if (finder.isAmbiguous()) {
      abandonAmbiguousSession();
    } else {
      cluster.set(finder.clusterId());
      transport.carryOperations(config.maxOperationLength());
      requests.start(sessionId, config);
      outputs = context.following(sessionId, claimedNs, transport, deliveries);
      standstill = null; // forget a stall that was reported before the session opened
      if (context.sessionName == null) {
        state = State.OPEN;
      } else {
        naming =
            new NameExchange(
                context.sessionName,
                sessionId,
                config,
                transport.ingress(),
                this::sendOpen,
                new NameEvents());
        state = State.NAMING;
      }
    }
  }

  private void abandonAmbiguousSession() {
    transport.ingress().sessionClose(sessionId);
    lose(finder.ambiguity());
  }

  private void onOpened(DirectBuffer payload, int offset, int length) {
    if (!requests.hasOperationsInFlight()) {
      silence.reset();
    }
    if (state == State.OPEN && transport.answeringCluster() == cluster.get()) {
      return; // the response to a probe, which must not allocate
    }
    finder.onOpened(transport.answeringCluster(), transport.answeringSource(), lastAnswerNs);
    if (state == State.OPENING) {
      config = SessionConfig.read(payload, offset, length);
      openUntilNs = lastAnswerNs + timeoutNs;
    } else if (state != State.OVER && finder.isAmbiguous()) {
      abandonAmbiguousSession(); // a second cluster responded late
    } else if (state == State.NAMING) {
      naming.onConfig(SessionConfig.read(payload, offset, length));
    }
  }

  private void keepAlive(long nowNs) {
    requests.acknowledge(false, nowNs);
    if (nowNs - nextKeepAliveNs >= 0) {
      nextKeepAliveNs = nowNs + config.keepAliveIntervalNs();
      transport.ingress().keepAlive(sessionId);
      if (!requests.hasOperationsInFlight() && silence.isProbeDue()) {
        transport.ingress().offer(sessionId, IngressHandler.PROBE, noPayload, 0, 0);
      }
      if (silence.isCheckDue()) {
        transport
            .ingress()
            .sessionCheck(sessionId, transport.responseStreamId(), transport.responseChannel());
      }
    }
    if (!requests.hasOperationsInFlight() && requests.queriesInFlight() == 0) {
      lastAnswerNs = nowNs;
    } else if (nowNs - lastAnswerNs > timeoutNs) {
      loseToSilence();
    } else {
      requests.resendOperations(nowNs);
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
        long nowNs = clock.nanoTime();
        outputs.onFrame(nodeId, status, clientSequence, payload, offset, length, nowNs);
        outputs.deliver(Integer.MAX_VALUE, nowNs);
      }
      return;
    }
    lastAnswerNs = clock.nanoTime();
    switch (status) {
      case OK, REPEAT, NO_ANSWER -> {
        boolean isRefused = status == AnswerStatus.NO_ANSWER;
        if (requests.onAnswer(
            nodeId, isRefused, clientSequence, sequence, payload, offset, length, lastAnswerNs)) {
          silence.reset();
        }
      }
      case QUERY_ANSWERED ->
          requests.onQueryAnswer(
              nodeId, clientSequence, sequence, payload, offset, length, lastAnswerNs);
      case QUERY_REFUSED -> requests.onQueryRefused(clientSequence, payload, offset, length);
      case TAKES_NOTHING -> {
        standstill = payload.getStringWithoutLengthUtf8(offset, length);
        stallReportedNs = lastAnswerNs;
      }
      case SESSION_OPENED -> {
        if (length >= 2 * Integer.BYTES) {
          onOpened(payload, offset, length);
        }
      }
      case SESSION_NAME -> {
        if (naming != null && state != State.OVER) {
          requests.onSeen(sequence);
          firstGeneration = clientSequence;
          naming.onReply(payload, offset, length);
        }
      }
      case SESSION_REFUSED -> lose(payload.getStringWithoutLengthUtf8(offset, length));
      case SESSION_CLOSED, SESSION_UNKNOWN, NULL_VAL -> lose("the cluster closed the session");
      case OUTPUT, OUTPUT_PACK, OUTPUTS_UP_TO, OUTPUTS_GONE, OUTPUTS_REFUSED -> {
        // handled above
      }
    }
  }

  private void lose(String reason) {
    if (state != State.OVER) {
      state = State.OVER;
      lostBecause = reason;
      listener.onSessionLost(reason);
    }
  }

  void releaseName() {
    state = State.RELEASING;
    naming.release();
  }

  /** Ends the session, if it is not over yet, and closes the transport. */
  void close() {
    try {
      if (state != State.OVER) {
        state = State.OVER;
        transport.ingress().sessionClose(sessionId);
        invokeDriver();
      }
    } finally {
      CloseHelper.quietClose(transport);
    }
  }

  String standstill() {
    boolean isReported =
        standstill != null && clock.nanoTime() - stallReportedNs < STALL_REPORT_TTL_NS;
    if (isReported) {
      return standstill;
    }
    return switch (state) {
      case OPENING -> driver.unheard();
      case NAMING -> naming.obstacle();
      case OPEN -> silence.isLong() ? Silence.NO_PRIMARY : null;
      case RELEASING, OVER -> null;
    };
  }

  boolean isOpen() {
    return state == State.OPEN;
  }

  boolean isReleasing() {
    return state == State.RELEASING;
  }

  boolean isOver() {
    return state == State.OVER;
  }

  String lostBecause() {
    return lostBecause;
  }

  long id() {
    return sessionId;
  }

  long silenceNs() {
    return silence.ns();
  }

  SessionConfig config() {
    return config;
  }

  @Nullable NamedSession namedSession() {
    return namedSession;
  }

  long firstGeneration() {
    return firstGeneration;
  }

  SessionRequests requests() {
    return requests;
  }

  /**
   * Handles the events of a named session. Each method updates the session's state, and then calls
   * the application's listener.
   */
  private final class NameEvents implements NamedSessionListener {
    @Override
    public void onNameOpened(NamedSession session) {
      namedSession = session;
      requests.continueAfter(session);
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
