package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.lang.ref.SoftReference;
import org.agrona.CloseHelper;

/**
 * Holds the second service instance. Between two steps of a snapshot, the JVM may collect the
 * instance to avoid running out of memory. A service that frees its own resources must get its
 * callback first, so only the {@link HeapGuard} ends such an instance. Not thread-safe.
 */
final class SnapshotInstance {
  private final HeapGuard heap;
  private SoftReference<ShadowState> retained;
  private ShadowState pinned;

  /** Kept here, because it must also be freed if the JVM has collected the instance. */
  private CacheMemory caches;

  private boolean freesItself;

  SnapshotInstance(HeapGuard heap) {
    this.heap = heap;
  }

  void set(ShadowState shadow) {
    retained = new SoftReference<>(shadow);
    pinned = shadow;
    CloseHelper.close(caches);
    caches = heap.newCacheMemory();
    shadow.state().cacheAnswersIn(caches::allocate);
    freesItself = ServiceInstances.freesItself(shadow.service());
  }

  /** Returns the instance, or null. It cannot be collected until {@link #release} is called. */
  ShadowState get() {
    if (pinned == null && retained != null) {
      pinned = retained.get();
    }
    return pinned;
  }

  /** Ends a step. */
  void release() {
    if (!freesItself) {
      pinned = null;
    }
  }

  boolean exists() {
    return retained != null && !retained.refersTo(null);
  }

  /** Returns whether the latest instance overrides the callback that frees it. */
  boolean freesItself() {
    return freesItself;
  }

  /** Keeps the instance while memory is sufficient. Call this regularly between steps. */
  void keepAlive() {
    if (get() != null && freesItself) {
      try {
        heap.check();
      } catch (SnapshotException | OutOfMemoryError e) {
        heap.onFailure(e);
        discard();
      }
    }
    release();
  }

  void discard() {
    if (get() != null) {
      pinned.close();
      retained.clear();
    }
    pinned = null;
    retained = null;
    CloseHelper.close(caches);
    heap.onDropped();
  }
}
