package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Arrays;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the response to a client's request is still to come from a slot of the ring. A
 * repeat of such a request needs no slot. Clients resend at a fixed interval, so their repeats
 * would otherwise pile up behind a backlog or a slow query (L5).
 *
 * <p>Slots are indexed only when a repeat arrives, so the common path pays nothing. A request that
 * the index lacks merely gets a second slot. Used on the sequencing thread.
 */
public final class WaitingRequests {
  private static final int PROBES = 8;

  private final OperationRing ring;
  private final Limit entries;
  private final Limit perCall;

  /** A hash table of ring positions. An entry is free once its slot is applied. */
  private final long[] positions;

  private long indexed;

  public WaitingRequests(OperationRing ring) {
    this.ring = ring;
    entries = ring.capacities().get(Capacity.WAITING_REQUESTS);
    perCall = ring.capacities().get(Capacity.REQUESTS_INDEXED_PER_CALL);
    positions = new long[Math.min(4 * ring.size(), entries.intValue())];
    indexed = ring.applied().get();
    Arrays.fill(positions, indexed);
  }

  /** Returns whether an operation, or a request to resend its answer, is in the ring. */
  public boolean hasOperation(long sessionId, long clientSequence) {
    return has(sessionId, clientSequence, RecordKind.OPERATION, null);
  }

  /** Returns whether a session's opening, its refusal or a probe is in the ring. */
  public boolean hasOpening(long sessionId) {
    return has(sessionId, RepeatRequest.OPENING_NUMBER, RecordKind.OPERATION, null);
  }

  public boolean hasQuery(long sessionId, long number) {
    return has(sessionId, number, RecordKind.QUERY, null);
  }

  /** Returns whether an equal request about a session's name is in the ring. */
  public boolean hasName(long sessionId, NameRequest request) {
    return has(sessionId, request.lastApplied(), RecordKind.SESSION_NAME, request);
  }

  private boolean has(
      long sessionId, long number, RecordKind numbering, @Nullable NameRequest name) {
    long applied = ring.applied().get();
    indexAfter(applied);
    for (int probe = 0; probe < PROBES; probe++) {
      long position = positions[indexOf(sessionId, number, probe)];
      RingSlot slot = ring.slot(position);
      if (position > applied
          && slot.sessionId() == sessionId
          && numberAt(position) == number
          && numberingOf(slot) == numbering
          && isAnswered(position)
          && (name == null
              || name.equals(NameRequest.decode(slot.buffer(), slot.offset(), slot.length())))) {
        return true;
      }
    }
    return false;
  }

  /** Queries and names have their own numbers. An opening counts as operation 0. */
  private static RecordKind numberingOf(RingSlot slot) {
    RecordKind kind = slot.kind();
    return kind == RecordKind.QUERY || kind == RecordKind.SESSION_NAME
        ? kind
        : RecordKind.OPERATION;
  }

  private void indexAfter(long applied) {
    indexed = Math.max(indexed, applied);
    long end = indexed + perCall.cap(ring.lastPublished() - indexed);
    while (indexed < end) {
      if (isAnswered(++indexed)) {
        index(indexed, applied);
      }
    }
  }

  private void index(long position, long applied) {
    for (int probe = 0; probe < PROBES; probe++) {
      int index = indexOf(ring.slot(position).sessionId(), numberAt(position), probe);
      if (positions[index] <= applied) {
        positions[index] = position;
        return;
      }
    }
    entries.onReached();
  }

  /** Returns whether a position leads to a response that a client may ask for again. */
  private boolean isAnswered(long position) {
    RingSlot slot = ring.slot(position);
    RecordKind kind = slot.kind();
    return switch (slot.state()) {
      case LOCAL -> true;
      case UNSEQUENCED, SEQUENCED, JOURNALED ->
          (kind == RecordKind.OPERATION && slot.indexOf(position) < slot.count())
              || kind == RecordKind.SESSION_OPEN
              || kind == RecordKind.SESSION_NAME
              || kind == RecordKind.QUERY;
      case REPLAYED, SNAPSHOT, DROPPED, MOVED -> false;
    };
  }

  private long numberAt(long position) {
    RingSlot slot = ring.slot(position);
    return slot.kind() == RecordKind.SESSION_OPEN
        ? RepeatRequest.OPENING_NUMBER
        : slot.clientSequence() + slot.indexOf(position);
  }

  private int indexOf(long sessionId, long number, int probe) {
    return (Hashing.hash(Hashing.hash(sessionId) + number) + probe) & (positions.length - 1);
  }
}
