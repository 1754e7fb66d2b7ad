package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.kernel.client.AnswerAckPolicy;
import io.hotpair.engine.kernel.client.RetransmitPolicy;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.AnswerAdapter;
import io.hotpair.transport.message.FrameReceiver;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.FollowDecoder;
import io.hotpair.transport.sbe.KeepAliveDecoder;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A simulated client that follows the rules of the production client. It opens a session, offers
 * operations within the session's window, and accepts the first answer to each operation. {@link
 * RetransmitPolicy} selects the operations to retransmit, and the client sends them in batches of
 * random size. {@link AnswerAckPolicy} decides when to acknowledge answers.
 *
 * <p>A client with a session name also simulates the applications that call it. These callers
 * survive the client's crashes, and repeat every request that the reopened session reports as not
 * applied. The n-th request therefore always has client sequence n, and {@link History} checks all
 * sessions of the name as one session.
 */
final class SimClient {
  private static final long MS = 1_000_000;
  private static final long OPEN_INTERVAL_NS = 10 * MS;
  private static final long SEND_AGAIN_NS = 25 * MS;
  private static final long KEEP_ALIVE_NS = 40 * MS;
  private static final int LIMIT = 64;
  private static final int FIRST = 4;
  private static final long MEAN_LATE_NS = 50 * MS;
  private static final double DEATH_WHILE_OPENING = 0.2;

  private final SimRun sim;
  private final int index;
  private final int endpoint;
  private final String name;
  private final SimRandom random;
  private final SimSubscriber subscriber;
  private final SimQueries queries;

  /** The client's session name, or null if the client is anonymous. */
  private final SimName sessionName;

  private final long[] atLeast = new long[RunParameters.SESSION_WINDOW];
  private final long[] offeredNs = new long[RunParameters.SESSION_WINDOW];
  private final boolean[] isAnswered = new boolean[RunParameters.SESSION_WINDOW];
  private final byte[][] operations = new byte[RunParameters.SESSION_WINDOW][];
  private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
  private final List<Frame> first = new ArrayList<>();
  private final IngressPublisher ingress;
  private final FrameReceiver receiver;
  private SimInterface nic;
  private RetransmitPolicy sendAgain;
  private AnswerAckPolicy answeredPolicy;
  private int firstNodeId;
  private boolean isUp;
  private boolean isOpen;
  private boolean isStopped;
  private boolean isDelayingFrames;
  private int starts;
  private String channel = "";
  private long sessionId;
  private long oldest = 1;
  private long next = 1;
  private long number;
  private long nextNs;
  private long nextOpenNs;
  private long nextKeepAliveNs;
  private long nextOfferNs;
  private long lastAnswerNs;
  private long lost;
  private long lastAnsweredOfferNs = -1;
  private boolean isUnlimited;

  SimClient(
      SimRun sim, int index, int endpoint, boolean isAsking, boolean isNamed, SimRandom random) {
    this.sim = sim;
    this.index = index;
    this.endpoint = endpoint;
    this.random = random;
    name = "client-" + index;
    ClusterId cluster = new ClusterId((other, source) -> {});
    cluster.set(RunParameters.CLUSTER_ID);
    ingress = new IngressPublisher(new SimSink(StreamType.INGRESS, cluster, this::send));
    receiver = new FrameReceiver(new AnswerAdapter(this::onFrame, sim.rejections(), cluster));
    subscriber = new SimSubscriber(sim, name, index % 2 == 0 ? index : -1);
    queries = isAsking ? new SimQueries(sim, name, random.split()) : null;
    sessionName = isNamed ? new SimName(name, this::onNameOpened) : null;
  }

  void step() {
    long nowNs = sim.nowNs();
    nextNs = nowNs + random.about(sim.parameters().stepNs());
    if (!isUp) {
      isUp = true;
      nic = sim.network().join(endpoint);
      sim.network().restart(endpoint, nowNs);
      begin();
      return;
    }
    sim.network().poll(endpoint, StreamType.ANSWERS, LIMIT, nowNs, this::receive);
    if (!isOpen) {
      open(nowNs);
    } else {
      keepAlive(nowNs);
      offer(nowNs);
      if (queries != null) {
        queries.onTime(ingress, isStopped, nowNs);
      }
      subscriber.onTime(ingress, channel());
    }
  }

  private void begin() {
    nextChannel();
    sessionId = index * 1_000_000L + starts;
    first.clear();
    isOpen = false;
    if (sessionName == null) {
      oldest = 1;
    } else {
      sessionName.onBegin();
      sim.history().continues(sessionId, index);
    }
    next = oldest;
    subscriber.start(sessionId);
    if (queries != null) {
      queries.begin(sessionId);
    }
    sendAgain = new RetransmitPolicy(SEND_AGAIN_NS);
    answeredPolicy = new AnswerAckPolicy(sim.parameters().secondAnswerNs());
    nextOpenNs = sim.nowNs();
    lastAnswerNs = sim.nowNs();
    sim.event(name, "begins session #", sessionId);
  }

  private void open(long nowNs) {
    if (nowNs - lastAnswerNs > sim.parameters().sessionTimeoutNs()) {
      lose(); // The session may have been opened and closed again, with both replies lost.
    }
    if (nowNs >= nextOpenNs) {
      nextOpenNs = nowNs + OPEN_INTERVAL_NS;
      NameRequest request = sessionName == null ? null : sessionName.request();
      if (request == null) {
        ingress.sessionOpen(sessionId, 1, channel(), RunParameters.CLUSTER_NAME);
      } else if (request.action() == NameAction.OPEN && isFaulty(DEATH_WHILE_OPENING)) {
        sendLate(() -> ingress.sessionName(sessionId, request.encode()));
        crash(random.about(OPEN_INTERVAL_NS));
      } else {
        ingress.sessionName(sessionId, request.encode());
      }
    }
  }

  private boolean isFaulty(double probability) {
    return !isStopped && sim.parameters().has(Fault.CLIENT_CRASH) && random.happens(probability);
  }

  /**
   * Runs {@code sending}, and delays the frames that it sends. The frames usually arrive after the
   * client's next session has opened the session name.
   */
  private void sendLate(Runnable sending) {
    isDelayingFrames = true;
    sending.run();
    isDelayingFrames = false;
  }

  private void onNameOpened(NamedSession session) {
    next = session.lastApplied() + 1;
    boolean isConsistent = session.firstRedelivered() == oldest && next <= number + 1;
    for (long at = next; at <= number; at++) {
      isConsistent &= at >= oldest && !isAnswered[slot(at)];
    }
    if (!isConsistent) {
      throw new Violation(
          "names-settle-outcomes",
          name + " awaits the answers " + oldest + " to " + number + ", but opens " + session);
    }
    sim.event(name, "opens its name after #", session.lastApplied());
    sendAgain.begin(oldest, next, sim.nowNs());
    isOpen = true;
  }

  /**
   * Returns whether a request still has to be offered again because an earlier session did not
   * apply it.
   */
  private boolean hasRetry() {
    return sessionName != null && next <= number;
  }

  private void acknowledgeAnswers(boolean isOffering, long nowNs) {
    if (answeredPolicy.isDue(oldest - 1, isOffering, nowNs)) {
      answeredPolicy.onAcknowledged(oldest - 1, nowNs);
      ingress.answered(sessionId, oldest - 1, firstNodeId);
    }
  }

  private void keepAlive(long nowNs) {
    acknowledgeAnswers(false, nowNs);
    if (nowNs >= nextKeepAliveNs) {
      nextKeepAliveNs = nowNs + KEEP_ALIVE_NS;
      ingress.keepAlive(sessionId);
    }
    if (oldest == next && !isAsking()) {
      lastAnswerNs = nowNs;
    } else if (nowNs - lastAnswerNs > sim.parameters().sessionTimeoutNs()) {
      lose();
    } else {
      sendAgain.onTime(oldest, next, nowNs);
      sendAgain();
    }
  }

  private void sendAgain() {
    if (!sendAgain.isUnderWay(oldest)) {
      return;
    }
    long from = sendAgain.from(oldest);
    long end = Math.min(sendAgain.end(), from + 1 + random.below(RunParameters.SESSION_WINDOW));
    for (long at = from; at < end; at++) {
      if (!isAnswered[slot(at)]) {
        sendOffer(at);
      }
    }
    sendAgain.onSentBefore(end);
  }

  private void offer(long nowNs) {
    boolean isFull = next - oldest >= RunParameters.SESSION_WINDOW;
    if (nowNs < nextOfferNs
        || isFull
        || sendAgain.isUnderWay(oldest)
        || (!hasRetry() && (isStopped || !(isUnlimited || sim.offerOne())))) {
      return;
    }
    if (oldest == next) {
      sendAgain.onProgress(nowNs);
    }
    nextOfferNs = nowNs + random.about(sim.parameters().thinkNs());
    if (!hasRetry()) {
      newOperation();
    }
    acknowledgeAnswers(true, nowNs);
    sendOffer(next);
    next++;
  }

  private void newOperation() {
    byte[] bytes = new byte[SimService.OPERATION_LENGTH];
    buffer.wrap(bytes);
    buffer.putLong(0, index, ByteOrder.LITTLE_ENDIAN);
    buffer.putLong(8, ++number, ByteOrder.LITTLE_ENDIAN);
    long key = random.below(SimService.KEYS);
    if (sim.parameters().has(Fault.TIMER_MOVE) && random.happens(0.5)) {
      key += SimService.KEYS * (1 + random.below(SimService.TIMER_REQUESTS));
    }
    if (sim.parameters().has(Fault.LONG_ANSWER) && random.happens(0.004)) {
      key = SimService.LONG_ANSWER;
    }
    buffer.putLong(16, key, ByteOrder.LITTLE_ENDIAN);
    buffer.putLong(24, random.anyLong(), ByteOrder.LITTLE_ENDIAN);
    int slot = slot(next);
    operations[slot] = bytes;
    atLeast[slot] = sim.lastReceivedAnswer();
    offeredNs[slot] = sim.nowNs();
    isAnswered[slot] = false;
  }

  private boolean isAsking() {
    return queries != null && queries.isOpen();
  }

  private static int slot(long clientSequence) {
    return (int) clientSequence & (RunParameters.SESSION_WINDOW - 1);
  }

  private void sendOffer(long clientSequence) {
    buffer.wrap(operations[slot(clientSequence)]);
    ingress.offer(sessionId, clientSequence, buffer, 0, buffer.capacity());
  }

  private SendResult send(Frame frame) {
    if (isDelayingFrames) {
      for (int node = 0; node < sim.parameters().nodes(); node++) {
        long atNs = sim.nowNs() + random.about(MEAN_LATE_NS);
        sim.network().stray(endpoint, StreamType.INGRESS, node, List.of(frame), atNs);
      }
      return SendResult.SENT;
    }
    boolean isOfSession =
        !frame.is(KeepAliveDecoder.TEMPLATE_ID) && !frame.is(FollowDecoder.TEMPLATE_ID);
    if (first.size() < FIRST && isOfSession) {
      first.add(frame);
    }
    sim.sendIngress(nic, frame);
    return SendResult.SENT;
  }

  private boolean receive(Frame frame) {
    return receiver.receive(frame.clusterId(), frame.buffer());
  }

  private void onFrame(
      int nodeId,
      AnswerStatus status,
      long toSessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    if (toSessionId != sessionId) {
      return;
    }
    byte[] bytes = new byte[length];
    payload.getBytes(offset, bytes);
    Answer answer = new Answer(nodeId, status, clientSequence, sequence, bytes);
    if (Following.isAbout(status)) {
      subscriber.onAnswer(answer);
    } else {
      onAnswer(answer);
    }
  }

  private void onAnswer(Answer answer) {
    lastAnswerNs = sim.nowNs();
    switch (answer.status()) {
      case OK, REPEAT -> {
        if (queries != null) {
          queries.onSeen(answer.sequence(), answer.bytes());
        }
        take(answer);
      }
      case QUERY_ANSWERED -> queries.onAnswer(answer);
      case QUERY_REFUSED -> {
        // The client retries, because not all nodes support the query yet.
      }
      case SESSION_OPENED -> {
        if (sessionName == null) {
          isOpen = true;
        } else {
          sessionName.onSessionOpened(sessionId, oldest - 1);
        }
      }
      case SESSION_NAME -> {
        if (sessionName.onReply(answer.bytes())) {
          nextOpenNs = sim.nowNs();
        }
      }
      case TAKES_NOTHING -> {
        // The client waits and retransmits.
      }
      case NO_ANSWER -> {
        if (isWaitingFor(answer.clientSequence())) {
          buffer.wrap(operations[slot(answer.clientSequence())]);
          if (!SimService.isLongAnswer(buffer, 0)) {
            throw new Violation("answers", name + " is refused a short answer");
          }
          take(answer);
        }
      }
      case SESSION_CLOSED, SESSION_REFUSED -> lose();
      default -> throw new Violation("answers", name + " receives " + answer.status());
    }
  }

  private boolean isWaitingFor(long clientSequence) {
    return clientSequence >= oldest && clientSequence < next && !isAnswered[slot(clientSequence)];
  }

  private void take(Answer answer) {
    long clientSequence = answer.clientSequence();
    if (!isWaitingFor(clientSequence)) {
      return;
    }
    isAnswered[slot(clientSequence)] = true;
    firstNodeId = answer.fromId();
    lastAnsweredOfferNs = Math.max(lastAnsweredOfferNs, offeredNs[slot(clientSequence)]);
    if (answer.sequence() <= atLeast[slot(clientSequence)]) {
      throw new Violation(
          "linearizable",
          name
              + " was answered at "
              + answer.sequence()
              + ", but an operation answered before it"
              + " was offered is at "
              + atLeast[slot(clientSequence)]);
    }
    sim.onAnswerReceived(answer.sequence());
    sim.event(name, "receives answer # with sequence #", clientSequence, answer.sequence());
    while (oldest < next && isAnswered[slot(oldest)]) {
      oldest++;
      sendAgain.onProgress(sim.nowNs());
    }
  }

  /**
   * Begins a new session after the current session was lost. The outcome of the lost session's
   * unanswered operations is unknown.
   */
  private void lose() {
    abandonUnanswered();
    begin();
  }

  private void abandonUnanswered() {
    if (sessionName == null) {
      lost += next - oldest;
      oldest = next;
    } else if (isOpen && isFaulty(0.5)) {
      // What the old session still has in flight must not be applied after the name is reopened.
      for (long at = oldest; at < next; at++) {
        long clientSequence = at;
        sendLate(() -> sendOffer(clientSequence));
      }
    }
  }

  /**
   * Closes the session and opens a new one. Duplicates of the old session's first frames may reach
   * a node after the session has closed.
   */
  void close() {
    if (!isUp) {
      return;
    }
    ingress.sessionClose(sessionId);
    List<Frame> late = List.copyOf(first);
    for (int node = 0; node < sim.parameters().nodes(); node++) {
      if (random.happens(0.3)) {
        long atNs = sim.nowNs() + random.about(MEAN_LATE_NS);
        sim.network().stray(endpoint, StreamType.INGRESS, node, late, atNs);
      }
    }
    lose();
  }

  void crash(long downNs) {
    if (!isUp) {
      return;
    }
    abandonUnanswered();
    if (sessionName != null) {
      sessionName.onCrash();
    }
    isUp = false;
    isOpen = false;
    nic.die(random, sim.nowNs());
    nextChannel();
    nextNs = sim.nowNs() + downNs;
    sim.event(name, "crashes");
  }

  /** Restarts the client if it is down, and exempts it from the run's limit on operations. */
  void keepOffering() {
    isUnlimited = true;
    nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
  }

  /** Returns the time at which the latest answered operation was first offered. */
  long lastAnsweredOfferNs() {
    return lastAnsweredOfferNs;
  }

  String name() {
    return name;
  }

  /** Stops offering new operations, and restarts the client if it is down. */
  void heal() {
    isStopped = true;
    nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
  }

  boolean isIdle() {
    return isUp && isOpen && oldest == next && !hasRetry() && !isAsking();
  }

  SimSubscriber subscriber() {
    return subscriber;
  }

  String channel() {
    return channel;
  }

  private void nextChannel() {
    starts++;
    channel = index + ":" + starts;
  }

  int endpoint() {
    return endpoint;
  }

  long nextNs() {
    return nextNs;
  }

  @Override
  public String toString() {
    return name
        + (isOpen ? " open" : " not open")
        + ", unanswered "
        + (next - oldest)
        + ", lost "
        + lost
        + ", "
        + subscriber;
  }
}
