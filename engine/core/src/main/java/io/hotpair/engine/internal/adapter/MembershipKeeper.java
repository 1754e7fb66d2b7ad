package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.frame.ClusterId;

/**
 * Stores the id of the watchdog register that the node follows, and the version of the last view
 * that the node installed. These values distinguish the node's directory from a copy (I2). A
 * promise to a watchdog takes effect only once it is stored here (W2). A background thread writes
 * the values, so the duty cycle never waits for the disk.
 */
public final class MembershipKeeper {
  private final Store store;
  private final FollowedRegister register;
  private final Node node;
  private final int nodeId;
  private final ClusterId cluster;

  /**
   * The cluster id, register id and view version that are stored in a node's directory. Any thread
   * may read them.
   */
  public interface Store {
    /**
     * Returns the stored cluster id, or {@link ClusterId#UNKNOWN} if the directory has never joined
     * a cluster.
     */
    long clusterId();

    long registerId();

    /** Returns the version of the last view that the node installed. */
    long version();

    /**
     * Replaces the stored cluster id, register id and view version. The values are on disk when
     * this method returns.
     */
    void keep(long clusterId, long registerId, long version);

    /**
     * Returns the sequence of the last journal record that is known to be fsynced. That record may
     * have been truncated since.
     */
    long forced();

    /**
     * Returns the lock file's inode if the file may have been replaced since the launch, or else 0.
     */
    default long lockInode() {
      return 0;
    }
  }

  /** Keeps {@code cluster}, by which frames are filtered, equal to the stored cluster id. */
  public MembershipKeeper(Store store, Node node, ClusterId cluster) {
    this.cluster = cluster;
    this.store = store;
    this.node = node;
    nodeId = node.protocol().self().nodeId();
    register = node.keptRegister().followed();
    if (store.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(store.clusterId());
    }
  }

  /** Writes any change in the register id or the view version to disk. This method may block. */
  public void flush() {
    long version = node.sharedRole().version();
    StoredRegister kept = node.keptRegister();
    kept.flush();
    if (kept.kept().needsPredecessorOf(new Member(nodeId, node.sharedRole().incarnation()))) {
      // A cold start may yet examine this directory. Its version must still reveal an old copy.
      version = 0;
    }
    if (version > 0 || register.wanted() != register.id()) {
      store(ClusterId.UNKNOWN, register.wanted(), version);
    }
  }

  /**
   * Stores the id of the cluster that has registered this process, and that cluster's register id.
   * Both ids are on disk when this method returns. Thread-safe.
   */
  void join(long clusterId, long registerId) {
    store(clusterId, registerId, 0);
    cluster.set(clusterId);
  }

  /**
   * Stores the given values, but never lowers the stored register id or view version. Two threads
   * call this method, so the arguments may be out of date.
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
