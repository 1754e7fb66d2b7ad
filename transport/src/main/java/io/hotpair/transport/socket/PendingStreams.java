package io.hotpair.transport.socket;

import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.keys.KnownClient;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks the new streams of a socket until their senders prove that they are alive. A sender proves
 * this by signing a fresh nonce. A signature alone is not enough, because replayed datagrams are
 * validly signed too. Use it only on the receiver thread.
 */
final class PendingStreams {
  /**
   * Bounds the table, because an attacker can replay any number of setup frames. Legitimate senders
   * stay below this limit.
   */
  private static final int MAX_STREAMS = 4096;

  /**
   * Challenges expire, because a response proves only that the sender was alive at the time of the
   * challenge.
   */
  private static final long CHALLENGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A sender repeats its setup frame at most ten times a second. If two setup frames are closer
   * together than this interval, the second one is ignored.
   */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Long2ObjectHashMap<PendingStream> pendingStreams = new Long2ObjectHashMap<>();
  private long lastNumber = new SecureRandom().nextLong();

  /** A new stream and its most recent setup frame. */
  static final class PendingStream {
    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SetupFlyweight.HEADER_LENGTH]);
    final SetupFlyweight setup = new SetupFlyweight(buffer);
    InetSocketAddress source;

    /** The client that signed the setup frame, or null for the cluster's key. */
    KnownClient signer;

    /** The nonce that the sender must sign. */
    long number;

    private long numberNs;
    private long heardNs;
    private boolean isAdmitted = true;
  }

  /**
   * Records a setup frame. Returns the stream if its sender should be challenged now, or null
   * otherwise.
   */
  PendingStream add(
      SetupFlyweight header, UnsafeBuffer buffer, InetSocketAddress source, KnownClient signer) {
    long stream = Hashing.compoundKey(header.sessionId(), header.streamId());
    long nowNs = System.nanoTime();
    PendingStream pending = pendingStreams.get(stream);
    if (pending == null) {
      if (pendingStreams.size() >= MAX_STREAMS) {
        pendingStreams.clear();
      }
      pending = new PendingStream();
      pendingStreams.put(stream, pending);
    } else if (nowNs - pending.heardNs < PAUSE_NS) {
      return null;
    }
    if (pending.isAdmitted || nowNs - pending.numberNs >= CHALLENGE_TIMEOUT_NS) {
      pending.isAdmitted = false;
      pending.number = ++lastNumber;
      pending.numberNs = nowNs;
    }
    pending.buffer.putBytes(0, buffer, 0, SetupFlyweight.HEADER_LENGTH);
    pending.source = source;
    pending.signer = signer;
    pending.heardNs = nowNs;
    return pending;
  }

  /**
   * Handles a signed response. Returns the stream, or null if the response does not match an
   * outstanding challenge.
   */
  PendingStream admit(long stream, long number, KnownClient signer) {
    PendingStream pending = pendingStreams.get(stream);
    if (pending == null
        || pending.isAdmitted
        || pending.number != number
        || !Speakers.isSame(pending.signer, signer)
        || System.nanoTime() - pending.numberNs >= CHALLENGE_TIMEOUT_NS) {
      return null;
    }
    pending.isAdmitted = true;
    return pending;
  }
}
