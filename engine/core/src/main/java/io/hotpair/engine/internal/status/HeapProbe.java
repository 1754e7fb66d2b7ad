package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.snapshot.HeapEstimate;
import io.hotpair.engine.internal.snapshot.JvmHeap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** Raises a notice while the heap is nearly full. It never causes a garbage collection. */
public final class HeapProbe {
  private static final double RAISE_SHARE = 0.85;
  private static final double CLEAR_SHARE = 0.75;
  private static final String NOTICE = "heap";

  private final Notices notices;
  private final DoubleSupplier share;

  /** Made in advance, because the heap may have no room for it later. */
  private final String text =
      "The heap of "
          + (Runtime.getRuntime().maxMemory() >> 20)
          + " MiB is nearly full. If it fills up, this node stops, and the other node may stop too."
          + " Raise -Xmx, and restart one node at a time.";

  private boolean isLow;

  /** {@code snapshotBytes} returns the length of a recent snapshot, or 0 if there is none. */
  public static HeapProbe ofThisJvm(Notices notices, LongSupplier snapshotBytes) {
    HeapEstimate estimate = new HeapEstimate(JvmHeap.INSTANCE);
    return new HeapProbe(notices, () -> shareInUse(estimate, snapshotBytes.getAsLong()));
  }

  HeapProbe(Notices notices, DoubleSupplier share) {
    this.notices = notices;
    this.share = share;
  }

  public void check() {
    double now = share.getAsDouble();
    if (!isLow && now > RAISE_SHARE) {
      notices.raise(NoticeCode.HEAP_LOW, NOTICE, text);
      isLow = true;
    } else if (isLow && now < CLEAR_SHARE) {
      notices.clear(NOTICE);
      isLow = false;
    }
  }

  private static double shareInUse(HeapEstimate estimate, long snapshotBytes) {
    JvmHeap heap = JvmHeap.INSTANCE;
    if (heap.usedBytes() < heap.maxBytes() / 2) {
      return 0; // the usual case allocates nothing
    }
    return (double) estimate.bytes(snapshotBytes) / heap.oldLimitBytes();
  }
}
