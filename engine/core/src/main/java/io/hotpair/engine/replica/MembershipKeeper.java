package io.hotpair.engine.replica;

import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.Membership;
import io.hotpair.transport.ClusterId;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Keeps on the disk what tells this directory from a copy of it (I2): which register the node
 * follows, the last view that it adopted, and, each second, the journal. Nobody waits for it.
 */
final class MembershipKeeper {
  private static final long FORCE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  final Membership membership;
  final FollowedRegister register;
  private final Node node;
  private final ChronicleJournal journal;
  private volatile long forced;
  private long forcedRecords;
  private long nextForceNs = System.nanoTime() + FORCE_INTERVAL_NS;

  MembershipKeeper(Path directory, Node node, ChronicleJournal journal) {
    membership = Membership.open(directory);
    register = new FollowedRegister(membership.registerId());
    this.node = node;
    this.journal = journal;
    forced = journal.lastSequence(); // what an opening found is forced
  }

  int doWork() {
    long version = node.sharedRole().version();
    KeptRegister kept = node.keptRegister();
    if (kept != null) {
      kept.flush();
    }
    if (version > 0 || register.wanted() != register.id()) {
      store(ClusterId.UNKNOWN, register.wanted(), version);
    }
    long nowNs = System.nanoTime();
    if (nowNs - nextForceNs >= 0) {
      nextForceNs = nowNs + FORCE_INTERVAL_NS;
      force();
    }
    return 0;
  }

  /**
   * Stores the cluster that has registered this process, and that cluster's register id. They are
   * on disk when this returns. Any thread.
   */
  void join(long clusterId, long registerId) {
    store(clusterId, registerId, 0);
  }

  /** Two threads store, each with values that it read earlier, so nothing stored may go back. */
  private synchronized void store(long clusterId, long registerId, long version) {
    membership.keep(
        clusterId == ClusterId.UNKNOWN ? membership.clusterId() : clusterId,
        Math.max(registerId, membership.registerId()),
        Math.max(version, membership.version()));
    register.onStored(membership.registerId());
  }

  private void force() {
    long appended = journal.appendedRecords();
    if (appended != forcedRecords) {
      forced = journal.forceAppended();
      forcedRecords = appended;
    }
  }

  /** The last record that is known to be on the disk, unless it was cut. Any thread. */
  long forced() {
    return forced;
  }
}
