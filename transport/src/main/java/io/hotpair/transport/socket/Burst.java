package io.hotpair.transport.socket;

import io.aeron.logbuffer.FrameDescriptor;
import io.hotpair.transport.keys.DatagramSeal;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Consecutive datagrams of one stream that leave in one system call (N4). The bytes stay in the
 * stream's term until then. A burst begins only if the term already has another frame, so no
 * datagram waits for company (T1). Use it only on the sender thread. It does not allocate.
 */
final class Burst {
  /** Half of the smallest MTU. No burst begins with a shorter datagram. */
  static final int MIN_DATAGRAM_LENGTH = 256;

  /**
   * A queue on the path may drop long bursts. After a loss, they grow by one datagram this often.
   */
  static final long GROWTH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long a stream has no bursts after it has lost the shortest ones twice. */
  static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

  /** A datagram leaves by itself this often, so that a receiver notices if all bursts are lost. */
  static final long LONE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A limit that has grown to this shows that the path carries bursts. */
  private static final int TRUSTED_LIMIT = 5;

  /** Moves a stream's datagrams. */
  interface Stream {
    /** Has the driver offer the stream's next datagram, if flow control allows one. */
    void offerNext();

    /** Returns false if the socket has no room now. */
    boolean send(Burst burst);
  }

  final Stream stream;
  private final int mtuLength;
  private final int maxCount;
  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

  /** The term offsets at which the datagrams begin, and then the end of the last one. */
  private final int[] bounds;

  private int count;
  private int longest;
  private boolean isComplete;
  private boolean hasWaited;
  private int limit;
  private long growsAtNs;
  private long loneAtNs;

  /** The number of datagrams in the longest burst since the last loss. */
  private int longestSent;

  /** True from a loss of the shortest bursts until the limit is {@link #TRUSTED_LIMIT}. */
  private boolean isSuspect;

  Burst(Stream stream, int mtuLength, long nowNs) {
    this.stream = stream;
    this.mtuLength = mtuLength;
    maxCount =
        Math.min(Segments.MAX_COUNT, Segments.MAX_LENGTH / (mtuLength + DatagramSeal.LENGTH));
    bounds = new int[maxCount + 1];
    limit = maxCount;
    growsAtNs = nowNs;
    loneAtNs = nowNs;
  }

  /**
   * Returns whether a new datagram begins a burst. The limit grows only here, because an idle
   * stream learns nothing about its path.
   *
   * @param datagram the stream's term, with the datagram between its position and its limit.
   */
  boolean beginsWith(ByteBuffer datagram, long nowNs) {
    if (!hasSuccessor(datagram)) {
      return false;
    }
    if (nowNs - loneAtNs >= LONE_INTERVAL_NS) {
      loneAtNs = nowNs;
      return false;
    }
    if (limit < maxCount && nowNs - growsAtNs >= 0) {
      limit++;
      growsAtNs = nowNs + GROWTH_INTERVAL_NS;
      isSuspect &= limit < TRUSTED_LIMIT;
    }
    return limit > 1;
  }

  /** A short datagram ends a burst, because its padding would outweigh it. */
  @SuppressWarnings("ReferenceEquality") // the memory counts, not its content
  private boolean hasSuccessor(ByteBuffer datagram) {
    if (datagram.remaining() <= mtuLength / 2 || datagram.limit() == datagram.capacity()) {
      return false;
    }
    if (view.byteBuffer() != datagram) {
      view.wrap(datagram);
    }
    return FrameDescriptor.frameLengthVolatile(view, datagram.limit()) > 0;
  }

  /**
   * Adds the stream's next datagram, unless the burst is complete. The first one must satisfy
   * {@link #beginsWith}.
   */
  boolean add(ByteBuffer datagram) {
    isComplete |= count > 0 && datagram.position() != bounds[count];
    if (isComplete) {
      return false;
    }
    isComplete = count + 1 >= limit || !hasSuccessor(datagram);
    bounds[count++] = datagram.position();
    bounds[count] = datagram.limit();
    longest = Math.max(longest, datagram.remaining());
    return true;
  }

  /** Adds the datagrams that the stream may send now. */
  void fill() {
    while (!isComplete) {
      int before = count;
      stream.offerNext();
      isComplete |= count == before; // flow control has stopped the stream
    }
  }

  int count() {
    return count;
  }

  /** Returns the length of the longest datagram. */
  int longest() {
    return longest;
  }

  /** Returns the term, with one datagram between its position and its limit. */
  ByteBuffer datagram(int index) {
    return view.byteBuffer().limit(bounds[index + 1]).position(bounds[index]);
  }

  void clear() {
    longestSent = Math.max(longestSent, count);
    count = 0;
    longest = 0;
    isComplete = false;
    hasWaited = false;
  }

  /**
   * Shortens the bursts to a quarter, because a receiver has missed data. Each length that is still
   * too long may lose a whole window before the next NAK arrives.
   */
  void onLoss(long nowNs) {
    if (longestSent > 1) {
      shorten(Math.min(limit, longestSent) / 4, nowNs);
      if (limit == 1 && isSuspect) {
        growsAtNs += PAUSE_NS; // the path may drop every burst
      }
      isSuspect |= limit == 1;
    }
    longestSent = 0;
  }

  /** Halves the later bursts once. On a full link they save nothing, and delay other streams. */
  void onFullSocket(long nowNs) {
    if (!hasWaited) {
      hasWaited = true;
      shorten(limit / 2, nowNs);
    }
  }

  private void shorten(int length, long nowNs) {
    limit = Math.max(1, length);
    growsAtNs = nowNs + GROWTH_INTERVAL_NS;
  }
}
