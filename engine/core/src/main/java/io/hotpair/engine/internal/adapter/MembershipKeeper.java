package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.StoredRegister;
import io.hotpair.transport.ClusterId;

/**
 * Stores what distinguishes this directory from a copy (I2): the register that the node follows,
 * and the last view that it installed. A promise to a watchdog takes effect only once it is stored
 * here (W2). A background thread does the work, so the duty cycle never waits for the disk.
 */
public final class MembershipKeeper {
  private final Store store;
  private final FollowedRegister register;
  private final Node node;

  /** The durable membership of one directory. Any thread may read it. */
  public interface Store {
    /** Returns {@link ClusterId#UNKNOWN} if the directory has never joined a cluster. */
    long clusterId();

    long registerId();

    /** Returns the version of the last view that the node installed. */
    long version();

    /** Replaces all three values. They are on disk when this returns. */
    void keep(long clusterId, long registerId, long version);

    /**
     * Returns the last journal record that is known to be fsynced, unless it was truncated since.
     */
    long forced();
  }

  public MembershipKeeper(Store store, Node node) {
    this.store = store;
    this.node = node;
    register = new FollowedRegister(store.registerId());
  }

  /** Stores what has changed. It may block on the disk. */
  public void flush() {
    long version = node.sharedRole().version();
    StoredRegister kept = node.keptRegister();
    if (kept != null) {
      kept.flush();
    }
    if (version > 0 || register.wanted() != register.id()) {
      store(ClusterId.UNKNOWN, register.wanted(), version);
    }
  }

  /**
   * Stores the cluster that has registered this process, and that cluster's register id. Both are
   * on disk when this method returns. Thread-safe.
   */
  void join(long clusterId, long registerId) {
    store(clusterId, registerId, 0);
  }

  /**
   * Stores the values without ever lowering a stored one. Two threads call this, each with values
   * that it read earlier.
   */
  private synchronized void store(long clusterId, long registerId, long version) {
    store.keep(
        clusterId == ClusterId.UNKNOWN ? store.clusterId() : clusterId,
        Math.max(registerId, store.registerId()),
        Math.max(version, store.version()));
    register.onStored(store.registerId());
  }

  public FollowedRegister register() {
    return register;
  }

  Store stored() {
    return store;
  }
}
