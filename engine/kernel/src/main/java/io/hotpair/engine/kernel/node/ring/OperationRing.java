package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.Sequencer;
import com.lmax.disruptor.SingleProducerSequencer;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RunLayout;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's Disruptor ring, together with the positions of its stages. A claim never blocks: it
 * fails if the ring is full.
 *
 * <p>Only the sequencing thread claims and publishes slots. The ring therefore has no gap that
 * could hide records from a view change or a truncation, and no race can take a reserved slot.
 * Other threads use a {@link ProducerQueue}.
 *
 * <p>A position identifies a record's place in the ring. It is not the record's sequence. A run of
 * operations takes one position for each, so every bound counts operations (T4), and a stage can
 * stop anywhere. But the run fills only the slot at its last position, and its bytes end with that
 * slot's memory. A position that is freed therefore never holds a later operation's bytes.
 */
public final class OperationRing {
  /** Returned instead of a position if the ring is full. */
  static final long FULL = -1;

  /** Holds any batch, from a client or from the primary. */
  private static final int MAX_RUN_LENGTH = PackLayout.MAX_LENGTH;

  private final Capacities capacities;
  private final Limit usualLength;
  private final Sequencer ring;
  private final RingSlot[] slots;

  /** For each position, the distance to the last position of its run. */
  private final char[] toLast;

  /** The slots' usual memory, after room for a run that wraps around the ring's end. */
  private final UnsafeBuffer memory;

  private final int slotLength;
  private final Sequence journaled = new Sequence();
  private final Sequence replicated = new Sequence();
  private final Sequence committed = new Sequence();
  private final Sequence applied = new Sequence();
  private final ClientSequences clientSequences;
  private final LinkPositions linkPositions;
  private final int maxPayloadLength;
  private final int maxRecordLength;
  private final int clientSlots;
  private final int keptFree;
  private final int keptFreeOfRecords;
  private final RequestShare requests;
  private final StageSampler sampler;
  private IntSupplier queuedTimers = () -> 0;

  /** Creates a ring that samples the times of its stages. The size must be a power of two. */
  public OperationRing(
      int size, int maxPayloadLength, NanoClock clock, StageTimes times, Capacities capacities) {
    this.capacities = capacities;
    usualLength = capacities.get(Capacity.SLOT_BYTES);
    clientSequences = new ClientSequences(capacities.get(Capacity.CLOSED_SESSIONS));
    sampler = new StageSampler(size, clock, times);
    linkPositions = new LinkPositions(size);
    this.maxPayloadLength = maxPayloadLength;
    keptFree = size / 4;
    clientSlots = size - keptFree;
    requests = new RequestShare(size, applied);
    keptFreeOfRecords = size / 32 + 1;
    maxRecordLength = align(RecordLayout.recordLength(maxPayloadLength));
    slotLength = Math.min(usualLength.intValue(), maxRecordLength);
    memory = new UnsafeBuffer(allocate(MAX_RUN_LENGTH + size * slotLength));
    toLast = new char[size];
    slots = new RingSlot[size];
    for (int i = 0; i < size; i++) {
      slots[i] =
          new RingSlot(new UnsafeBuffer(memory, MAX_RUN_LENGTH + i * slotLength, slotLength));
    }
    // Every consumer polls, so the wait strategy is never used.
    ring = new SingleProducerSequencer(size, new YieldingWaitStrategy());
    ring.addGatingSequences(replicated, applied);
  }

  private static int align(int length) {
    return BitUtil.align(length, BitUtil.CACHE_LINE_LENGTH);
  }

  private static ByteBuffer allocate(int length) {
    return BufferUtil.allocateDirectAligned(length, BitUtil.CACHE_LINE_LENGTH);
  }

  /**
   * Claims a slot for a client's message, unless queued timers need it (L6). Returns the slot's
   * position, or {@link #FULL}.
   *
   * <p>These claims leave a quarter of the ring free, half of it for local requests. While the
   * primary waits for another node to append an Admit or EpochStart record, nothing commits and no
   * slot is freed. The record that ends the wait must still fit in the ring, both on this node and
   * on the standbys.
   */
  long tryClaimForClient() {
    return ring.hasAvailableCapacity(keptFree + queuedTimers.getAsInt()) ? tryClaim() : FULL;
  }

  /** Like {@link #tryClaimForClient}, for the {@link ProducerQueues}, which put timers first. */
  long tryClaimForProducer() {
    return ring.hasAvailableCapacity(keptFree) ? tryClaim() : FULL;
  }

  void reserveFor(IntSupplier timers) {
    queuedTimers = timers;
  }

  /** Returns how many slots the clients may fill together. Thread-safe. */
  public int clientSlots() {
    return clientSlots;
  }

  /** Returns how many calls to {@link #tryClaimForClient} would succeed now. */
  public long freeForClients() {
    return Math.max(0, freeForProducers() - queuedTimers.getAsInt());
  }

  long freeForProducers() {
    return Math.max(0, ring.remainingCapacity() - keptFree + 1);
  }

  /**
   * Claims a slot for a request that this node handles locally, without journaling it. Returns the
   * slot's position, or {@link #FULL}. Only other requests count against the {@link RequestShare},
   * so a backlog of records locks no request out (L5).
   */
  long tryClaimForRequest(boolean isQuery) {
    if (!requests.hasRoom(isQuery) || ring.remainingCapacity() <= keptFreeOfRecords) {
      return FULL;
    }
    long position = tryClaim();
    requests.onClaimed(position);
    return position;
  }

  /**
   * Claims positions for replicated or replayed records. Returns the last one, or {@link #FULL} if
   * {@link #freeForRecords} is too low.
   */
  long tryClaimForRecords(int count) {
    return freeForRecords() >= count ? tryClaim(count) : FULL;
  }

  /**
   * Returns how many slots are available for replicated or replayed records.
   *
   * <p>A few slots are held in reserve. A node that has not learned of a member's failure keeps
   * accepting records that cannot commit. If that node is then promoted, it needs a slot for its
   * EpochStart record, and perhaps one for a RULES record (V1), or nothing will ever commit.
   */
  public long freeForRecords() {
    return Math.max(0, ring.remainingCapacity() - keptFreeOfRecords - requests.reserved());
  }

  /** Returns whether even the reserved slots are in use. */
  public boolean isFull() {
    return !hasFree(1);
  }

  /** Returns whether that many slots are free, including the reserved ones. */
  boolean hasFree(int count) {
    return ring.hasAvailableCapacity(count);
  }

  /** Claims any free slot, including a reserved one. Returns its position, or {@link #FULL}. */
  long tryClaim() {
    return tryClaim(1);
  }

  /** Claims positions for a run. Returns the last one, or {@link #FULL}. */
  long tryClaim(int count) {
    try {
      return ring.tryNext(count);
    } catch (InsufficientCapacityException e) {
      return FULL;
    }
  }

  int size() {
    return slots.length;
  }

  /** Returns the slot that holds the record at a position. */
  public RingSlot slot(long position) {
    return slots[indexOf(position + toLast[indexOf(position)])];
  }

  private int indexOf(long position) {
    return (int) position & (slots.length - 1);
  }

  /** Returns the length of the longest operation that may be part of a run. */
  public int maxLengthInRun() {
    return Math.min(maxPayloadLength, slotLength - RunLayout.MAX_HEADER_LENGTH);
  }

  /**
   * Prepares the slot for claimed positions. A lone record's slot grows to fit it, and never
   * shrinks.
   *
   * @param length the number of bytes of the payload or run.
   */
  RingSlot prepare(long last, int count, int length) {
    assert count > 0 && last - slots.length <= applied.get()
        : "a slot is reused only after it is applied";
    assert last - slots.length <= replicated.get() : "a slot is reused only after it is sent";
    RingSlot slot = slots[indexOf(last)];
    for (int distance = 0; distance < count; distance++) {
      toLast[indexOf(last - distance)] = (char) distance;
    }
    if (count > 1) {
      assert length <= Math.min(MAX_RUN_LENGTH, count * slotLength) : "a run fits in its positions";
      int end = MAX_RUN_LENGTH + (indexOf(last) + 1) * slotLength;
      slot.claimed(last - count + 1, last, memory, end - length);
      return slot;
    }
    int recordLength = RecordLayout.recordLength(length);
    if (slot.own().capacity() < recordLength) {
      usualLength.onReached();
      int grown = align(BitUtil.findNextPositivePowerOfTwo(recordLength));
      slot.own().wrap(allocate(Math.min(grown, maxRecordLength)));
    }
    slot.claimed(last, last, slot.own(), RecordLayout.PAYLOAD_OFFSET);
    return slot;
  }

  /** Reports that the records after one position, up to another, have passed a stage. */
  public void report(StageObserver observer, StageObserver.Stage stage, long after, long last) {
    for (long at = after + 1; at <= last && observer != StageObserver.NONE; at++) {
      RingSlot slot = slot(at);
      int index = slot.indexOf(at);
      if (slot.state() == SlotState.JOURNALED && index < slot.count()) {
        observer.on(
            stage, slot.sessionId(), slot.clientSequence() + index, slot.sequence() + index);
      }
    }
  }

  public Capacities capacities() {
    return capacities;
  }

  public StageSampler sampler() {
    return sampler;
  }

  void publish(long position) {
    sampler.onPublished(slots[indexOf(position)]);
    ring.publish(position);
  }

  /** Returns the position of the last published slot. Thread-safe. */
  public long lastPublished() {
    return ring.getCursor();
  }

  /** Returns the maximum payload length of a record. */
  public int maxPayloadLength() {
    return maxPayloadLength;
  }

  public Sequence journaled() {
    return journaled;
  }

  public Sequence replicated() {
    return replicated;
  }

  public Sequence committed() {
    return committed;
  }

  public Sequence applied() {
    return applied;
  }

  /** Returns each session's last client sequence, including the operations in this ring. */
  public ClientSequences clientSequences() {
    return clientSequences;
  }

  public LinkPositions linkPositions() {
    return linkPositions;
  }
}
