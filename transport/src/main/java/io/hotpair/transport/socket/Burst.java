package io.hotpair.transport.socket;

import io.aeron.logbuffer.FrameDescriptor;
import io.hotpair.transport.keys.DatagramSeal;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Consecutive datagrams of one stream that leave in one system call (N4). The bytes stay in the
 * stream's term until then. A burst begins only if the term already has another frame, so no
 * datagram waits for company (T1). Use it only on the sender thread. It does not allocate.
 */
@NullMarked
final class Burst {
  /**
   * A queue on the path may drop long bursts. After a loss, they grow by one datagram this often.
   */
  static final long GROWTH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long a stream has no bursts after it has lost one of the shortest. */
  static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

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
  private int limitAfterLoss;

  /** The time from which the limit grows. */
  private long lossNs;

  Burst(Stream stream, int mtuLength, long nowNs) {
    this.stream = stream;
    this.mtuLength = mtuLength;
    maxCount =
        Math.min(Segments.MAX_COUNT, Segments.MAX_LENGTH / (mtuLength + DatagramSeal.LENGTH));
    bounds = new int[maxCount + 1];
    limitAfterLoss = maxCount;
    lossNs = nowNs;
  }

  /**
   * Returns whether a new datagram can have another one after it. A short one cannot, because its
   * padding would outweigh it.
   *
   * @param datagram the stream's term, with the datagram between its position and its limit.
   */
  @SuppressWarnings("ReferenceEquality") // the memory counts, not its content
  boolean mayGoOnAfter(ByteBuffer datagram, long nowNs) {
    if (datagram.remaining() <= mtuLength / 2 || datagram.limit() == datagram.capacity()) {
      return false;
    }
    if (view.byteBuffer() != datagram) {
      view.wrap(datagram);
    }
    return FrameDescriptor.frameLengthVolatile(view, datagram.limit()) > 0
        && count + 1 < limit(nowNs);
  }

  /**
   * Adds the stream's next datagram, unless the burst is complete. The first one must satisfy
   * {@link #mayGoOnAfter}.
   */
  boolean add(ByteBuffer datagram, long nowNs) {
    isComplete |= count > 0 && datagram.position() != bounds[count];
    if (isComplete) {
      return false;
    }
    isComplete = !mayGoOnAfter(datagram, nowNs);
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
    count = 0;
    longest = 0;
    isComplete = false;
    hasWaited = false;
  }

  /** Halves the bursts, because a receiver has missed data. */
  void onLoss(long nowNs) {
    boolean haveJustResumed = limitAfterLoss == 1 && limit(nowNs) == 2;
    halve(nowNs);
    if (haveJustResumed) {
      lossNs += PAUSE_NS; // the path may drop every burst
    }
  }

  /** Halves the later bursts once. On a full link they save nothing, and delay other streams. */
  void onFullSocket(long nowNs) {
    if (!hasWaited) {
      hasWaited = true;
      halve(nowNs);
    }
  }

  private void halve(long nowNs) {
    if (nowNs - lossNs >= 0) {
      limitAfterLoss = Math.max(1, limit(nowNs) / 2);
      lossNs = nowNs;
    }
  }

  private int limit(long nowNs) {
    return (int)
        Math.min(maxCount, limitAfterLoss + Math.max(0, nowNs - lossNs) / GROWTH_INTERVAL_NS);
  }
}
