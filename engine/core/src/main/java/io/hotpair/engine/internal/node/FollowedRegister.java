package io.hotpair.engine.internal.node;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Which register a node takes views from (I8): only from the one that it follows. It goes over to
 * one with a greater id, which an operator has put in that one's place, once it has stored that.
 * The sequencing thread listens, another one may store.
 */
public final class FollowedRegister {
  // Both ids only rise: going back would break a promise to a newer watchdog (W2).
  private final AtomicLong followed;
  private final AtomicLong wanted;

  /** With the id of the register that the node follows, 0 for none. */
  public FollowedRegister(long stored) {
    followed = new AtomicLong(stored);
    wanted = new AtomicLong(stored);
  }

  /** A register speaks; returns whether the node listens to it. */
  public boolean hears(long registerId) {
    if (registerId > wanted.get()) {
      wanted.accumulateAndGet(registerId, Math::max);
    }
    return registerId == followed.get();
  }

  /** The register to be stored as the followed one; the same as {@link #id} if nothing changed. */
  public long wanted() {
    return wanted.get();
  }

  /** Records that a register id is on disk. An id below the followed one is ignored. */
  public void onStored(long registerId) {
    wanted.accumulateAndGet(registerId, Math::max);
    followed.accumulateAndGet(registerId, Math::max);
  }

  /** The register that the node follows. */
  public long id() {
    return followed.get();
  }
}
