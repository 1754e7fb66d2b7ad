package io.hotpair.gateway.mold;

import io.hotpair.engine.client.Output;
import io.hotpair.gateway.access.FeedSession;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The latest messages of one session. One thread adds messages, and never waits. Another may read
 * them meanwhile, and discards a copy that the writer has overtaken.
 */
final class MessageRing {
  /** A ring full of shorter messages keeps fewer bytes than it could. */
  private static final int SHORT_MESSAGE = 32;

  /** Consecutive messages. A reader recognizes a restart of the ring by the object's identity. */
  private static final class Run {
    private final FeedSession session;
    private final AtomicLong first;
    private final AtomicLong next;

    Run(FeedSession session, long number) {
      this.session = session;
      first = new AtomicLong(number);
      next = new AtomicLong(number);
    }
  }

  private final int capacity;

  /** A message that begins near the end continues beyond the capacity, so that none is split. */
  private final byte[] bytes;

  /** Where each message begins, in a count of all bytes so far. */
  private final long[] starts;

  private volatile @Nullable Run run;

  /** The capacity must be a power of two, and hold the longest message. */
  MessageRing(int capacity) {
    this.capacity = capacity;
    bytes = new byte[capacity + Packet.MAX_MESSAGE_LENGTH];
    starts = new long[capacity / SHORT_MESSAGE];
  }

  /** Discards all messages. The next one has the given number. */
  void restart(FeedSession session, long number) {
    run = new Run(session, number);
    VarHandle.storeStoreFence();
    starts[slot(number)] = 0;
  }

  void clear() {
    run = null;
  }

  /** Adds the next message, which is empty if the output fits no datagram. Returns its length. */
  int add(Output output) {
    Run own = Objects.requireNonNull(run);
    int length = output.length() <= Packet.MAX_MESSAGE_LENGTH ? output.length() : 0;
    long number = own.next.getPlain();
    long start = starts[slot(number)];
    long first = own.first.getPlain();
    while (number + 1 - first >= starts.length || start + length - starts[slot(first)] > capacity) {
      first++;
    }
    own.first.setRelease(first);
    VarHandle.storeStoreFence();
    output.buffer().getBytes(output.offset(), bytes, offset(start), length);
    starts[slot(number + 1)] = start + length;
    own.next.setRelease(number + 1);
    return length;
  }

  /**
   * Fills a packet with up to {@code count} messages from {@code number} on. Returns false if that
   * message is not here. Thread-safe.
   */
  boolean fill(Packet packet, FeedSession session, long number, int count) {
    Run own = run;
    if (own == null || !own.session.is(session) || !has(own, number)) {
      return false;
    }
    long end = Math.min(own.next.getAcquire(), number + count);
    packet.begin(session, number);
    for (long each = number; each < end; each++) {
      long start = starts[slot(each)];
      long length = starts[slot(each + 1)] - start;
      boolean isTorn = length < 0 || length > Packet.MAX_MESSAGE_LENGTH;
      if (isTorn || !packet.hasRoomFor((int) length)) {
        break;
      }
      packet.add(bytes, offset(start), (int) length);
    }
    VarHandle.acquireFence();
    return run == own && has(own, number);
  }

  private static boolean has(Run own, long number) {
    return number >= own.first.getAcquire() && number < own.next.getAcquire();
  }

  /** Returns null while the ring is cleared. Thread-safe. */
  @Nullable FeedSession session() {
    Run own = run;
    return own == null ? null : own.session;
  }

  /** Returns the number of the next message, or 0 while the ring is cleared. Thread-safe. */
  long next() {
    Run own = run;
    return own == null ? 0 : own.next.getAcquire();
  }

  private int slot(long number) {
    return (int) number & (starts.length - 1);
  }

  private int offset(long start) {
    return (int) start & (capacity - 1);
  }
}
