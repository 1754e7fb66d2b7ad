package io.hotpair.transport.socket;

import io.aeron.protocol.SetupFlyweight;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * Tracks the streams of one socket for which the driver may have an image. An entry outlives its
 * image, so the driver never stores data for a stream without an entry. Use it only on the receiver
 * thread.
 */
final class InboundStreams {
  /** Exceeds the number of streams for which the driver has counters. */
  static final int MAX_STREAMS = 8192;

  /** Well above the longest time for which the driver keeps the image of a silent sender. */
  static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(10);

  private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final Long2ObjectHashMap<InboundStream> streams = new Long2ObjectHashMap<>();
  private final NanoClock clock;
  private long sweptNs;

  /** The clock must be the receiver's cached clock, which advances once per duty cycle. */
  InboundStreams(NanoClock clock) {
    this.clock = clock;
    sweptNs = clock.nanoTime();
  }

  InboundStream get(int sessionId, int streamId) {
    return streams.get(Hashing.compoundKey(sessionId, streamId));
  }

  /** Removes expired entries, then returns the stream that a setup frame names, or null. */
  InboundStream find(SetupFlyweight setup) {
    sweep();
    return get(setup.sessionId(), setup.streamId());
  }

  /** Adds the stream that a setup frame describes; returns null if the table is full. */
  InboundStream add(SetupFlyweight setup) {
    if (streams.size() >= MAX_STREAMS) {
      return null;
    }
    InboundStream stream = new InboundStream(setup);
    onActive(stream);
    streams.put(Hashing.compoundKey(setup.sessionId(), setup.streamId()), stream);
    return stream;
  }

  void onActive(InboundStream stream) {
    stream.activeNs = clock.nanoTime();
  }

  /**
   * Measures silence up to the previous sweep, not up to now. After a long pause of this process
   * all streams look silent, but their images last until the current duty cycle ends.
   */
  private void sweep() {
    long nowNs = clock.nanoTime();
    if (nowNs - sweptNs >= SWEEP_INTERVAL_NS) {
      long previousNs = sweptNs;
      streams.values().removeIf(stream -> previousNs - stream.activeNs > EXPIRY_NS);
      sweptNs = nowNs;
    }
  }
}
