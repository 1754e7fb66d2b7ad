package io.hotpair.engine.internal.snapshot;

/**
 * Estimates the live objects on the heap, under any collector, and without a collection.
 *
 * <p>Only a collection tells state from garbage, and the serial and parallel collectors put that
 * off until the heap is full. The estimate is therefore what the last collection has retained, plus
 * as much of the old generation's growth since as the growth of the snapshots can explain. Not
 * thread-safe.
 */
public final class HeapEstimate {
  /** The assumed maximum ratio between a state's size on the heap and its snapshot's length. */
  static final int MAX_EXPANSION = 32;

  private final Heap heap;
  private long retainedBytes;
  private long snapshotBytesThen;

  public HeapEstimate(Heap heap) {
    this.heap = heap;
  }

  /**
   * Returns the estimate in bytes.
   *
   * @param snapshotBytes the newest snapshot's length, or 0 if there is none. Then all growth
   *     counts.
   */
  public long bytes(long snapshotBytes) {
    long retained = heap.retainedBytes();
    if (retained != retainedBytes) {
      retainedBytes = retained;
      snapshotBytesThen = snapshotBytes;
    }
    long growth = Math.max(0, heap.oldBytes() - retained);
    long explained = MAX_EXPANSION * Math.max(0, snapshotBytes - snapshotBytesThen);
    return retained + (snapshotBytes == 0 ? growth : Math.min(growth, explained));
  }
}
