package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.Sequencer;
import com.lmax.disruptor.SingleProducerSequencer;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.journal.record.RecordLayout;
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
 * <p>A position identifies a slot in the ring. It is not the sequence of the record in that slot.
 */
public final class OperationRing {
  /** Returned instead of a position if the ring is full. */
  static final long FULL = -1;

  /**
   * The initial size of a slot, which is small so that the ring stays in the CPU cache. Slots grow
   * on demand.
   */
  private static final int USUAL_RECORD_LENGTH = 256;

  private final Sequencer ring;
  private final RingSlot[] slots;
  private final Sequence journaled = new Sequence();
  private final Sequence replicated = new Sequence();
  private final Sequence committed = new Sequence();
  private final Sequence applied = new Sequence();
  private final ClientSequences clientSequences = new ClientSequences();
  private final LinkPositions linkPositions;
  private final int maxPayloadLength;
  private final int maxRecordLength;
  private final int clientSlots;
  private final int keptFree;
  private final int keptFreeOfRecords;
  private final RequestShare requests;
  private final StageSampler sampler;
  private IntSupplier queuedTimers = () -> 0;

  /** Creates a ring with {@code size} slots. The size must be a power of two. */
  public OperationRing(int size, int maxPayloadLength) {
    this(size, maxPayloadLength, () -> 0, StageTimes.NONE);
  }

  /** Creates a ring that samples the times of its stages. */
  public OperationRing(int size, int maxPayloadLength, NanoClock clock, StageTimes times) {
    sampler = new StageSampler(size, clock, times);
    linkPositions = new LinkPositions(size);
    this.maxPayloadLength = maxPayloadLength;
    keptFree = size / 4;
    clientSlots = size - keptFree;
    requests = new RequestShare(size, applied);
    keptFreeOfRecords = size / 32 + 1;
    maxRecordLength = align(RecordLayout.recordLength(maxPayloadLength));
    int slotLength = Math.min(USUAL_RECORD_LENGTH, maxRecordLength);
    ByteBuffer memory = allocate(size * slotLength);
    slots = new RingSlot[size];
    for (int i = 0; i < size; i++) {
      slots[i] = new RingSlot(new UnsafeBuffer(memory, i * slotLength, slotLength));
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
   * Claims a slot for a replicated or replayed record. Returns its position, or {@link #FULL} if
   * {@link #freeForRecords} is 0.
   */
  long tryClaimForRecord() {
    return freeForRecords() > 0 ? tryClaim() : FULL;
  }

  /**
   * Returns how many slots are available for replicated or replayed records.
   *
   * <p>A few slots are held in reserve. A node that has not learned of a member's failure keeps
   * accepting records that cannot commit. If that node is then promoted, it needs a slot for its
   * EpochStart record, or nothing will ever commit.
   */
  public long freeForRecords() {
    return Math.max(0, ring.remainingCapacity() - keptFreeOfRecords - requests.reserved());
  }

  /** Returns whether even the reserved slots are in use. */
  public boolean isFull() {
    return !ring.hasAvailableCapacity(1);
  }

  /** Claims any free slot, including a reserved one. Returns its position, or {@link #FULL}. */
  long tryClaim() {
    try {
      return ring.tryNext();
    } catch (InsufficientCapacityException e) {
      return FULL;
    }
  }

  int size() {
    return slots.length;
  }

  public RingSlot slot(long position) {
    return slots[(int) position & (slots.length - 1)];
  }

  /**
   * Returns a claimed slot, after growing the slot's buffer to fit a record of the given length.
   * The buffer never shrinks.
   */
  RingSlot slot(long position, int recordLength) {
    RingSlot slot = slot(position);
    if (slot.buffer().capacity() < recordLength) {
      int length = align(BitUtil.findNextPositivePowerOfTwo(recordLength));
      slot.buffer().wrap(allocate(Math.min(length, maxRecordLength)));
    }
    return slot;
  }

  /** Reports that the records after one position, up to another, have passed a stage. */
  public void report(StageObserver observer, StageObserver.Stage stage, long after, long last) {
    for (long at = after + 1; at <= last && observer != StageObserver.NONE; at++) {
      RingSlot slot = slot(at);
      if (slot.state() == SlotState.JOURNALED) {
        observer.on(stage, slot.sessionId(), slot.clientSequence(), slot.sequence());
      }
    }
  }

  public StageSampler sampler() {
    return sampler;
  }

  void publish(long position) {
    sampler.onPublished(position, slot(position));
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
