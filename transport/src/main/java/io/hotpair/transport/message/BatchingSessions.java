package io.hotpair.transport.message;

import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.collections.Hashing;

/**
 * The sessions from which a node has recently received a batch. Their clients can read batches of
 * answers, which clients of wire version 5 would drop.
 *
 * <p>The table has a fixed size, so one session can displace another. That session then gets single
 * answers until its next batch. Thread-safe.
 */
public final class BatchingSessions {
  private static final int CAPACITY = 1024;

  private final AtomicLongArray ids = new AtomicLongArray(CAPACITY);

  void add(long sessionId) {
    ids.setRelease(Hashing.hash(sessionId, CAPACITY - 1), sessionId);
  }

  boolean contains(long sessionId) {
    return sessionId != 0 && ids.getAcquire(Hashing.hash(sessionId, CAPACITY - 1)) == sessionId;
  }
}
