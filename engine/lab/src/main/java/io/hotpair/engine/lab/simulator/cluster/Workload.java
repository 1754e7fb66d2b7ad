package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.client.ClientSession;
import io.hotpair.engine.kernel.client.QueryMode;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.state.ReplyCache;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.SessionName;
import io.hotpair.transport.message.AnswerHandler;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The callers of one client. They submit operations and queries, and check what the {@link
 * ClientSession} reports. Each query asks for the number of applied operations.
 *
 * <p>The callers of a named client survive its crashes, and repeat every request that the reopened
 * session reports as not applied. The n-th request therefore always has client sequence n, and
 * {@link History} checks all sessions of the name as one session.
 */
final class Workload implements SessionListener {
  private static final double RELEASE = 0.004;

  /** The share of queries that several callers ask at once. */
  private static final double QUERY_BURST = 0.15;

  private static final int LONGEST_QUERY_BURST = 12;

  /** An operation, and the highest sequence that any client had received before it was offered. */
  private record Request(DirectBuffer bytes, long after, long offeredNs) {}

  /** A query, and the lowest count that its answer may contain. */
  private record Query(QueryMode mode, long leastCount, boolean isValid) {}

  private final SimRun sim;
  private final int index;
  private final String name;
  private final boolean isAsking;
  private final boolean isNamed;
  private final SimRandom random;
  private final OutputConsumer consumer;

  /**
   * The unanswered requests. The current session has accepted the first {@link #offered} of them.
   */
  private final List<Request> requests = new ArrayList<>();

  private int offered;
  private long answered;
  private long created;

  /** The highest client sequence whose answer has arrived, even out of order. */
  private long arrived;

  /** Answers to sessions before this one belong to a name that was released. */
  private long firstSessionId;

  private long nextOfferNs;
  private long lastAnsweredOfferNs = -1;

  /** The query that no node has answered yet, or null. */
  private Query query;

  /** The query of which copies may still be in flight, or null. */
  private Query asked;

  private long seenCount;
  private long nextQueryNs;
  private boolean isUnlimited;
  private boolean isFlooding;
  private boolean isBurstDue;

  /** The operations to offer although the client has stopped. */
  private int extra;

  /** How often the client has begun to release its name, and how often it has had to abandon it. */
  private int releases;

  private int abandonedNames;
  private boolean isReleasing;

  /** The running process's latest named session, or null. */
  private NamedSession previous;

  Workload(
      SimRun sim,
      int index,
      boolean isAsking,
      boolean isNamed,
      OutputConsumer consumer,
      SimRandom random) {
    this.consumer = consumer;
    this.sim = sim;
    this.index = index;
    this.isAsking = isAsking;
    this.isNamed = isNamed;
    this.random = random;
    name = "client-" + index;
  }

  /** Prepares for a new session, and returns its name, or null if the client is anonymous. */
  SessionName begin(boolean isNewProcess) {
    query = null;
    asked = null;
    seenCount = 0;
    offered = 0;
    if (!isNamed) {
      requests.clear(); // their outcome stays unknown
      answered = 0;
      return null;
    }
    abandonedNames += isReleasing ? 1 : 0; // the outcome of the release is unknown
    isReleasing = false;
    if (isNewProcess) {
      previous = null;
    }
    return (previous == null ? SessionName.of(name + "." + abandonedNames) : previous.resume())
        .withAnswersAfter(answered);
  }

  /**
   * Identifies the sessions that share their client sequences. A release starts a new numbering.
   */
  long numbering() {
    return (long) releases << Integer.SIZE | index;
  }

  private void release(ClientSession session) {
    session.releaseName();
    isReleasing = true;
    releases++;
    previous = null;
    answered = 0;
    created = 0;
    arrived = 0;
    firstSessionId = session.id() + 1;
  }

  @Override
  public void onNameReleased() {
    if (!isReleasing) {
      onNameRefused("it was released without a request");
    }
    isReleasing = false;
    sim.reach(Situation.NAME_RELEASED);
  }

  /** Submits what is due. With {@code isStopped}, only repeats earlier requests. */
  void submit(ClientSession session, boolean isStopped) {
    long nowNs = sim.nowNs();
    if (session.requests().queriesInFlight() == 0) {
      asked = null;
    }
    if (isNamed && !isStopped && isIdle() && random.happens(RELEASE)) {
      release(session);
      return;
    }
    while (isFlooding && offer(session, false)) {
      // until the window is full
    }
    if (nowNs >= nextOfferNs) {
      offerSome(session, isStopped);
    }
    if (isAsking && nowNs >= nextQueryNs && asked == null) {
      nextQueryNs = nowNs + random.about(sim.parameters().thinkNs());
      if (query == null && !isStopped) {
        boolean isLinearizable = random.happens(0.5);
        query =
            new Query(
                isLinearizable ? QueryMode.LINEARIZABLE : unsequencedMode(),
                isLinearizable ? sim.received().lastReceivedCount() : seenCount,
                !random.happens(0.05));
      }
      if (query != null) { // a query is refused, and repeated here, until all nodes support it
        ask(session);
      }
    }
  }

  /** A burst can fill the window of queries, and a node's queue of back-pressured messages. */
  private void ask(ClientSession session) {
    asked = query;
    long copies = random.happens(QUERY_BURST) ? random.scaled(2, LONGEST_QUERY_BURST) : 1;
    for (int i = 0; i < copies; i++) {
      int length = asked.isValid() ? 0 : 1 + random.below(SimService.INVALID_QUERIES);
      session.query(new UnsafeBuffer(new byte[length]), 0, length, asked.mode());
    }
  }

  /** Offers one operation, or a burst that travels as a batch. */
  private void offerSome(ClientSession session, boolean isStopped) {
    boolean isBurst = isBurstDue || random.happens(sim.parameters().sizes().load().burstShare());
    isBurstDue = false;
    long wanted = isBurst ? random.scaled(2, 2L * session.config().window()) : 1;
    int count = 0;
    while (count < wanted && offer(session, isStopped)) {
      count++;
    }
    // Bursts change the shape of the load more than its rate.
    nextOfferNs += count * sim.parameters().thinkNs() / 3;
  }

  private QueryMode unsequencedMode() {
    return sim.parameters().deployment().hasOutputs() && random.happens(0.5)
        ? consumer.queryMode()
        : QueryMode.ORDINARY;
  }

  private boolean offer(ClientSession session, boolean isStopped) {
    if (offered == requests.size()) {
      if (extra > 0) {
        extra--;
      } else if (isStopped
          || sim.faults().isIdle()
          || !(isUnlimited || isFlooding || sim.offerOne())) {
        return false;
      }
      requests.add(new Request(newOperation(), sim.received().lastReceivedAnswer(), sim.nowNs()));
    }
    DirectBuffer operation = requests.get(offered).bytes();
    if (session.offer(operation, 0, operation.capacity()) > 0) {
      offered++;
      nextOfferNs = sim.nowNs() + random.about(sim.parameters().thinkNs());
      return true;
    }
    return false;
  }

  private DirectBuffer newOperation() {
    long key = random.below(SimService.KEYS);
    if (sim.parameters().has(Fault.TIMER_MOVE) && random.happens(0.5)) {
      key += SimService.KEYS * (1 + random.below(SimService.TIMER_REQUESTS));
    }
    if (sim.parameters().has(Fault.LONG_ANSWER) && random.happens(0.004)) {
      key = SimService.LONG_ANSWER;
    }
    if (sim.parameters().has(Fault.REJECTED_OPERATION) && random.happens(0.05)) {
      key = SimService.REJECTED;
    }
    if (sim.parameters().has(Fault.SKIPPED_OPERATION) && !isFlooding && random.happens(0.003)) {
      key = SimService.POISON;
    }
    return new UnsafeBuffer(padded(SimService.operation(index, ++created, key, random.anyLong())));
  }

  /** Operations of different lengths end at different places in slots, batches and datagrams. */
  private byte[] padded(byte[] operation) {
    int longest = sim.parameters().sizes().load().longestOperation();
    if (longest == 0 || random.happens(0.5)) {
      return operation;
    }
    byte[] padded = Arrays.copyOf(operation, (int) random.between(operation.length, longest));
    for (int i = operation.length; i < padded.length; i++) {
      padded[i] = (byte) (created + i);
    }
    return padded;
  }

  /** Returns a handler that inspects each message before the session filters it. */
  AnswerHandler tap(AnswerHandler session) {
    return (nodeId, status, id, number, sequence, buffer, offset, length) -> {
      switch (status) {
        case OK, REPEAT, NO_ANSWER, SKIPPED -> {
          if (id >= firstSessionId) {
            arrived = Math.max(arrived, number);
          }
        }
        case SESSION_UNKNOWN, NULL_VAL -> throw violation("answers", "receives " + status);
        default -> {}
      }
      session.onAnswer(nodeId, status, id, number, sequence, buffer, offset, length);
    };
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    complete(clientSequence, sequence);
    if (isAsking
        && length > 0) { // before rules version 12, a skipped operation has an empty answer
      onCount(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
    }
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    if (reason.equals(ReplyCache.EVICTED)) {
      onEvicted(clientSequence);
    } else if (!SimService.isLongAnswer(complete(clientSequence, sequence).bytes(), 0)) {
      throw violation("answers", "is refused a short answer");
    }
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    if (!SimService.isPoison(complete(clientSequence, sequence).bytes())) {
      throw violation("answers", "receives SKIPPED without an operator skip");
    }
  }

  private void onEvicted(long clientSequence) {
    EvictionCheck.require(sim, name, offered);
    next(clientSequence);
    sim.event(name, "has lost the evicted answer #", clientSequence);
  }

  private Request next(long clientSequence) {
    if (offered == 0 || clientSequence != answered + 1) {
      throw violation("answers", "receives answer " + clientSequence + " after " + answered);
    }
    offered--;
    answered++;
    return requests.remove(0);
  }

  private Request complete(long clientSequence, long sequence) {
    Request request = next(clientSequence);
    if (sequence <= request.after()) {
      throw violation(
          "linearizable", "was answered at " + sequence + ", but offered after " + request.after());
    }
    lastAnsweredOfferNs = request.offeredNs();
    sim.received().onAnswerReceived(sequence);
    sim.event(name, "receives answer # with sequence #", clientSequence, sequence);
    return request;
  }

  @Override
  public void onQueryAnswer(
      long number, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    if (!asked.isValid()) {
      throw violation("misuse-is-refused", "receives an answer to an invalid query");
    }
    String sender = isNamed ? previous.name() : "";
    if (buffer.getInt(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN) != sender.hashCode()) {
      throw violation("queries-have-their-sender", "is not answered as '" + sender + "'");
    }
    long count = buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    if (count < asked.leastCount()) {
      throw violation(
          asked.mode().isSequenced() ? "linearizable" : "reads-its-writes",
          "reads " + count + " operations, but " + asked.leastCount() + " were answered before");
    }
    query = null;
    onCount(count);
  }

  @Override
  public void onQueryAnswer(
      long number,
      long sequence,
      int nodeId,
      SessionListener.LastOutput last,
      DirectBuffer answer) {
    onQueryAnswer(number, sequence, nodeId, answer, 0, answer.capacity());
    consumer.onState(sequence, last, random.happens(0.2));
  }

  @Override
  public void onQueryRefused(long number, String reason) {
    if (!asked.isValid()) {
      query = null;
    } else if (reason.contains("has already failed")) {
      throw violation("answers", "is refused a valid query: " + reason);
    }
  }

  private void onCount(long count) {
    seenCount = Math.max(seenCount, count);
    sim.received().onCountReceived(count);
  }

  @Override
  public void onNameOpened(NamedSession session) {
    if (session.firstRedelivered() != answered + 1
        || session.lastApplied() < arrived
        || session.lastApplied() > created) {
      throw violation(
          "names-settle-outcomes", "has " + answered + " of " + created + " answers: " + session);
    }
    previous = session;
    offered = (int) (session.lastApplied() - answered);
    sim.event(name, "opens its name after #", session.lastApplied());
  }

  /** A client runs one process at a time, so the cluster must never fence that process (C2). */
  @Override
  public void onFenced(long lastApplied, String reason) {
    onNameRefused(reason);
  }

  @Override
  public void onNameRefused(String reason) {
    throw violation("live-clients-keep-their-name", "loses its name: " + reason);
  }

  private Violation violation(String invariant, String what) {
    return new Violation(invariant, name + " " + what);
  }

  /** Exempts this client from the run's limit on operations. */
  void removeLimit() {
    isUnlimited = true;
  }

  /** Sets whether the callers keep the session's window full. */
  void flood(boolean value) {
    isFlooding = value;
  }

  void burst() {
    isBurstDue = true;
    nextOfferNs = 0;
  }

  void offerMore(int operations) {
    extra = operations;
  }

  long lastAnsweredOfferNs() {
    return lastAnsweredOfferNs;
  }

  boolean isIdle() {
    return requests.isEmpty() && query == null && asked == null && extra == 0;
  }

  @Override
  public String toString() {
    return "unanswered " + requests.size() + (query == null ? "" : " and a query");
  }
}
