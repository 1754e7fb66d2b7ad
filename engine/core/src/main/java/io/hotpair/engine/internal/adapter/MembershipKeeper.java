package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.CompleteMarks;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.Journal;
import io.hotpair.transport.frame.ClusterId;
import java.util.List;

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
  private final boolean isForced;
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

    /** Returns the incarnations in this directory's {@link CompleteMarks}. */
    List<Long> complete();

    /** Replaces those incarnations. They are on disk when this method returns. */
    void keepComplete(List<Long> incarnations);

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
    isForced = node.protocol().position().isAlwaysFsynced();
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
    mark(node.sharedRole().incarnation(), isForced); // a watchdog may have registered it again
  }

  /**
   * Stores the id of the cluster that has registered this process, and that cluster's register id.
   * Both ids are on disk when this method returns, and so is whether the process is complete (H2).
   * Thread-safe.
   */
  void join(long clusterId, long registerId, long incarnation) {
    store(clusterId, registerId, 0);
    mark(incarnation, isForced);
    cluster.set(clusterId);
  }

  /** Marks this process as complete. Call this only after the node's threads have stopped (H2). */
  public void onStopped(Journal journal) {
    journal.force();
    mark(node.sharedRole().incarnation(), true);
  }

  private synchronized void mark(long incarnation, boolean isComplete) {
    List<Long> marks = store.complete();
    if (incarnation != 0 && CompleteMarks.contains(marks, incarnation) != isComplete) {
      Member self = new Member(nodeId, incarnation);
      store.keepComplete(CompleteMarks.update(marks, self, isComplete, node.keptRegister().kept()));
    }
  }

  /**
   * Returns the incarnation that the installed view names if that process was complete, or else 0.
   */
  long completeMember() {
    long named = node.protocol().view().incarnationOf(nodeId);
    return CompleteMarks.contains(store.complete(), named) ? named : 0;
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
