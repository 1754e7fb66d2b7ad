package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.link.LinkIngress;
import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.internal.session.NameRequest;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * What clients send, on every node. The primary has it sequenced, each session's operations once
 * and in order; the others remember it until a record carries it. Methods that return false have
 * done nothing: the caller is to come again with the same, as there is no room now. Buffers are
 * valid only during a call. Sequencing thread.
 */
public final class IngressFeed implements LinkIngress {
  private static final long NEVER = Long.MIN_VALUE;

  /**
   * Operations in one go that were remembered. Their answers go out before the next are sequenced:
   * all at once would be the first time that this node runs the code of a primary, slowly, while
   * hundreds of clients wait for the first.
   */
  private static final int DRAIN_LIMIT = 32;

  /** More than arrive in a turn. */
  private static final int TRIM_LIMIT = 4096;

  private final ReplicaProtocol protocol;
  private final ClientSequences clientSequences;
  private final PendingOperations pending;
  private final ClientRelay relay;
  private final SlotPublisher publisher;
  private final int maxOperationLength;
  private final LongConsumer hear;
  private final LongConsumer hearInProcess;
  private final LongPredicate isLive;
  private final SharedRole sharedRole;
  private final int maxSessions;
  private final long sessionTimeoutNs;
  private final StageObserver observer;
  private final Long2LongHashMap heardAtNs = new Long2LongHashMap(NEVER);
  private final PendingOperations.Taker pendingTaker = this::sequence;
  private long nowNs;
  private Standstill standstill;

  /** True while the message in hand comes from a standby instead of its client. */
  private boolean isRelayed;

  /** The predicate says whether a session's client is in this process, and may still offer. */
  public IngressFeed(
      OperationRing ring,
      ReplicaProtocol protocol,
      ClientSequences clientSequences,
      LongPredicate isLive,
      SharedRole sharedRole,
      RelayOutput relayOutput,
      PipelineSettings settings,
      StageObserver observer) {
    this.protocol = protocol;
    this.clientSequences = clientSequences;
    this.isLive = isLive;
    this.sharedRole = sharedRole;
    pending = new PendingOperations(settings.pendingCapacity(), clientSequences);
    maxSessions = settings.maxSessions();
    relay = new ClientRelay(protocol, clientSequences, pending, relayOutput, maxSessions);
    sessionTimeoutNs = settings.sessionTimeoutNs();
    this.observer = observer;
    publisher = new SlotPublisher(ring);
    maxOperationLength = ring.maxPayloadLength();
    hear = sessionId -> heardAtNs.put(sessionId, nowNs);
    hearInProcess = this::hearInProcess;
    // There is no session yet. What a promotion uses is loaded here, and not while clients wait.
    onPromoted();
  }

  /** A client offers an operation. */
  public boolean onOffer(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    long last = clientSequences.last(sessionId);
    if (last == ClientSequences.UNKNOWN || length > maxOperationLength) {
      return true;
    }
    heardAtNs.put(sessionId, nowNs);
    observer.on(StageObserver.Stage.INGRESS, sessionId, clientSequence, 0);
    if (clientSequence <= last) {
      // A relayed copy is no sign that the client has missed its answer.
      if (!isRelayed && clientSequences.onSeen(sessionId, clientSequence)) {
        publisher.repeatRequest(sessionId, clientSequence);
      }
      return true;
    }
    if (standstill != null) {
      return false;
    }
    if (protocol.isSequencing()) {
      boolean isDone = sequence(sessionId, clientSequence, buffer, offset, length);
      if (isDone && !isRelayed) {
        clientSequences.onSeen(sessionId, clientSequence);
      }
      return isDone;
    }
    boolean isRepeat = clientSequences.onSeen(sessionId, clientSequence);
    if (!isRepeat) {
      pending.add(sessionId, clientSequence, buffer, offset, length);
    }
    relay.onOperation(sessionId, clientSequence, isRepeat, buffer, offset, length);
    return true;
  }

  @Override
  public boolean openLink(long sessionId, String source) {
    if (clientSequences.last(sessionId) != ClientSequences.UNKNOWN) {
      return true;
    }
    if (protocol.isSequencing() && publisher.sessionOpen(sessionId, 0, source)) {
      clientSequences.onTaken(RecordKind.SESSION_OPEN, sessionId, 0);
    }
    return false;
  }

  @Override
  public boolean onLinked(
      long sessionId, long before, long number, DirectBuffer buffer, int length) {
    long last = clientSequences.last(sessionId);
    if (number <= last) {
      return true;
    }
    if (!protocol.isSequencing()) {
      pending.add(sessionId, number, buffer, 0, length);
      return true;
    }
    // If it is not the next one, what is missing between them was forgotten: it is followed again.
    return before != last || publish(sessionId, number, buffer, 0, length);
  }

  @Override
  public boolean hasForgotten(long sessionId, long number) {
    return protocol.isSequencing()
        && number > clientSequences.last(sessionId)
        && (pending.isEmpty() || standstill != null);
  }

  /**
   * Sequences an operation if it is the next of its session; one out of turn its client will
   * repeat.
   */
  private boolean sequence(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return clientSequence != clientSequences.last(sessionId) + 1
        || publish(sessionId, clientSequence, buffer, offset, length);
  }

  private boolean publish(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    if (!publisher.operation(sessionId, clientSequence, buffer, offset, length)) {
      return false;
    }
    clientSequences.onTaken(RecordKind.OPERATION, sessionId, clientSequence);
    return true;
  }

  /** A client opens a session, whose id it has chosen above 0, or repeats that. */
  public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    if (noteAlive(sessionId)) {
      publisher.repeatRequest(sessionId, 0);
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionOpen(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (standstill != null) {
      standstill.onSessionOpen(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (sessionId <= 0
        || clientSequences.isClosed(sessionId)
        || responseChannel.length() > maxOperationLength / 2) {
      return true;
    }
    if (sharedRole.lackForClients() != null || clientSequences.remoteSessions() >= maxSessions) {
      publisher.refusal(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (!publisher.sessionOpen(sessionId, responseStreamId, responseChannel)) {
      return false;
    }
    heardAtNs.put(sessionId, nowNs);
    clientSequences.onTaken(RecordKind.SESSION_OPEN, sessionId, 0);
    return true;
  }

  /**
   * A client asks something that changes nothing. If there is no room the question is forgotten,
   * and comes again. The state must have reached {@code atLeast}; it is asked again if nobody has
   * answered in time.
   */
  public void onQuery(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      DirectBuffer buffer,
      int offset,
      int length) {
    if (hearQuery(sessionId, length)) {
      // A relayed client may not reach the standby that normally answers first.
      boolean isDue = isAgain || relay.isRelayed(sessionId);
      publisher.query(SlotState.LOCAL, sessionId, number, atLeast, isDue, buffer, offset, length);
    }
  }

  /** A client sends a linearizable query, which the primary sequences like an operation. */
  public boolean onSequencedQuery(
      long sessionId, long number, boolean isAgain, DirectBuffer buffer, int offset, int length) {
    if (!hearQuery(sessionId, length)) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onQuery(sessionId, number, isAgain, buffer, offset, length);
      return true;
    }
    return standstill != null
        || publisher.query(
            SlotState.UNSEQUENCED, sessionId, number, 0, isAgain, buffer, offset, length);
  }

  /** Whether there is a session for it, and room in a record. */
  private boolean hearQuery(long sessionId, int queryLength) {
    return noteAlive(sessionId) && queryLength + QueryEncoder.BLOCK_LENGTH <= maxOperationLength;
  }

  /**
   * A client opens, resumes or releases the name of its session. Only the primary acts on that, and
   * the client repeats the request until it gets a reply.
   */
  public boolean onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    if (!noteAlive(sessionId) || standstill != null) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionName(sessionId, buffer, offset, length);
      return true;
    }
    NameRequest request = NameRequest.decode(buffer, offset, length);
    return request == null || publisher.sessionName(sessionId, request);
  }

  /** A client sends a keep-alive message; returns whether it has a session. */
  public boolean onKeepAlive(long sessionId) {
    relay.onKeepAlive(sessionId);
    return noteAlive(sessionId);
  }

  /** Any message of a client has arrived; returns whether it has a session. */
  boolean noteAlive(long sessionId) {
    boolean isKnown = clientSequences.last(sessionId) != ClientSequences.UNKNOWN;
    if (isKnown) {
      heardAtNs.put(sessionId, nowNs);
    }
    return isKnown;
  }

  /** A client closes its session. */
  public boolean onSessionClose(long sessionId) {
    long last = clientSequences.last(sessionId);
    if (last == ClientSequences.UNKNOWN) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionClose(sessionId);
      return true;
    }
    if (standstill != null || !publisher.sessionClose(sessionId, last)) {
      return false;
    }
    heardAtNs.remove(sessionId);
    clientSequences.onTaken(RecordKind.SESSION_CLOSE, sessionId, last);
    return true;
  }

  ClientRelay relay() {
    return relay;
  }

  /** A new primary sequences its pending operations before it takes relayed ones. */
  boolean isReadyForRelayed() {
    return protocol.isSequencing() && pending.isEmpty();
  }

  /** Runs a delivery that passes one relayed message to this class, and returns its result. */
  boolean takeRelayed(BooleanSupplier delivery) {
    isRelayed = true;
    try {
      return delivery.getAsBoolean();
    } finally {
      isRelayed = false;
    }
  }

  /** When the last message of a session arrived, directly or relayed. */
  long receivedAtNs(long sessionId) {
    return heardAtNs.get(sessionId);
  }

  /** Nothing is to be sequenced for clients now, and this tells them why; null if all is. */
  void standStill(Standstill now) {
    standstill = now;
  }

  /**
   * Sequences what was remembered, if this node is the primary; forgets what records have carried,
   * if not. Returns true if new ingress may be polled: what was remembered goes first.
   */
  public boolean onDuty() {
    if (pending.isEmpty()) {
      return true;
    }
    if (protocol.isSequencing()) {
      return pending.drain(pendingTaker, DRAIN_LIMIT);
    }
    pending.trim(TRIM_LIMIT);
    return true;
  }

  /** Time passes: cheap, to be called in every duty cycle. */
  public void onTime(long timeNs) {
    nowNs = timeNs;
  }

  /** On a new primary: every session counts as heard just now. */
  public void onPromoted() {
    clientSequences.forEachSession(hear);
  }

  /**
   * Now and then while nothing is taken: signs of life wait behind operations, so everybody's
   * silence begins anew.
   */
  void onStandstill() {
    onPromoted();
    if (standstill != null) {
      standstill.remind();
    }
  }

  /**
   * Links are always there; clients in this process are as long as they can be used. Those of
   * another one, or of one that died, cannot go on while this node is the primary: they are silent.
   */
  private void hearInProcess(long sessionId) {
    if (LinkSession.isLink(sessionId)
        || (sessionId < 0 && (isLive.test(sessionId) || !heardAtNs.containsKey(sessionId)))) {
      heardAtNs.put(sessionId, nowNs);
    }
  }

  /** Ends the sessions of clients that were silent for too long, on the primary; now and then. */
  public void expireSessions() {
    if (!protocol.isSequencing()) {
      forgetClosedSessions();
      return;
    }
    clientSequences.forEachSession(hearInProcess);
    Long2LongHashMap.EntryIterator entries = heardAtNs.entrySet().iterator();
    while (entries.hasNext()) {
      entries.next();
      if (nowNs - entries.getLongValue() > sessionTimeoutNs) {
        long sessionId = entries.getLongKey();
        long last = clientSequences.last(sessionId);
        if (last == ClientSequences.UNKNOWN || publisher.sessionClose(sessionId, last)) {
          clientSequences.onTaken(RecordKind.SESSION_CLOSE, sessionId, last);
          entries.remove();
        }
      }
    }
  }

  /** A standby does not expire sessions, so its table would otherwise grow with each of them. */
  private void forgetClosedSessions() {
    Long2LongHashMap.KeyIterator ids = heardAtNs.keySet().iterator();
    while (ids.hasNext()) {
      if (clientSequences.last(ids.nextValue()) == ClientSequences.UNKNOWN) {
        ids.remove();
      }
    }
  }
}
