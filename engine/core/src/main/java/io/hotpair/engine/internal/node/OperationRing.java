package io.hotpair.engine.internal.node;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.hotpair.journal.RecordLayout;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The Disruptor ring of a node, with the positions of its stages. Any thread may claim and publish;
 * nobody ever waits: what finds no room is told so.
 *
 * <p>Positions are the ring's own, one for each slot; the sequence of a record is in its slot.
 */
public final class OperationRing {
  /** In place of a position, where the ring is full. */
  public static final long FULL = -1;

  /** What a slot has room for until a longer record comes: so the ring stays in the cache. */
  private static final int USUAL_RECORD_LENGTH = 256;

  private final RingBuffer<RingSlot> ring;
  private final Sequence journaled = new Sequence();
  private final Sequence replicated = new Sequence();
  private final Sequence committed = new Sequence();
  private final Sequence applied = new Sequence();
  private final int maxPayloadLength;
  private final int maxRecordLength;
  private final int keptFree;
  private final int keptFreeOfRequests;
  private final int keptFreeOfRecords;

  /** Allocates {@code size} slots, a power of two. */
  public OperationRing(int size, int maxPayloadLength) {
    this.maxPayloadLength = maxPayloadLength;
    keptFree = size / 4;
    keptFreeOfRequests = size - size / 8;
    keptFreeOfRecords = size / 32 + 1;
    maxRecordLength = align(RecordLayout.recordLength(maxPayloadLength));
    int slotLength = Math.min(USUAL_RECORD_LENGTH, maxRecordLength);
    ByteBuffer slots = allocate(size * slotLength);
    MutableInteger made = new MutableInteger();
    // Every consumer polls, so the wait strategy is never used.
    ring =
        RingBuffer.createMultiProducer(
            () ->
                new RingSlot(
                    new UnsafeBuffer(slots, made.getAndIncrement() * slotLength, slotLength)),
            size,
            new YieldingWaitStrategy());
    ring.addGatingSequences(replicated, applied);
  }

  private static int align(int length) {
    return BitUtil.align(length, BitUtil.CACHE_LINE_LENGTH);
  }

  private static ByteBuffer allocate(int length) {
    return BufferUtil.allocateDirectAligned(length, BitUtil.CACHE_LINE_LENGTH);
  }

  /**
   * Claims the next slot for something that a client, or the service, wants; it must be published,
   * or the ring stands still. A quarter of the ring is kept free of that: while an Admit record, or
   * a new epoch, waits for another node, nothing commits, and the record that ends the waiting must
   * still find room, on this node and on those that follow it. Returns its position, or {@link
   * #FULL}.
   */
  public long tryClaimForClient() {
    return ring.hasAvailableCapacity(keptFree) ? tryClaim() : FULL;
  }

  /** How often {@link #tryClaimForClient} would succeed now. */
  long freeForClients() {
    return Math.max(0, ring.remainingCapacity() - keptFree + 1);
  }

  /**
   * Claims the next slot for a request that concerns this node only; it must be published, or the
   * ring stands still. Such requests get an eighth of the ring at most, because the records of
   * another node's ring must find room beside them. Returns its position, or {@link #FULL}.
   */
  long tryClaimForRequest() {
    return ring.hasAvailableCapacity(keptFreeOfRequests) ? tryClaim() : FULL;
  }

  /**
   * Claims the next slot for a record of another node, or out of this node's own journal; it must
   * be published, or the ring stands still. There must be {@link #freeForRecords room for it}.
   * Returns its position, or {@link #FULL}.
   */
  long tryClaimForRecord() {
    return freeForRecords() > 0 ? tryClaim() : FULL;
  }

  /**
   * How many slots records may take. A few are kept free of them: where nobody tells this node that
   * a member is gone, it takes records of which none commits, and if it is promoted then, its
   * EpochStart, without which none ever will, must still find room.
   */
  long freeForRecords() {
    return Math.max(0, ring.remainingCapacity() - keptFreeOfRecords);
  }

  /**
   * Claims the next slot; it must be published, or the ring stands still. Returns its position, or
   * {@link #FULL}.
   */
  public long tryClaim() {
    try {
      return ring.tryNext();
    } catch (InsufficientCapacityException e) {
      return FULL;
    }
  }

  RingSlot slot(long position) {
    return ring.get(position);
  }

  /** A claimed slot with room for a record; it keeps what the longest one needed. */
  RingSlot slot(long position, int recordLength) {
    RingSlot slot = ring.get(position);
    if (slot.buffer().capacity() < recordLength) {
      int length = align(BitUtil.findNextPositivePowerOfTwo(recordLength));
      slot.buffer().wrap(allocate(Math.min(length, maxRecordLength)));
    }
    return slot;
  }

  void publish(long position) {
    ring.publish(position);
  }

  /** The highest position that was claimed; it may not be published yet. */
  long lastClaimed() {
    return ring.getCursor();
  }

  boolean isPublished(long position) {
    return ring.isAvailable(position);
  }

  /** Longest payload of a record. */
  public int maxPayloadLength() {
    return maxPayloadLength;
  }

  Sequence journaled() {
    return journaled;
  }

  Sequence replicated() {
    return replicated;
  }

  Sequence committed() {
    return committed;
  }

  Sequence applied() {
    return applied;
  }
}
