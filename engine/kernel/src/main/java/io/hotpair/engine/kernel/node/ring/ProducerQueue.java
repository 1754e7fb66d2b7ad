package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.Sequence;
import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.journal.sbe.RecordKind;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Passes one producer's unsequenced records to the sequencing thread, which copies them into the
 * ring. A producer is an in-process client, or the apply thread with the service's timers. Each
 * producer has its own queue, so a producer that pauses at any point delays only itself.
 *
 * <p>The queue is a circular buffer that starts small and doubles up to a limit. Agrona's ring
 * buffers cannot grow, and must be eight times as long as their longest message.
 */
public final class ProducerQueue {
  /** The first ticket of an empty queue. It follows every real ticket. */
  static final long NO_TICKET = Long.MAX_VALUE;

  private static final int LENGTH_OFFSET = 0;
  private static final int KIND_OFFSET = 4;
  private static final int TICKET_OFFSET = 8;
  private static final int NUMBER_OFFSET = 16;

  /** Entries are aligned to this length too, so the rest of the buffer always fits a header. */
  private static final int HEADER_LENGTH = 32;

  /** The kind of an entry that fills the end of the buffer, because the next entry is longer. */
  private static final RecordKind PADDING = RecordKind.NULL_VAL;

  private final ProducerQueues owner;
  private final long sessionId;
  private final int maxCapacity;

  /** Not a Sequence, whose reads are not volatile: the owner unschedules, and then reads this. */
  private final AtomicLong written = new AtomicLong();

  private final Sequence read = new Sequence(0);
  private final Sequence lastOperation = new Sequence(0);
  private volatile UnsafeBuffer entries;

  /** The producer's copy of {@link #read}, which saves a cache miss for most records. */
  private long knownRead;

  private long lastTicket;

  /** The producer's copy of {@link ProducerQueues#backlogEnd}. */
  private long knownBacklogEnd;

  /** The {@link #firstTicket} by which the owner has sorted this queue. */
  long mergedTicket;

  /** Whether the owner polls this queue, or is about to. */
  final AtomicBoolean isScheduled = new AtomicBoolean();

  /** The link in the owner's stack of newly scheduled queues. */
  ProducerQueue nextScheduled;

  /** Both capacities are powers of two, in bytes. */
  ProducerQueue(ProducerQueues owner, long sessionId, int capacity, int maxCapacity) {
    this.owner = owner;
    this.sessionId = sessionId;
    this.maxCapacity = maxCapacity;
    entries = new UnsafeBuffer(new byte[capacity]);
  }

  /** Returns a capacity at which an empty queue has room for a payload, even after padding. */
  static int capacityFor(int payloadLength) {
    return BitUtil.findNextPositivePowerOfTwo(2 * entryLength(payloadLength));
  }

  /** Returns the capacity for a number of timers, which is a power of two. */
  static int capacityForTimers(int count) {
    return count * entryLength(Long.BYTES);
  }

  private static int entryLength(int payloadLength) {
    return BitUtil.align(HEADER_LENGTH + payloadLength, HEADER_LENGTH);
  }

  private static int indexOf(long position, UnsafeBuffer buffer) {
    return (int) position & (buffer.capacity() - 1);
  }

  /**
   * Returns whether as many records wait ahead of this producer's last one as the ring takes from
   * clients. That bounds all queues together, and still gives each producer its turn. Call this on
   * the producer's thread.
   */
  public boolean isBehindBacklog() {
    if (lastTicket >= knownBacklogEnd) {
      knownBacklogEnd = owner.backlogEnd();
    }
    return lastTicket >= knownBacklogEnd;
  }

  /**
   * Makes room for a payload, or returns false if the queue is full. The room stays available until
   * the next {@link #add}. Call this on the producer's thread.
   */
  public boolean tryReserve(int length) {
    if (!fits(length)) {
      knownRead = read.get();
    }
    while (!fits(length)) {
      if (entries.capacity() >= maxCapacity) {
        owner.maxBytes.onReached();
        return false;
      }
      owner.initialBytes.onReached();
      grow();
    }
    return true;
  }

  private boolean fits(int length) {
    return startFor(length) + entryLength(length) - knownRead <= entries.capacity();
  }

  /** Returns the position of the next entry, which follows padding if the entry would wrap. */
  private long startFor(int length) {
    long end = written.get();
    int rest = entries.capacity() - indexOf(end, entries);
    return entryLength(length) <= rest ? end : end + rest;
  }

  /** Copies the buffer into both halves of a new one, so that every position keeps its bytes. */
  private void grow() {
    int capacity = entries.capacity();
    UnsafeBuffer doubled = new UnsafeBuffer(new byte[2 * capacity]);
    doubled.putBytes(0, entries, 0, capacity);
    doubled.putBytes(capacity, entries, 0, capacity);
    entries = doubled;
  }

  /** Combines {@link #tryReserve} and {@link #add}. Returns false if the queue is full. */
  public boolean offer(RecordKind kind, long number, DirectBuffer payload, int length) {
    if (!tryReserve(length)) {
      return false;
    }
    add(kind, number, payload, length);
    return true;
  }

  /**
   * Copies a record into the room that {@link #tryReserve} has made. Call this on the producer's
   * thread.
   *
   * @param number the client sequence, or a timer's correlation id.
   * @param payload the record's payload, or a timer's deadline. SESSION_OPEN needs none.
   */
  public void add(RecordKind kind, long number, DirectBuffer payload, int length) {
    assert fits(length) : "the room was reserved";
    UnsafeBuffer buffer = entries;
    long end = written.get();
    long start = startFor(length);
    long ticket = owner.nextTicket();
    lastTicket = ticket;
    if (start != end) {
      putHeader(buffer, indexOf(end, buffer), PADDING, ticket, (int) (start - end) - HEADER_LENGTH);
    }
    int index = indexOf(start, buffer);
    putHeader(buffer, index, kind, ticket, length);
    buffer.putLong(index + NUMBER_OFFSET, number);
    buffer.putBytes(index + HEADER_LENGTH, payload, 0, length);
    written.set(start + entryLength(length));
    owner.schedule(this);
  }

  private static void putHeader(
      UnsafeBuffer buffer, int index, RecordKind kind, long ticket, int length) {
    buffer.putInt(index + LENGTH_OFFSET, length);
    buffer.putShort(index + KIND_OFFSET, kind.value());
    buffer.putLong(index + TICKET_OFFSET, ticket);
  }

  /**
   * Returns the first record's ticket, or {@link #NO_TICKET}. Call this on the sequencing thread.
   */
  long firstTicket() {
    long position = read.get();
    if (position == written.get()) {
      return NO_TICKET;
    }
    UnsafeBuffer buffer = entries; // read last, because an earlier buffer may lack the record
    return buffer.getLong(indexOf(position, buffer) + TICKET_OFFSET);
  }

  /**
   * Moves records into the ring, and returns how many. Call this on the sequencing thread.
   *
   * @param ticket the records with later tickets stay in the queue.
   * @param limit the maximum number of records. The ring must have room for them.
   */
  int drain(SlotPublisher publisher, long ticket, int limit) {
    long end = written.get();
    UnsafeBuffer buffer = entries;
    long position = read.get();
    int count = 0;
    while (position < end && count < limit) {
      int index = indexOf(position, buffer);
      if (buffer.getLong(index + TICKET_OFFSET) > ticket) {
        break;
      }
      RecordKind kind = RecordKind.get(buffer.getShort(index + KIND_OFFSET));
      int length = buffer.getInt(index + LENGTH_OFFSET);
      if (kind != PADDING) {
        publish(publisher, kind, buffer, index, length);
        count++;
      }
      position += entryLength(length);
    }
    if (count > 0) {
      read.set(position);
    }
    return count;
  }

  private void publish(
      SlotPublisher publisher, RecordKind kind, DirectBuffer buffer, int index, int length) {
    long number = buffer.getLong(index + NUMBER_OFFSET);
    int offset = index + HEADER_LENGTH;
    boolean isPublished =
        switch (kind) {
          case SESSION_OPEN -> publisher.sessionOpen(sessionId, 0, "");
          case TIMER -> publisher.timer(number, buffer.getLong(offset));
          default -> publisher.copy(kind, sessionId, number, buffer, offset, length);
        };
    Invariants.check(isPublished, "no other thread takes the ring's free slots");
    if (kind == RecordKind.OPERATION) {
      lastOperation.set(number);
    }
  }

  /** Returns the number of entries in the queue of timers, which are all equally long. */
  int timerCount() {
    return (int) (written.get() - read.get()) / entryLength(Long.BYTES);
  }

  /** Returns the client sequence of the last operation that reached the ring. Thread-safe. */
  public long lastOperationInRing() {
    return lastOperation.get();
  }
}
