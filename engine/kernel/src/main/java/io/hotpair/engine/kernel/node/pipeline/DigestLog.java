package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.BitUtil;

/**
 * Stores the most recent digests of this node's state for comparison with other nodes. Only the
 * apply thread writes. Any thread may read.
 *
 * <p>Every node computes a digest at each multiple of the interval. One further entry holds the
 * latest digest at any other sequence, which can be compared if the peer has computed it too (S4).
 */
public final class DigestLog {
  /** Returned if there is no digest for a sequence. */
  public static final long NONE = 0;

  private final AtomicLongArray sequences;
  private final AtomicLongArray digests;
  private final Limit kept;
  private final long interval;
  private volatile long lastSequence;

  /** Creates a log that has one digest for every {@code interval} records. */
  public DigestLog(long interval) {
    this(interval, Capacities.PRODUCTION.get(Capacity.KEPT_DIGESTS));
  }

  DigestLog(long interval, Limit kept) {
    this.interval = interval;
    this.kept = kept;
    sequences = new AtomicLongArray(kept.intValue() + 1);
    digests = new AtomicLongArray(kept.intValue() + 1);
  }

  boolean isDue(long sequence) {
    // A 64-bit division for each record is slow, and the default interval needs none.
    return (BitUtil.isPowerOfTwo(interval) ? sequence & (interval - 1) : sequence % interval) == 0;
  }

  private int indexOf(long sequence) {
    return (int) (isDue(sequence) ? (sequence / interval) % kept.value() : kept.value());
  }

  void put(long sequence, long digest) {
    assert sequence > lastSequence : "digests follow the applied records";
    int index = indexOf(sequence);
    sequences.set(index, 0);
    digests.set(index, digest == NONE ? 1 : digest);
    sequences.set(index, sequence);
    lastSequence = sequence;
  }

  /** Returns the sequence of the latest digest, or 0 if there is none. */
  public long lastSequence() {
    return lastSequence;
  }

  /** Returns the digest that was computed after the given record, or {@link #NONE}. */
  public long digest(long sequence) {
    int index = indexOf(sequence);
    if (sequences.get(index) != sequence) {
      if (isDue(sequence) && sequences.get(index) > sequence) {
        kept.onReached();
      }
      return NONE;
    }
    long digest = digests.get(index);
    return sequences.get(index) == sequence ? digest : NONE;
  }
}
