package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.PositionRequest;
import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.model.WireVersion5;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.Offers;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RefusalCause;
import io.hotpair.engine.kernel.node.ring.RepeatRequest;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.SlotState;
import io.hotpair.engine.kernel.node.ring.WaitingRequests;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.WindowField;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Handles client messages on every node. The primary sequences each session's operations once and
 * in order. A standby keeps each operation until the corresponding record arrives.
 *
 * <p>A handler that returns false has done nothing because of back pressure. The caller must retry
 * with the same message. Buffers are valid only during a call. Used on the sequencing thread.
 */
public final class IngressFeed {

  private final ReplicaProtocol protocol;
  private final ClientSequences clientSequences;
  private final PendingOperations pending;
  private final ClientRelay relay;
  private final SlotPublisher publisher;
  private final WaitingRequests waiting;
  private final BacklogWatch backlog;
  private final int maxOperationLength;
  private final SessionTimeouts timeouts;
  private final IntSupplier rules;
  private final SharedRole sharedRole;
  private final HostConditions host;
  private final ClientNotifier notifier;
  private final AnswerAddresses addresses;
  private final int maxSessions;
  private final int window;
  private final Limit drained;
  private final Limit trimmed;
  private final StageObserver observer;
  private final Offers arrived = new Offers();
  private final Consumer<Offers> pendingTaker = this::sequence;
  private final LongPredicate pendingCloser = this::closePending;
  private final LongPredicate expiredCloser = this::closeExpired;
  private long nowNs;
  private boolean isIntakePaused;

  /** True while the current message comes from a standby instead of directly from its client. */
  private boolean isRelayed;

  /**
   * Creates the feed.
   *
   * @param isLive tests whether a session's client is in this process and can still offer
   *     operations.
   * @param rules supplies the version of Hotpair's rules at the end of the journal.
   */
  public IngressFeed(
      OperationRing ring,
      ReplicaProtocol protocol,
      LongPredicate isLive,
      IntSupplier rules,
      SharedRole sharedRole,
      HostConditions host,
      Egress egress,
      PipelineSettings settings,
      NodePorts ports) {
    this.protocol = protocol;
    clientSequences = ring.clientSequences();
    timeouts = new SessionTimeouts(clientSequences, isLive);
    this.rules = rules;
    this.sharedRole = sharedRole;
    this.host = host;
    notifier = egress.notifier();
    addresses = egress.addresses();
    pending = new PendingOperations(settings.pendingCapacity(), clientSequences);
    maxSessions = settings.maxSessions();
    drained = settings.capacities().get(Capacity.DRAINED_PER_CYCLE);
    trimmed = settings.capacities().get(Capacity.TRIMMED_PER_CYCLE);
    window = settings.configuration().sessionWindow();
    relay =
        new ClientRelay(
            protocol,
            clientSequences,
            pending,
            ports.network(),
            maxSessions,
            settings.capacities());
    observer = ports.events().stages();
    publisher = new SlotPublisher(ring);
    waiting = new WaitingRequests(ring);
    backlog = new BacklogWatch(ring, notifier, settings.sessionTimeoutNs());
    maxOperationLength = ring.maxPayloadLength();
    // There are no sessions yet. This call loads the promotion code now, instead of during a
    // failover.
    onPromoted();
  }

  /** Handles an operation from a client. */
  public boolean onOffer(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    onOffers(arrived.wrapOne(sessionId, clientSequence, buffer, offset, length));
    return arrived.isEmpty();
  }

  /**
   * Handles the entries of a client's batch, and returns how many. The caller must retry with the
   * others.
   */
  public int onOffers(
      long sessionId, long first, int count, DirectBuffer buffer, int offset, int length) {
    onOffers(arrived.wrapBatch(sessionId, first, count, buffer, offset, length));
    return count - arrived.count();
  }

  /** Passes the operations that it has handled. */
  private void onOffers(Offers offers) {
    long sessionId = offers.sessionId();
    long last = clientSequences.last(sessionId);
    if (last == ClientSequences.UNKNOWN || offers.length() > maxOperationLength) {
      offers.skipAll();
      return;
    }
    timeouts.restart(sessionId);
    StageObserver.onEach(
        observer,
        StageObserver.Stage.INGRESS,
        sessionId,
        offers.clientSequence(),
        0,
        offers.count());
    long seen = clientSequences.lastSeen(sessionId);
    for (; offers.beginBy(Math.min(last, seen)); offers.next()) {
      onDuplicate(sessionId, offers.clientSequence());
    }
    offers.skipThrough(last); // their records have overtaken them
    if (protocol.isSequencing() && !isIntakePaused) {
      sequence(offers);
    } else {
      keep(offers, seen);
    }
    if (!isRelayed) {
      clientSequences.onSeen(sessionId, offers.clientSequence() - 1);
    }
  }

  /**
   * Queues operations on a standby, or while intake is paused. They must not wait in the stream,
   * which other sessions and subscribers share (G3).
   */
  private void keep(Offers offers, long seen) {
    for (; offers.beginBy(seen); offers.next()) {
      relay.onOperation(offers, true);
    }
    if (!offers.isEmpty()) {
      pending.add(offers);
    }
    for (; !offers.isEmpty() && relay.isRelayed(offers.sessionId()); offers.next()) {
      relay.onOperation(offers, false);
    }
    offers.skipAll();
  }

  /**
   * Handles an idle client's probe. The response is the same as to a repeated session open.
   *
   * @param answered the client sequence of the last answer that the client has received.
   */
  public boolean onProbe(long sessionId, long answered) {
    if (!noteAlive(sessionId)) {
      return true;
    }
    observer.on(StageObserver.Stage.INGRESS, sessionId, RepeatRequest.OPENING_NUMBER, 0);
    long last = clientSequences.last(sessionId);
    if (answered > last && protocol.isSequencing() && !isIntakePaused) {
      // The client has answers that this journal lacks. A deposed primary can conclude that by
      // mistake, but its record never commits.
      return close(sessionId, last, CloseReason.HISTORY_LOST);
    }
    onDuplicate(sessionId, RepeatRequest.OPENING_NUMBER);
    return true;
  }

  private void onDuplicate(long sessionId, long clientSequence) {
    // A relayed copy is no sign that the client has missed its answer.
    if (!isRelayed
        && clientSequences.onSeen(sessionId, clientSequence)
        && !waiting.hasOperation(sessionId, clientSequence)) {
      publisher.repeatRequest(sessionId, clientSequence);
    }
  }

  /**
   * Sequences and passes operations, until the ring is full. If they are not the next in their
   * session, they are ignored, and the client retransmits them.
   */
  private void sequence(Offers offers) {
    assert protocol.isSequencing() : "only the primary sequences operations";
    long sessionId = offers.sessionId();
    int maxRun = RulesFeature.OPERATIONS_ARE_BATCHED.isIn(rules.getAsInt()) ? Integer.MAX_VALUE : 1;
    while (!offers.isEmpty()) {
      if (offers.clientSequence() != clientSequences.last(sessionId) + 1
          || offers.length() > maxOperationLength) {
        offers.skipAll();
      } else if (publisher.operations(offers, maxRun)) {
        clientSequences.onTaken(RecordKind.OPERATION, sessionId, offers.clientSequence() - 1);
      } else {
        return;
      }
    }
  }

  /**
   * Handles a request to open a session, which may be a retransmission. The client chooses the
   * session id, which must be positive.
   */
  public boolean onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    boolean isKnown = noteAlive(sessionId);
    if (waiting.hasOpening(sessionId)) {
      backlog.onWaitingOpen(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (isKnown) {
      publisher.repeatRequest(sessionId, RepeatRequest.OPENING_NUMBER);
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionOpen(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (isIntakePaused) {
      notifier.onSessionOpen(sessionId, responseStreamId, responseChannel);
      return true;
    }
    if (!SessionIds.isRemote(sessionId)
        || clientSequences.isClosed(sessionId)
        || responseChannel.length() > maxOperationLength / 2) {
      return true;
    }
    boolean isAtLimit = clientSequences.remoteSessions() >= maxSessions;
    if (isAtLimit || !hasRoomFor(responseStreamId, responseChannel)) {
      RefusalCause cause = isAtLimit ? RefusalCause.SESSION_LIMIT : RefusalCause.NO_RESOURCES;
      publisher.refusal(sessionId, cause, responseStreamId, responseChannel);
      return true;
    }
    int stated =
        RulesFeature.SESSIONS_KEEP_THEIR_WINDOW.isIn(rules.getAsInt())
            ? window
            : WindowField.ABSENT;
    if (!publisher.sessionOpen(sessionId, responseStreamId, responseChannel, stated)) {
      return false;
    }
    timeouts.restart(sessionId);
    clientSequences.onTaken(RecordKind.SESSION_OPEN, sessionId, 0);
    return true;
  }

  /** A session that shares open streams needs no room (G3). */
  private boolean hasRoomFor(int responseStreamId, String responseChannel) {
    return addresses.contains(responseStreamId, responseChannel) || host.clientRefusalReason() == null;
  }

  /**
   * Handles a query that this node answers from its own state. If the requests' share of the ring
   * is full, the query is dropped and the client retransmits it.
   *
   * @param atLeast the sequence that the state must have reached.
   * @param isAgain whether the client repeats the query because no node answered in time.
   */
  public void onQuery(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      DirectBuffer buffer,
      int offset,
      int length) {
    if (WireVersion5.needsSequencedQuery(atLeast)) {
      onSequencedQuery(sessionId, number, isAgain, buffer, offset, length);
    } else {
      onLocalQuery(sessionId, number, atLeast, isAgain, null, buffer, offset, length);
    }
  }

  /** Like {@link #onQuery}, but never sequences the query, which may ask for a position (Q2). */
  public void onLocalQuery(
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      @Nullable PositionRequest wanted,
      DirectBuffer buffer,
      int offset,
      int length) {
    if (!acceptsQuery(sessionId, length)) {
      return;
    }
    if (!isIntakePaused && protocol.lacksAsPrimary(atLeast)) {
      // The client has seen a lost state, and would wait for it. As for a probe, a deposed
      // primary's record never commits. If the ring is full, the client repeats the query.
      close(sessionId, clientSequences.last(sessionId), CloseReason.HISTORY_LOST);
      return;
    }
    // A relayed client may not reach the standby that normally answers first.
    boolean isDue = isAgain || relay.isRelayed(sessionId);
    if (isDue ? !waiting.hasQuery(sessionId, number) : sharedRole.isFirstToAnswer()) {
      publisher.query(
          SlotState.LOCAL, sessionId, number, atLeast, isDue, wanted, buffer, offset, length);
    }
  }

  /**
   * Handles a linearizable query, which the primary sequences like an operation. If the ring is
   * full, the repeat of a query that already had a record is dropped. Such repeats would otherwise
   * pile up in front of the operations for as long as commits are slow.
   */
  public boolean onSequencedQuery(
      long sessionId, long number, boolean isAgain, DirectBuffer buffer, int offset, int length) {
    if (!acceptsQuery(sessionId, length)) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onQuery(sessionId, number, isAgain, buffer, offset, length);
      return true;
    }
    return isIntakePaused
        || (isAgain && waiting.hasQuery(sessionId, number))
        || publisher.query(
            SlotState.UNSEQUENCED, sessionId, number, 0, isAgain, null, buffer, offset, length)
        || (isAgain && number <= clientSequences.lastQuery(sessionId));
  }

  /** Returns whether the query's session exists and the query fits in a record. */
  private boolean acceptsQuery(long sessionId, int queryLength) {
    return noteAlive(sessionId) && queryLength + QueryEncoder.BLOCK_LENGTH <= maxOperationLength;
  }

  /**
   * Handles a request to open, resume or release a session name. Only the primary acts on the
   * request. The client repeats the request until a reply arrives.
   */
  public boolean onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    if (!noteAlive(sessionId) || isIntakePaused) {
      return true;
    }
    // A standby validates the request too: an oversized one would not fit in the relay's stream.
    NameRequest request = NameRequest.decode(buffer, offset, length);
    if (request == null) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionName(sessionId, buffer, offset, length);
      return true;
    }
    return waiting.hasName(sessionId, request) || publisher.sessionName(sessionId, request);
  }

  /** Handles a keep-alive message. Returns whether the session exists. */
  public boolean onKeepAlive(long sessionId) {
    relay.onKeepAlive(sessionId);
    return noteAlive(sessionId);
  }

  /** Notes that a message has arrived from a client. Returns whether the session exists. */
  public boolean noteAlive(long sessionId) {
    boolean isKnown = clientSequences.last(sessionId) != ClientSequences.UNKNOWN;
    if (isKnown) {
      timeouts.restart(sessionId);
    }
    return isKnown;
  }

  /** Handles a request to close a session. */
  public boolean onSessionClose(long sessionId) {
    long last = clientSequences.last(sessionId);
    if (last == ClientSequences.UNKNOWN) {
      return true;
    }
    if (!protocol.isSequencing()) {
      relay.onSessionClose(sessionId);
      return true;
    }
    if (isIntakePaused) {
      pending.addClose(sessionId);
      return true;
    }
    return close(sessionId, last, CloseReason.CLIENT);
  }

  private boolean closePending(long sessionId) {
    long last = clientSequences.last(sessionId);
    return last == ClientSequences.UNKNOWN || close(sessionId, last, CloseReason.CLIENT);
  }

  private boolean close(long sessionId, long last, CloseReason reason) {
    boolean isClosed = publishClose(sessionId, last, reason);
    if (isClosed) {
      timeouts.forget(sessionId);
    }
    return isClosed;
  }

  private boolean publishClose(long sessionId, long last, CloseReason reason) {
    boolean hasReasons = RulesFeature.SENDERS_ARE_KNOWN.isIn(rules.getAsInt());
    if (!publisher.sessionClose(sessionId, last, hasReasons ? reason : CloseReason.CLIENT)) {
      return false;
    }
    clientSequences.onTaken(RecordKind.SESSION_CLOSE, sessionId, last);
    return true;
  }

  public ClientRelay relay() {
    return relay;
  }

  /**
   * Returns whether this node accepts client messages that a standby has relayed. A new primary
   * accepts them only after it has sequenced its own pending operations.
   */
  public boolean isReadyForRelayed() {
    return protocol.isSequencing() && pending.isEmpty();
  }

  /**
   * Runs {@code delivery}, which must pass one client message to this feed. The feed treats that
   * message as relayed by a standby. Returns the result of {@code delivery}.
   */
  public boolean takeRelayed(BooleanSupplier delivery) {
    isRelayed = true;
    try {
      return delivery.getAsBoolean();
    } finally {
      isRelayed = false;
    }
  }

  /** Returns whether a full ring may have held the clients' messages up within the given time. */
  public boolean wasFullWithin(long ns) {
    return backlog.wasFullWithin(ns, nowNs);
  }

  /** Returns when the last message of a session arrived, directly or relayed. */
  public long receivedAtNs(long sessionId) {
    return timeouts.receivedAtNs(sessionId);
  }

  /** Pauses or resumes intake. */
  public void pauseIntake(boolean isPaused) {
    isIntakePaused = isPaused;
  }

  /**
   * Processes the queue of pending operations. A primary sequences them, and a standby discards
   * those whose records have arrived.
   *
   * @return whether new client messages may be polled. The result is false while a primary still
   *     has pending operations.
   */
  public boolean onDuty() {
    if (pending.isEmpty()) {
      return true;
    }
    if (protocol.isSequencing()) {
      boolean isDrained = pending.drain(pendingTaker, pendingCloser, drained.intValue());
      if (!isDrained) {
        drained.onReached();
      }
      return isDrained;
    }
    if (pending.trim(trimmed.intValue()) == trimmed.value()) {
      trimmed.onReached();
    }
    return true;
  }

  /** Sequences a new primary's first pending operations, unless intake is paused. */
  public void sequencePending() {
    if (!host.isIntakeStopped()) {
      onDuty();
    }
  }

  /** Call this in every duty cycle, after the clients were polled. */
  public void watchBacklog() {
    backlog.onDuty(protocol.isSequencing(), nowNs);
  }

  /** Sets the current time. Call this in every duty cycle. */
  public void onTime(long timeNs) {
    nowNs = timeNs;
    timeouts.onTime(timeNs);
  }

  /** Restarts the timeout of every session on a new primary. */
  public void onPromoted() {
    timeouts.restartAll();
  }

  /**
   * Restarts all session timeouts, and reminds clients that intake is paused. Call this
   * periodically during the pause. No session may end during the pause, because that needs a
   * record.
   */
  public void onIntakePaused() {
    onPromoted();
    if (isIntakePaused) {
      notifier.remind();
    }
  }

  /** On the primary, closes the sessions that have timed out. Call this periodically. */
  public void expireSessions() {
    if (protocol.isSequencing()) {
      timeouts.expire(backlog.sessionTimeoutNs(nowNs), expiredCloser);
    } else {
      timeouts.forgetClosed();
    }
  }

  private boolean closeExpired(long sessionId) {
    long last = clientSequences.last(sessionId);
    return last == ClientSequences.UNKNOWN || publishClose(sessionId, last, CloseReason.TIMEOUT);
  }
}
