package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Limit;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Decides when a node's history is too large, and which part loses its oldest segment (E3). The
 * history may be as large as the space that is still free. It therefore shrinks when anything else
 * grows, and any number of nodes on one disk leave a share of it free.
 *
 * <p>Each part is deleted by its own thread, which offers its oldest segment here. The oldest offer
 * goes first. A backup has a prefix of the history, so what it lacks goes last. Thread-safe.
 */
public final class HistoryBudget {
  /** The offer of a part that can delete nothing. */
  public static final long NOTHING = Long.MAX_VALUE;

  private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A long snapshot or a failed proof silences the journal's part, which must not fill the disk.
   */
  private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);

  private final LongSupplier spareBytes;
  private final long maxBytes;
  private final Limit leastBytes;
  private final NanoClock clock;
  private final Map<Part, Offer> offers = new EnumMap<>(Part.class);

  /** The last time at which the history was found to fit. */
  private long fittedNs;

  /** What is deleted separately. */
  public enum Part {
    /** The journal, with its snapshots. */
    JOURNAL,
    OUTPUTS
  }

  private static final class Offer {
    private long bytes;
    private long oldest = NOTHING;
    private long madeNs;
    private long checkedNs;
  }

  /**
   * Creates a budget.
   *
   * @param spareBytes returns the free space beyond what intake needs.
   * @param maxBytes a further limit, or 0.
   * @param leastBytes what each part keeps however little is free.
   */
  public HistoryBudget(LongSupplier spareBytes, long maxBytes, Limit leastBytes, NanoClock clock) {
    this.spareBytes = spareBytes;
    this.maxBytes = maxBytes == 0 ? Long.MAX_VALUE : maxBytes;
    this.leastBytes = leastBytes;
    this.clock = clock;
    fittedNs = clock.nanoTime();
    for (Part part : Part.values()) {
      Offer offer = new Offer();
      offer.madeNs = fittedNs;
      offer.checkedNs = fittedNs;
      offers.put(part, offer);
    }
  }

  /** Returns whether a part with this size would have enough left. */
  public boolean isEnough(long bytes) {
    return bytes >= maxBytes / 4 || leastBytes.isReachedBy(bytes);
  }

  /** Returns whether a part should make a new offer, at most once a second. */
  public boolean isDue(Part part) {
    synchronized (this) {
      Offer offer = offers.get(part);
      if (clock.nanoTime() - offer.checkedNs < CHECK_NS) {
        return false;
      }
      offer.checkedNs = clock.nanoTime();
    }
    return isExceeded(spareBytes.getAsLong());
  }

  /**
   * Notes a part's size, and returns whether it must delete its oldest segment now.
   *
   * @param oldest the last record that this segment stems from, or {@link #NOTHING}.
   */
  public boolean mustDelete(Part part, long bytes, long oldest) {
    long spare = spareBytes.getAsLong(); // a slow disk must not block the other thread
    synchronized (this) {
      long nowNs = clock.nanoTime();
      Offer own = offers.get(part);
      own.bytes = bytes;
      own.oldest = oldest;
      own.madeNs = nowNs;
      if (!isExceeded(spare) || oldest == NOTHING) {
        return false;
      }
      Offer other = offers.get(part == Part.JOURNAL ? Part.OUTPUTS : Part.JOURNAL);
      return oldest <= other.oldest
          || Math.min(nowNs - other.madeNs, nowNs - fittedNs) > PATIENCE_NS;
    }
  }

  private synchronized boolean isExceeded(long spare) {
    long bytes = offers.get(Part.JOURNAL).bytes + offers.get(Part.OUTPUTS).bytes;
    boolean isExceeded = bytes > Math.min(spare, maxBytes);
    if (!isExceeded) {
      fittedNs = clock.nanoTime();
    }
    return isExceeded;
  }
}
