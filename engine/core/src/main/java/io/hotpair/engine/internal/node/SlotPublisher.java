package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.session.NameRequest;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.RecordFlyweight;
import io.hotpair.journal.RecordLayout;
import io.hotpair.journal.RecordWriter;
import io.hotpair.journal.sbe.AdmitEncoder;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.QueryEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import io.hotpair.journal.sbe.SessionOpenedEncoder;
import org.agrona.DirectBuffer;

/**
 * Puts things into the ring. Each method returns false, and has done nothing, if the ring is full.
 * One thread for each instance.
 */
final class SlotPublisher {
  private final OperationRing ring;
  private final RecordWriter writer = new RecordWriter();
  private final EpochStartEncoder epochStart = new EpochStartEncoder();
  private final AdmitEncoder admit = new AdmitEncoder();
  private final RulesEncoder rules = new RulesEncoder();
  private final SessionOpenedEncoder sessionOpened = new SessionOpenedEncoder();
  private final QueryEncoder query = new QueryEncoder();

  SlotPublisher(OperationRing ring) {
    this.ring = ring;
  }

  /** Puts a client's operation in, to be sequenced. */
  boolean operation(
      long sessionId, long clientSequence, DirectBuffer buffer, int offset, int length) {
    return copy(RecordKind.OPERATION, sessionId, clientSequence, buffer, offset, length);
  }

  /** Puts a session's request about its name in, to be sequenced. */
  boolean sessionName(long sessionId, NameRequest request) {
    DirectBuffer bytes = request.encode();
    return copy(
        RecordKind.SESSION_NAME, sessionId, request.lastApplied(), bytes, 0, bytes.capacity());
  }

  private boolean copy(
      RecordKind kind,
      long sessionId,
      long clientSequence,
      DirectBuffer buffer,
      int offset,
      int length) {
    long position = ring.tryClaimForClient();
    if (position == OperationRing.FULL) {
      return false;
    }
    RingSlot slot = claimed(position, kind, sessionId, clientSequence, length);
    slot.buffer().putBytes(RecordLayout.PAYLOAD_OFFSET, buffer, offset, length);
    ring.publish(position);
    return true;
  }

  /** Puts the beginning of a session in, to be sequenced. */
  boolean sessionOpen(long sessionId, int responseStreamId, String responseChannel) {
    return session(SlotState.UNSEQUENCED, sessionId, responseStreamId, responseChannel);
  }

  /** Has this node tell a client that it gets no session; if there is no room it asks again. */
  void refusal(long sessionId, int responseStreamId, String responseChannel) {
    session(SlotState.LOCAL, sessionId, responseStreamId, responseChannel);
  }

  private boolean session(
      SlotState state, long sessionId, int responseStreamId, String responseChannel) {
    long position = claimFor(state);
    if (position == OperationRing.FULL) {
      return false;
    }
    int length =
        SessionOpenedEncoder.BLOCK_LENGTH
            + SessionOpenedEncoder.responseChannelHeaderLength()
            + responseChannel.length();
    RingSlot slot = claimed(position, RecordKind.SESSION_OPEN, sessionId, 0, length);
    sessionOpened
        .wrap(slot.buffer(), RecordLayout.PAYLOAD_OFFSET)
        .responseStreamId(responseStreamId)
        .responseChannel(responseChannel);
    slot.state(state);
    ring.publish(position);
    return true;
  }

  /** For what a client wants sequenced, or wants of this node only. */
  private long claimFor(SlotState state) {
    return state == SlotState.LOCAL ? ring.tryClaimForRequest() : ring.tryClaimForClient();
  }

  /** Puts the end of a session in, to be sequenced. */
  boolean sessionClose(long sessionId, long clientSequence) {
    return plain(RecordKind.SESSION_CLOSE, sessionId, clientSequence, 0);
  }

  /** Puts a timer in that is due, to be sequenced with its deadline as the least time. */
  boolean timer(long correlationId, long deadlineNs) {
    return plain(RecordKind.TIMER, 0, correlationId, deadlineNs);
  }

  private boolean plain(RecordKind kind, long sessionId, long clientSequence, long leastTimeNs) {
    long position = ring.tryClaimForClient();
    if (position == OperationRing.FULL) {
      return false;
    }
    claimed(position, kind, sessionId, clientSequence, 0).leastTime(leastTimeNs);
    ring.publish(position);
    return true;
  }

  /** Puts an EpochStart in, to be sequenced; its view's version goes with it as client sequence. */
  boolean epochStart(View view, long previousEpoch, int nodeId, long incarnation) {
    long position = ring.tryClaim();
    if (position == OperationRing.FULL) {
      return false;
    }
    RingSlot slot =
        claimed(
            position, RecordKind.EPOCH_START, 0, view.version(), EpochStartEncoder.BLOCK_LENGTH);
    epochStart
        .wrap(slot.buffer(), RecordLayout.PAYLOAD_OFFSET)
        .version(view.version())
        .previousEpoch(previousEpoch)
        .primaryIncarnation(incarnation)
        .primaryId(nodeId)
        .isForced((short) (view.isForced() ? 1 : 0));
    ring.publish(position);
    return true;
  }

  /** Puts an Admit, or its cancellation, in, to be sequenced. */
  boolean admit(RecordKind kind, long version, Member newcomer) {
    long position = ring.tryClaim();
    if (position == OperationRing.FULL) {
      return false;
    }
    RingSlot slot = claimed(position, kind, 0, 0, AdmitEncoder.BLOCK_LENGTH);
    admit
        .wrap(slot.buffer(), RecordLayout.PAYLOAD_OFFSET)
        .version(version)
        .incarnation(newcomer.incarnation())
        .nodeId(newcomer.nodeId());
    ring.publish(position);
    return true;
  }

  /** Puts a record in, to be sequenced, from which on other rules are in force. */
  boolean rules(RuleVersions next, RuleVersions former) {
    long position = ring.tryClaim();
    if (position == OperationRing.FULL) {
      return false;
    }
    RingSlot slot = claimed(position, RecordKind.RULES, 0, 0, RulesEncoder.BLOCK_LENGTH);
    rules
        .wrap(slot.buffer(), RecordLayout.PAYLOAD_OFFSET)
        .hotpair(next.hotpair())
        .service(next.service())
        .formerHotpair(former.hotpair())
        .formerService(former.service());
    ring.publish(position);
    return true;
  }

  /** Puts a record in as it came, to be journaled, or out of this node's own journal. */
  boolean record(RecordFlyweight record, boolean isReplayed) {
    long position = ring.tryClaimForRecord();
    if (position == OperationRing.FULL) {
      return false;
    }
    ring.slot(position, record.length()).record(record, isReplayed);
    ring.publish(position);
    return true;
  }

  /** Claims a slot with everything before it journaled, or says that the ring is full. */
  long claimBehindAll() {
    long journaled = ring.journaled().get();
    long position = ring.tryClaim();
    if (position == OperationRing.FULL || position == journaled + 1) {
      return position;
    }
    // A client in this process holds a slot that it has not published yet: later.
    ring.slot(position).repeatRequest(0, 0);
    ring.publish(position);
    return OperationRing.FULL;
  }

  /** Puts a snapshot, which takes the place of the state, into a slot that was claimed for it. */
  void snapshot(long position, long lastSequence) {
    ring.slot(position).snapshot(lastSequence);
    ring.publish(position);
  }

  /**
   * Has the answer to an operation, or to the opening of a session (0), given again by this node.
   * If there is no room the request is forgotten: what is behind it must not wait, and it returns.
   */
  void repeatRequest(long sessionId, long clientSequence) {
    long position = ring.tryClaimForRequest();
    if (position != OperationRing.FULL) {
      ring.slot(position).repeatRequest(sessionId, clientSequence);
      ring.publish(position);
    }
  }

  /**
   * Puts a client's question in: a local one is answered from this node's state as it is, one that
   * is to be sequenced from the state at its place.
   */
  boolean query(
      SlotState state,
      long sessionId,
      long number,
      long atLeast,
      boolean isAgain,
      DirectBuffer buffer,
      int offset,
      int length) {
    long position = claimFor(state);
    if (position == OperationRing.FULL) {
      return false;
    }
    int payloadLength = QueryEncoder.BLOCK_LENGTH + length;
    RingSlot slot = claimed(position, RecordKind.QUERY, sessionId, number, payloadLength);
    query
        .wrap(slot.buffer(), RecordLayout.PAYLOAD_OFFSET)
        .atLeast(atLeast)
        .isAgain((short) (isAgain ? 1 : 0));
    int at = RecordLayout.PAYLOAD_OFFSET + QueryEncoder.BLOCK_LENGTH;
    slot.buffer().putBytes(at, buffer, offset, length);
    slot.state(state);
    ring.publish(position);
    return true;
  }

  /** Makes a claimed slot a record that is to be sequenced, whatever its payload is or will be. */
  RingSlot claimed(
      long position, RecordKind kind, long sessionId, long clientSequence, int payloadLength) {
    RingSlot slot = ring.slot(position, RecordLayout.recordLength(payloadLength));
    int length = writer.encode(slot.buffer(), 0, kind, sessionId, clientSequence, payloadLength);
    slot.unsequenced(kind, sessionId, clientSequence, length);
    return slot;
  }
}
