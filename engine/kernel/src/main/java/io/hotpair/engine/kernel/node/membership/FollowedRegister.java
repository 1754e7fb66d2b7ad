package io.hotpair.engine.kernel.node.membership;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the id of the watchdog register that a node follows. The node accepts views only from that
 * register (I8). It switches to a register with a higher id only after it has stored the new id on
 * disk. The sequencing thread receives the ids, and another thread may store them.
 */
public final class FollowedRegister {
  // Both ids only rise: going back would break a promise to a newer watchdog (W2).
  private final AtomicLong followed;
  private final AtomicLong wanted;

  /**
   * Creates an instance from the stored register id, which is 0 if the node follows no register
   * yet.
   */
  public FollowedRegister(long stored) {
    followed = new AtomicLong(stored);
    wanted = new AtomicLong(stored);
  }

  /**
   * Notes the register id in a received message. Returns whether the node follows that register.
   */
  public boolean onRegisterId(long registerId) {
    if (registerId > wanted.get()) {
      wanted.accumulateAndGet(registerId, Math::max);
    }
    return registerId == followed.get();
  }

  /**
   * Returns the highest register id that this node has seen. If the result differs from {@link
   * #id}, the caller should store the result on disk.
   */
  public long wanted() {
    return wanted.get();
  }

  /**
   * Switches to a register whose id is now stored on disk. Has no effect if the node already
   * follows a register with a higher id.
   */
  public void onStored(long registerId) {
    wanted.accumulateAndGet(registerId, Math::max);
    followed.accumulateAndGet(registerId, Math::max);
  }

  /** Returns the id of the register that the node follows. */
  public long id() {
    return followed.get();
  }
}
