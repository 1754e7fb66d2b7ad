package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.lang.ref.SoftReference;

/**
 * Prevents the second service instance, which is used for snapshots, from taking heap that the
 * serving instance needs. An {@link OutOfMemoryError} hits whichever thread allocates next, and
 * both nodes would get the error at the same record.
 *
 * <p>The rule is that an instance is created only if it fits beside the instances that may still be
 * in memory. A snapshot needs room for two ({@link #requireRoom}), and a proof for three ({@link
 * #hasRoomForThird}). An operator meets both with four times the size of the state, plus the heap
 * in use at launch.
 *
 * <p>The size of the state comes from a {@link HeapEstimate}. In case that is too low, the guard
 * keeps a softly referenced reserve when the heap is tight. The JVM frees the reserve before it
 * throws the error in any thread. The serving threads then have room, and {@link #check} abandons
 * the snapshot. Use this class only on the snapshot thread.
 */
public final class HeapGuard {
  private static final long NONE_DROPPED = -1;
  private static final int RESERVE_FRACTION = 16;
  private static final long MAX_RESERVE_BYTES = 32 << 20;

  /**
   * The size of each array in the heap reserve. It is small enough that G1 does not treat an array
   * as a humongous object.
   */
  private static final int CHUNK_BYTES = 256 << 10;

  /** The room for a third instance, and for the serving instance to grow by half, in states. */
  private static final double PROOF_ROOM = 1.5;

  private final Heap heap;
  private final HeapEstimate estimate;
  private final long retainedAtStart;
  private final long reserveBytes;

  /** The heap size of an empty instance. At first this includes its constructor's garbage. */
  private long initialBytes;

  /** The heap that is not state. At first this includes the launch's garbage. */
  private long baselineBytes;

  /** The size of one instance's state, as estimated before the second instance was created. */
  private long stateBytes;

  /**
   * Memory that the JVM frees before it throws an {@link OutOfMemoryError}, or null while the heap
   * has enough room. Package-private so that tests can clear the reference.
   */
  SoftReference<byte[][]> reserve;

  /** Whether the last attempt to build the second service instance ran out of memory. */
  private boolean wasExhausted;

  /**
   * The value of {@link Heap#retainedBytes} when the second service instance was dropped. The value
   * still includes that instance, so it must not be used for estimates.
   */
  private long staleBytes = NONE_DROPPED;

  /**
   * Creates the guard. Call this before the serving instance has any state.
   *
   * @param initialBytes the heap size of an empty instance, or 0 if unknown
   */
  public HeapGuard(Heap heap, long initialBytes) {
    this.heap = heap;
    estimate = new HeapEstimate(heap);
    this.initialBytes = initialBytes;
    retainedAtStart = heap.retainedBytes();
    baselineBytes = heap.usedBytes();
    reserveBytes = Math.min(heap.maxBytes() / RESERVE_FRACTION, MAX_RESERVE_BYTES);
  }

  /**
   * Checks that a second service instance is expected to fit in the heap.
   *
   * @param snapshotBytes the length of the newest snapshot, or 0 if there is none.
   * @throws SnapshotException if the instance is not expected to fit.
   */
  void requireRoom(long snapshotBytes) {
    long live = liveBytes(snapshotBytes);
    long retained = Math.max(initialBytes, live);
    long growth = Math.max(0, retained - baselineBytes);
    if (snapshotBytes > 0) { // the rest belongs to the embedding application
      growth = Math.min(growth, HeapEstimate.MAX_EXPANSION * snapshotBytes);
    }
    stateBytes = growth;
    // After the estimate has proved too low, count everything on the heap as state.
    long needed = wasExhausted ? retained : initialBytes + growth;
    if (!fits(retained, needed)) {
      throw noRoom("is not expected to fit");
    }
  }

  /** Returns the estimate, or 0 while it includes a dropped instance. */
  private long liveBytes(long snapshotBytes) {
    long measured = heap.retainedBytes();
    if (measured != retainedAtStart) { // this collection has seen the serving instance
      baselineBytes = Math.min(baselineBytes, measured);
      initialBytes = Math.min(initialBytes, measured);
    }
    return measured == staleBytes ? 0 : estimate.bytes(snapshotBytes);
  }

  /** Returns whether the heap and direct memory have {@link #PROOF_ROOM} beside two instances. */
  boolean hasRoomForThird(long snapshotBytes) {
    // The last collection may be older than the second instance.
    long used = Math.max(liveBytes(snapshotBytes), baselineBytes + 2 * stateBytes);
    // The snapshot's length is no limit here, because a service may preallocate its pools.
    long state = initialBytes + Math.max(0, used - baselineBytes) / 2;
    return heap.directShare() <= 2 / (2 + PROOF_ROOM)
        && (state < reserveBytes || fits(used, (long) (PROOF_ROOM * state)));
  }

  private boolean fits(long usedBytes, long neededBytes) {
    return usedBytes + neededBytes + reserveBytes <= heap.maxBytes();
  }

  /**
   * Checks the heap while the second instance is in use. Call this between records or frames.
   *
   * @throws SnapshotException if the heap is exhausted; the caller must drop the instance
   *     immediately
   */
  void check() {
    if (reserve != null && reserve.get() != null) {
      return;
    }
    long freeBytes = heap.maxBytes() - heap.usedBytes();
    // The JVM may also clear a soft reference merely because it was not used for a while.
    if (reserve != null && freeBytes < heap.maxBytes() / 4) {
      throw exhausted();
    }
    reserve =
        freeBytes < heap.maxBytes() / 2
            ? new SoftReference<>(new byte[(int) (reserveBytes / CHUNK_BYTES)][CHUNK_BYTES])
            : null;
  }

  /** Notes that the second instance did not fit, and returns the error for that. */
  SnapshotException exhausted() {
    wasExhausted = true;
    return noRoom("did not fit");
  }

  /** Records why the second instance failed. A service may wrap the error. */
  void onFailure(Throwable cause) {
    wasExhausted |= OutOfMemory.in(cause) != null;
  }

  /** Returns whether the latest second instance ran out of memory. */
  boolean wasExhausted() {
    return wasExhausted;
  }

  /** See {@link Heap#newCacheMemory}. */
  CacheMemory newCacheMemory() {
    return heap.newCacheMemory();
  }

  /** Called just before a second instance is created. */
  void onCreating() {
    wasExhausted = false;
  }

  /** Called after the second instance has been dropped. */
  void onDropped() {
    reserve = null;
    staleBytes = wasExhausted ? NONE_DROPPED : heap.retainedBytes();
  }

  private SnapshotException noRoom(String finding) {
    return new SnapshotException(
        "a second instance of the service "
            + finding
            + " in the heap of "
            + (heap.maxBytes() >> 20)
            + " MiB; set -Xmx to at least 4 times the size of the state, plus the heap in use at launch");
  }
}
