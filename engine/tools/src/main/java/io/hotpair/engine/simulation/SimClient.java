package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.client.AnsweredPolicy;
import io.hotpair.engine.internal.client.Following;
import io.hotpair.engine.internal.client.SendAgainPolicy;
import io.hotpair.engine.internal.session.NameRequest;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.transport.AnswerAdapter;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameReceiver;
import io.hotpair.transport.IngressPublisher;
import io.hotpair.transport.SendResult;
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
 * operations within its window, and accepts the first answer to each operation. {@link
 * SendAgainPolicy} decides what to retransmit, and the client sends that in batches of random size.
 * {@link AnsweredPolicy} decides when to acknowledge answers.
 *
 * <p>A named client also simulates its callers, which survive the client's crashes. The callers
 * repeat every request that the reopened session reports as not applied. Request n therefore always
 * has client sequence n, and {@link History} checks all sessions of the name as one session.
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

  private final World world;
  private final int index;
  private final int endpoint;
  private final String name;
  private final Chance chance;
  private final SimFollower follower;
  private final SimQuestions questions;

  /** Null for an anonymous client. */
  private final SimName sessionName;

  private final long[] atLeast = new long[Swarm.SESSION_WINDOW];
  private final long[] offeredNs = new long[Swarm.SESSION_WINDOW];
  private final boolean[] isAnswered = new boolean[Swarm.SESSION_WINDOW];
  private final byte[][] operations = new byte[Swarm.SESSION_WINDOW][];
  private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
  private final List<Frame> first = new ArrayList<>();
  private final IngressPublisher ingress;
  private final FrameReceiver receiver;
  private Station station;
  private SendAgainPolicy sendAgain;
  private AnsweredPolicy answeredPolicy;
  private int firstNodeId;
  private boolean isUp;
  private boolean isOpen;
  private boolean isStopped;
  private boolean isDelayingFrames;
  private int starts;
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
      World world, int index, int endpoint, boolean isAsking, boolean isNamed, Chance chance) {
    this.world = world;
    this.index = index;
    this.endpoint = endpoint;
    this.chance = chance;
    name = "client-" + index;
    ClusterId cluster = new ClusterId((other, source) -> {});
    cluster.set(Swarm.CLUSTER_ID);
    ingress = new IngressPublisher(new SimSink(StreamType.INGRESS, cluster, this::send));
    receiver = new FrameReceiver(new AnswerAdapter(this::onFrame, world.rejections(), cluster));
    follower = new SimFollower(world, name, index % 2 == 0 ? index : -1);
    questions = isAsking ? new SimQuestions(world, name, chance.split()) : null;
    sessionName = isNamed ? new SimName(name, this::onNameOpened) : null;
  }

  void step() {
    long nowNs = world.nowNs();
    nextNs = nowNs + chance.about(world.swarm().stepNs());
    if (!isUp) {
      isUp = true;
      station = world.network().join(endpoint);
      world.network().restart(endpoint, nowNs);
      begin();
      return;
    }
    world.network().poll(endpoint, StreamType.ANSWERS, LIMIT, nowNs, this::receive);
    if (!isOpen) {
      open(nowNs);
    } else {
      keepAlive(nowNs);
      offer(nowNs);
      if (questions != null) {
        questions.onTime(ingress, isStopped, nowNs);
      }
      follower.onTime(ingress, channel());
    }
  }

  private void begin() {
    starts++;
    sessionId = index * 1_000_000L + starts;
    first.clear();
    isOpen = false;
    if (sessionName == null) {
      oldest = 1;
    } else {
      sessionName.onBegin();
      world.history().continues(sessionId, index);
    }
    next = oldest;
    follower.start(sessionId);
    if (questions != null) {
      questions.begin(sessionId);
    }
    sendAgain = new SendAgainPolicy(SEND_AGAIN_NS);
    answeredPolicy = new AnsweredPolicy(world.swarm().secondAnswerNs());
    nextOpenNs = world.nowNs();
    lastAnswerNs = world.nowNs();
    world.event(name, "begins session #", sessionId);
  }

  private void open(long nowNs) {
    if (nowNs - lastAnswerNs > world.swarm().sessionTimeoutNs()) {
      lose(); // The session may have been opened and closed again, with both replies lost.
    }
    if (nowNs >= nextOpenNs) {
      nextOpenNs = nowNs + OPEN_INTERVAL_NS;
      NameRequest request = sessionName == null ? null : sessionName.request();
      if (request == null) {
        ingress.sessionOpen(sessionId, 1, channel(), Swarm.CLUSTER_NAME);
      } else if (request.action() == NameAction.OPEN && isFaulty(DEATH_WHILE_OPENING)) {
        sendLate(() -> ingress.sessionName(sessionId, request.encode()));
        crash(chance.about(OPEN_INTERVAL_NS));
      } else {
        ingress.sessionName(sessionId, request.encode());
      }
    }
  }

  private boolean isFaulty(double probability) {
    return !isStopped && world.swarm().has(Fault.CLIENT_CRASH) && chance.happens(probability);
  }

  /**
   * Delays the frames that the action sends, probably until the next session has opened the name.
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
    world.event(name, "opens its name after #", session.lastApplied());
    sendAgain.begin(oldest, next, world.nowNs());
    isOpen = true;
  }

  /**
   * Returns whether a request that an earlier session did not apply has yet to be offered again.
   */
  private boolean hasRetry() {
    return sessionName != null && next <= number;
  }

  private void sayAnswered(boolean isOffering, long nowNs) {
    if (answeredPolicy.isDue(oldest - 1, isOffering, nowNs)) {
      answeredPolicy.onSaid(oldest - 1, nowNs);
      ingress.answered(sessionId, oldest - 1, firstNodeId);
    }
  }

  private void keepAlive(long nowNs) {
    sayAnswered(false, nowNs);
    if (nowNs >= nextKeepAliveNs) {
      nextKeepAliveNs = nowNs + KEEP_ALIVE_NS;
      ingress.keepAlive(sessionId);
    }
    if (oldest == next && !isAsking()) {
      lastAnswerNs = nowNs;
    } else if (nowNs - lastAnswerNs > world.swarm().sessionTimeoutNs()) {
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
    long end = Math.min(sendAgain.end(), from + 1 + chance.below(Swarm.SESSION_WINDOW));
    for (long at = from; at < end; at++) {
      if (!isAnswered[slot(at)]) {
        sendOffer(at);
      }
    }
    sendAgain.onSentBefore(end);
  }

  private void offer(long nowNs) {
    boolean isFull = next - oldest >= Swarm.SESSION_WINDOW;
    if (nowNs < nextOfferNs
        || isFull
        || sendAgain.isUnderWay(oldest)
        || (!hasRetry() && (isStopped || !(isUnlimited || world.offerOne())))) {
      return;
    }
    if (oldest == next) {
      sendAgain.onProgress(nowNs);
    }
    nextOfferNs = nowNs + chance.about(world.swarm().thinkNs());
    if (!hasRetry()) {
      newOperation();
    }
    sayAnswered(true, nowNs);
    sendOffer(next);
    next++;
  }

  private void newOperation() {
    byte[] bytes = new byte[SimService.OPERATION_LENGTH];
    buffer.wrap(bytes);
    buffer.putLong(0, index, ByteOrder.LITTLE_ENDIAN);
    buffer.putLong(8, ++number, ByteOrder.LITTLE_ENDIAN);
    long key = chance.below(SimService.KEYS);
    if (world.swarm().has(Fault.TIMER_MOVE) && chance.happens(0.5)) {
      key += SimService.KEYS * (1 + chance.below(SimService.TIMER_REQUESTS));
    }
    if (world.swarm().has(Fault.LONG_ANSWER) && chance.happens(0.004)) {
      key = SimService.LONG_ANSWER;
    }
    buffer.putLong(16, key, ByteOrder.LITTLE_ENDIAN);
    buffer.putLong(24, chance.anyLong(), ByteOrder.LITTLE_ENDIAN);
    int slot = slot(next);
    operations[slot] = bytes;
    atLeast[slot] = world.lastHeardAnswer();
    offeredNs[slot] = world.nowNs();
    isAnswered[slot] = false;
  }

  private boolean isAsking() {
    return questions != null && questions.isOpen();
  }

  private static int slot(long clientSequence) {
    return (int) clientSequence & (Swarm.SESSION_WINDOW - 1);
  }

  private void sendOffer(long clientSequence) {
    buffer.wrap(operations[slot(clientSequence)]);
    ingress.offer(sessionId, clientSequence, buffer, 0, buffer.capacity());
  }

  private SendResult send(Frame frame) {
    if (isDelayingFrames) {
      for (int node = 0; node < world.swarm().nodes(); node++) {
        long atNs = world.nowNs() + chance.about(MEAN_LATE_NS);
        world.network().stray(endpoint, StreamType.INGRESS, node, List.of(frame), atNs);
      }
      return SendResult.SENT;
    }
    boolean isOfSession =
        !frame.is(KeepAliveDecoder.TEMPLATE_ID) && !frame.is(FollowDecoder.TEMPLATE_ID);
    if (first.size() < FIRST && isOfSession) {
      first.add(frame);
    }
    world.sendIngress(station, frame);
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
      follower.onAnswer(answer);
    } else {
      onAnswer(answer);
    }
  }

  private void onAnswer(Answer answer) {
    lastAnswerNs = world.nowNs();
    switch (answer.status()) {
      case OK, REPEAT -> {
        if (questions != null) {
          questions.onSeen(answer.sequence(), answer.bytes());
        }
        take(answer);
      }
      case QUERY_ANSWERED -> questions.onAnswer(answer);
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
          nextOpenNs = world.nowNs();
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
    world.onHeardAnswer(answer.sequence());
    world.event(name, "receives answer # with sequence #", clientSequence, answer.sequence());
    while (oldest < next && isAnswered[slot(oldest)]) {
      oldest++;
      sendAgain.onProgress(world.nowNs());
    }
  }

  /** Replaces a lost session. The outcome of its unanswered operations is unknown. */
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
    for (int node = 0; node < world.swarm().nodes(); node++) {
      if (chance.happens(0.3)) {
        long atNs = world.nowNs() + chance.about(MEAN_LATE_NS);
        world.network().stray(endpoint, StreamType.INGRESS, node, late, atNs);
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
    station.die(chance, world.nowNs());
    starts++;
    nextNs = world.nowNs() + downNs;
    world.event(name, "crashes");
  }

  /** Restarts the client if it is down, and exempts it from the run's limit on operations. */
  void keepOffering() {
    isUnlimited = true;
    nextNs = Math.min(nextNs, world.nowNs() + world.swarm().stepNs());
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
    nextNs = Math.min(nextNs, world.nowNs() + world.swarm().stepNs());
  }

  boolean isContent() {
    return isUp && isOpen && oldest == next && !hasRetry() && !isAsking();
  }

  SimFollower follower() {
    return follower;
  }

  String channel() {
    return index + ":" + starts;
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
        + follower;
  }
}
