package io.hotpair.transport;

import io.aeron.protocol.SetupFlyweight;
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
final class Newcomers {
  /**
   * Bounds the table, because an attacker can replay any number of setup frames. Legitimate senders
   * stay below this limit.
   */
  private static final int MOST = 4096;

  /**
   * Challenges expire, because a response proves only that the sender was alive at the time of the
   * challenge.
   */
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A sender repeats its setup frame at most ten times a second. A setup frame that arrives sooner
   * than this is ignored.
   */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Long2ObjectHashMap<Newcomer> newcomers = new Long2ObjectHashMap<>();
  private long lastNumber = new SecureRandom().nextLong();

  /** A new stream and its most recent setup frame. */
  static final class Newcomer {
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
  Newcomer add(
      SetupFlyweight header, UnsafeBuffer buffer, InetSocketAddress source, KnownClient signer) {
    long stream = Hashing.compoundKey(header.sessionId(), header.streamId());
    long nowNs = System.nanoTime();
    Newcomer newcomer = newcomers.get(stream);
    if (newcomer == null) {
      if (newcomers.size() >= MOST) {
        newcomers.clear();
      }
      newcomer = new Newcomer();
      newcomers.put(stream, newcomer);
    } else if (nowNs - newcomer.heardNs < PAUSE_NS) {
      return null;
    }
    if (newcomer.isAdmitted || nowNs - newcomer.numberNs >= PATIENCE_NS) {
      newcomer.isAdmitted = false;
      newcomer.number = ++lastNumber;
      newcomer.numberNs = nowNs;
    }
    newcomer.buffer.putBytes(0, buffer, 0, SetupFlyweight.HEADER_LENGTH);
    newcomer.source = source;
    newcomer.signer = signer;
    newcomer.heardNs = nowNs;
    return newcomer;
  }

  /**
   * Handles a signed response. Returns the stream, or null if the response does not match an
   * outstanding challenge.
   */
  Newcomer admit(long stream, long number, KnownClient signer) {
    Newcomer newcomer = newcomers.get(stream);
    if (newcomer == null
        || newcomer.isAdmitted
        || newcomer.number != number
        || !Speakers.isSame(newcomer.signer, signer)
        || System.nanoTime() - newcomer.numberNs >= PATIENCE_NS) {
      return null;
    }
    newcomer.isAdmitted = true;
    return newcomer;
  }
}
