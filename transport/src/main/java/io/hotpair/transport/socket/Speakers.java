package io.hotpair.transport.socket;

import io.hotpair.transport.keys.KnownClient;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Maps the Aeron session id of each ingress stream to the client that owns the stream. It is used
 * when clients have their own keys. Only the key that opened a stream may write to it. The driver's
 * receiver thread assigns owners, and the thread that polls ingress reads them. Only a new stream
 * causes an allocation.
 */
public final class Speakers {
  /** Entries start to expire only once the table reaches this size. */
  private static final int SWEEP_SIZE = 4096;

  /** An owner must outlive the socket's entry for its stream. */
  private static final long EXPIRY_NS = 3 * InboundStreams.EXPIRY_NS;

  private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_SIZE = 4 * InboundStreams.MAX_STREAMS;

  private final Int2ObjectHashMap<Speaker> speakers = new Int2ObjectHashMap<>();
  private long sweptNs = System.nanoTime();

  private static final class Speaker {
    /** Null for a process that signs with the cluster's key. */
    private KnownClient client;

    private long lastNs;
  }

  public Speakers() {}

  /**
   * Returns a stream's owner, which is null for the cluster's key. Returns the fallback if the
   * stream has no owner.
   */
  public synchronized KnownClient ownerOr(int sessionId, KnownClient fallback) {
    Speaker speaker = speakers.get(sessionId);
    return speaker == null ? fallback : speaker.client;
  }

  /**
   * Makes a signer the owner of a stream that it {@link #mayUse}.
   *
   * @return false if the table is full.
   */
  public synchronized boolean assign(int sessionId, KnownClient signer) {
    if (!speakers.containsKey(sessionId)) {
      sweep();
      if (speakers.size() >= MAX_SIZE) {
        return false;
      }
      Speaker speaker = new Speaker();
      speaker.client = signer;
      speaker.lastNs = System.nanoTime();
      speakers.put(sessionId, speaker);
    }
    return true;
  }

  /**
   * Returns whether a stream belongs to the signer or has no owner yet.
   *
   * @param signer the client that signed a datagram, or null for the cluster's key.
   */
  synchronized boolean mayUse(int sessionId, KnownClient signer) {
    Speaker speaker = speakers.get(sessionId);
    if (speaker == null) {
      return true;
    }
    if (!isSame(speaker.client, signer)) {
      return false;
    }
    speaker.client = signer; // its keys or owners may have changed
    speaker.lastNs = System.nanoTime();
    return true;
  }

  static boolean isSame(KnownClient one, KnownClient other) {
    return nameOf(one).equals(nameOf(other));
  }

  private static String nameOf(KnownClient client) {
    return client == null ? "" : client.name();
  }

  /** Measures silence up to the previous sweep, so that a pause of this process expires nothing. */
  private void sweep() {
    long nowNs = System.nanoTime();
    if (speakers.size() >= SWEEP_SIZE && nowNs - sweptNs >= SWEEP_INTERVAL_NS) {
      long previousNs = sweptNs;
      speakers.values().removeIf(speaker -> previousNs - speaker.lastNs > EXPIRY_NS);
      sweptNs = nowNs;
    }
  }
}
