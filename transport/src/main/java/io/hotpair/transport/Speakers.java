package io.hotpair.transport;

import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The owner of each ingress stream, by Aeron session id, where clients have their own keys. Only
 * the key that opened a stream may write to it. The driver's receiver thread assigns owners, and
 * the thread that polls ingress reads them. Allocates only for a new stream.
 */
public final class Speakers {
  /** Entries expire only once the table has this many. */
  private static final int SWEEP_SIZE = 4096;

  /** An owner must outlive the socket's entry for its stream. */
  private static final long EXPIRY_NS = 3 * InboundStreams.EXPIRY_NS;

  private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_SIZE = 4 * InboundStreams.MAX_STREAMS;

  private final Int2ObjectHashMap<Speaker> speakers = new Int2ObjectHashMap<>();
  private long sweptNs = System.nanoTime();

  private static final class Speaker {
    /** Null for one of the pair's processes. */
    private KnownClient client;

    private long lastNs;
  }

  Speakers() {}

  /** Returns a stream's owner, null for the cluster's key, or the fallback if it has no owner. */
  synchronized KnownClient ownerOr(int sessionId, KnownClient fallback) {
    Speaker speaker = speakers.get(sessionId);
    return speaker == null ? fallback : speaker.client;
  }

  /**
   * Makes a signer the owner of a stream that it {@link #mayUse}.
   *
   * @return false if the table is full.
   */
  synchronized boolean assign(int sessionId, KnownClient signer) {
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
   * Whether a stream has no owner yet, or belongs to the signer.
   *
   * @param signer of a datagram; null for the cluster's key.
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
