package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.RelayOutput;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.Offers;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Relays client messages from a hot standby to a primary that does not receive them (L4).
 *
 * <p>A session is either direct, which is the normal case, or relayed. It becomes relayed when
 *
 * <ul>
 *   <li>one of its messages stays in {@link PendingOperations} for {@link Capacity#RELAY_DELAY_NS}
 *       although the primary is alive,
 *   <li>its client repeats a request that the primary should have sequenced, or
 *   <li>the primary reports that the client is silent.
 * </ul>
 *
 * <p>The messages of a relayed session are forwarded as they arrive, until the primary reports that
 * it receives them directly again ({@link io.hotpair.engine.kernel.node.RelayInbox}).
 *
 * <p>The relay is only another network path. It may lose or duplicate messages: the client
 * retransmits, and the primary sequences each operation once. Used on the sequencing thread.
 */
public final class ClientRelay {
  private static final long SWEEP_INTERVAL_NS = 1_000_000_000;

  private static final long ABSENT = Long.MIN_VALUE;

  private final ReplicaProtocol protocol;
  private final ClientSequences sequences;
  private final PendingOperations pending;
  private final RelayOutput output;
  private final Limit openings;
  private final Limit scanned;
  private final Limit delay;
  private final int maxRelayed;
  private final PendingOperations.Visitor visitor = this::onPending;

  /** The relayed sessions, each with the highest client sequence that was forwarded. */
  private final Long2LongHashMap forwardedUpTo = new Long2LongHashMap(ABSENT);

  /**
   * Maps each requested session id to the time of the client's first request to open the session.
   */
  private final Long2LongHashMap openingSinceNs = new Long2LongHashMap(ABSENT);

  /** Maps each session id to the time of its first request about a session name. */
  private final Long2LongHashMap namingSinceNs = new Long2LongHashMap(ABSENT);

  /** The current epoch if this node is a hot standby, and 0 otherwise. */
  private long epoch;

  private long nowNs;
  private long nextSweepNs;
  private boolean hasForwarded;

  /**
   * A position in the queue of pending messages. All earlier messages are sequenced or forwarded.
   */
  private long cursor;

  /** The number of the last message that a scan has visited. It shows progress inside a batch. */
  private long scannedNumber;

  /** The start of the current half of the wait, which begins when {@link #cursor} moves. */
  private long cursorSinceNs;

  /**
   * The primary must be alive after each half of the wait. After a stall of the primary, its first
   * heartbeat can overtake the records.
   */
  private boolean isSecondHalf;

  /**
   * The end position of the pending queue when the cursor last moved, or 0 if no message was
   * waiting then.
   */
  private long waitingEnd;

  /** The pending messages before this position have waited for {@link Capacity#RELAY_DELAY_NS}. */
  private long overdueEnd;

  ClientRelay(
      ReplicaProtocol protocol,
      ClientSequences sequences,
      PendingOperations pending,
      RelayOutput output,
      int maxSessions,
      Capacities capacities) {
    this.protocol = protocol;
    this.sequences = sequences;
    this.pending = pending;
    this.output = output;
    openings = capacities.get(Capacity.RELAYED_OPENINGS);
    scanned = capacities.get(Capacity.RELAY_SCAN);
    delay = capacities.get(Capacity.RELAY_DELAY_NS);
    maxRelayed = maxSessions + openings.intValue();
  }

  /**
   * Forwards the overdue pending messages to the primary if this node is a hot standby. Call this
   * on every tick regardless of the node's role, so that the relay notices role changes.
   */
  public void onTick(long timeNs) {
    nowNs = timeNs;
    long standbyEpoch = isStandby() ? protocol.view().epoch() : 0;
    if (standbyEpoch != epoch) {
      restart(standbyEpoch);
    }
    if (epoch == 0) {
      return;
    }
    if (nowNs - nextSweepNs >= 0) {
      sweep();
    }
    if (waitingEnd != 0 && isPrimaryAliveAfter(cursorSinceNs + delay.value() / 2)) {
      if (isSecondHalf) {
        overdueEnd = waitingEnd;
      }
      isSecondHalf = true;
      cursorSinceNs = nowNs;
    }
    long formerNumber = scannedNumber;
    long next = pending.scan(cursor, scanned, visitor);
    // A busy primary is late, but it moves the cursor. Relaying would only add to its load.
    if (next != cursor || scannedNumber != formerNumber || waitingEnd == 0) {
      cursor = next;
      isSecondHalf = false;
      cursorSinceNs = nowNs;
      waitingEnd = next < pending.end() ? pending.end() : 0;
    }
  }

  /** Resets the relay, because a different primary may be able to reach different clients. */
  private void restart(long standbyEpoch) {
    epoch = standbyEpoch;
    if (!forwardedUpTo.isEmpty()) {
      forwardedUpTo.clear();
    }
    cursor = 0;
    waitingEnd = 0;
    overdueEnd = 0;
    nextSweepNs = nowNs;
    hasForwarded = false;
  }

  /** Forgets the sessions that are closed or were never opened. */
  private void sweep() {
    nextSweepNs = nowNs + SWEEP_INTERVAL_NS;
    hasForwarded = false;
    openingSinceNs.clear();
    namingSinceNs.clear();
    Long2LongHashMap.KeyIterator ids = forwardedUpTo.keySet().iterator();
    while (ids.hasNext()) {
      if (sequences.last(ids.nextValue()) == ClientSequences.UNKNOWN) {
        ids.remove();
      }
    }
  }

  /**
   * Returns whether the primary has sent anything since the given time. Relaying cannot help if the
   * primary is stalled or dead.
   */
  private boolean isPrimaryAliveAfter(long timeNs) {
    return protocol.peers().silentNs(protocol.view().primaryId(), nowNs) <= nowNs - timeNs;
  }

  private boolean onPending(long position, PendingOperations.Kind kind, Offers message) {
    long sessionId = message.sessionId();
    long number = message.clientSequence();
    scannedNumber = number;
    if (position < overdueEnd) {
      start(sessionId);
    }
    if (!isRelayed(sessionId)) {
      return false;
    }
    DirectBuffer buffer = message.buffer();
    return switch (kind) {
      // Skip only what was forwarded on arrival. An apparent gap may be operations that are still
      // in flight from before the relay was last stopped.
      case OPERATION ->
          number < nextToForward(sessionId)
              || forward(sessionId, number, buffer, message.offset(), message.length());
      case QUERY ->
          note(output.relayQuery(sessionId, number, buffer, message.offset(), message.length()));
      case CLOSE -> note(output.relaySessionClose(sessionId));
    };
  }

  /** Handles the first of the operations, which is not sequenced yet. It may be a repeat. */
  void onOperation(Offers offers, boolean isRepeat) {
    long sessionId = offers.sessionId();
    long clientSequence = offers.clientSequence();
    if (isRepeat && clientSequence == sequences.last(sessionId) + 1) {
      start(sessionId);
    }
    // A later operation must not overtake the backlog, which the cursor forwards in order.
    if (isRelayed(sessionId) && clientSequence <= nextToForward(sessionId)) {
      forward(sessionId, clientSequence, offers.buffer(), offers.offset(), offers.length());
    }
  }

  private long nextToForward(long sessionId) {
    return Math.max(forwardedUpTo.get(sessionId), sequences.last(sessionId)) + 1;
  }

  private boolean forward(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    if (!note(output.relayOperation(sessionId, clientSequence, buffer, offset, length))) {
      return false;
    }
    forwardedUpTo.put(sessionId, Math.max(forwardedUpTo.get(sessionId), clientSequence));
    return true;
  }

  /** Handles a linearizable query. */
  void onQuery(
      long sessionId, long number, boolean isRepeat, DirectBuffer buffer, int offset, int length) {
    if (isRepeat) {
      start(sessionId);
    }
    boolean isForwarded =
        isRelayed(sessionId) && note(output.relayQuery(sessionId, number, buffer, offset, length));
    if (!isForwarded && !isRepeat && isStandby()) {
      pending.addQuery(sessionId, number, buffer, offset, length);
    }
  }

  /** Handles a request to open a new session. The client repeats the request until it succeeds. */
  void onSessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    if (isStandby() && isOverdue(openingSinceNs, sessionId)) {
      if (forwardedUpTo.size() < maxRelayed) {
        start(sessionId);
      }
      note(output.relaySessionOpen(sessionId, responseStreamId, responseChannel));
    }
  }

  /**
   * Records a request that the client repeats until it succeeds. Returns whether the client has
   * been asking for {@link Capacity#RELAY_DELAY_NS}, or the table has no room to find that out.
   */
  private boolean isOverdue(Long2LongHashMap firstRequestsNs, long sessionId) {
    long sinceNs = firstRequestsNs.get(sessionId);
    if (sinceNs == ABSENT && !openings.isReachedBy(firstRequestsNs.size())) {
      firstRequestsNs.put(sessionId, nowNs);
      return false;
    }
    return sinceNs == ABSENT || delay.isReachedBy(nowNs - sinceNs);
  }

  /** Handles a request about a session name. The client repeats it until it receives a reply. */
  void onSessionName(long sessionId, DirectBuffer buffer, int offset, int length) {
    if (isStandby() && isOverdue(namingSinceNs, sessionId)) {
      start(sessionId);
    }
    if (isRelayed(sessionId)) {
      note(output.relaySessionName(sessionId, buffer, offset, length));
    }
  }

  void onKeepAlive(long sessionId) {
    if (isRelayed(sessionId)) {
      note(output.relayKeepAlive(sessionId));
    }
  }

  /**
   * Queues a request to close a session behind the pending operations, so that the request cannot
   * overtake them.
   */
  void onSessionClose(long sessionId) {
    if (isStandby()) {
      pending.addClose(sessionId);
    }
  }

  /** Handles the primary's request to start or stop relaying a session. */
  public void onRequest(int fromId, long sessionId, boolean isWanted) {
    if (fromId != protocol.view().primaryId()) {
      return;
    }
    if (!isWanted) {
      forwardedUpTo.remove(sessionId);
    } else if (sequences.last(sessionId) != ClientSequences.UNKNOWN) {
      start(sessionId);
    }
  }

  private void start(long sessionId) {
    if (isStandby() && !forwardedUpTo.containsKey(sessionId)) {
      forwardedUpTo.put(sessionId, 0);
    }
  }

  private boolean note(boolean isSent) {
    hasForwarded |= isSent;
    return isSent;
  }

  private boolean isStandby() {
    return protocol.role() == NodeRole.HOT;
  }

  boolean isRelayed(long sessionId) {
    return !forwardedUpTo.isEmpty() && isStandby() && forwardedUpTo.containsKey(sessionId);
  }

  /**
   * Returns whether the relay has forwarded a message recently. While it has, each client message
   * should wake this node.
   */
  public boolean isActive() {
    return hasForwarded;
  }

  /**
   * Returns the number of relayed sessions plus the number of tracked clients that are waiting for
   * a session or a session name.
   */
  public int size() {
    return forwardedUpTo.size() + openingSinceNs.size() + namingSinceNs.size();
  }
}
