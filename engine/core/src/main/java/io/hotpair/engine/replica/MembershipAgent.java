package io.hotpair.engine.replica;

import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.Membership;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps on the disk what tells this directory from a copy of it (I2): which register the node
 * follows, the last view that it adopted, and, each second, the journal. Nobody waits for it.
 */
final class MembershipAgent implements Agent {
  private static final long FORCE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final Membership membership;
  private final FollowedRegister register;
  private final Node node;
  private final ChronicleJournal journal;
  private final FailureLatch failure;
  private final NanoClock clock;
  private volatile long forced;
  private long forcedRecords;
  private long nextForceNs;

  MembershipAgent(
      Membership membership,
      FollowedRegister register,
      Node node,
      ChronicleJournal journal,
      FailureLatch failure,
      NanoClock clock) {
    this.membership = membership;
    this.register = register;
    this.node = node;
    this.journal = journal;
    this.failure = failure;
    this.clock = clock;
    forced = journal.lastSequence(); // what an opening found is forced
  }

  @Override
  public void onStart() {
    nextForceNs = clock.nanoTime() + FORCE_INTERVAL_NS;
  }

  @Override
  public int doWork() {
    failure.check();
    long version = node.sharedRole().version();
    KeptRegister kept = node.keptRegister();
    if (kept != null) {
      kept.flush();
    }
    if (version > 0 || register.wanted() != register.id()) {
      long registerId = register.wanted();
      membership.keep(membership.clusterId(), registerId, Math.max(version, membership.version()));
      register.onStored(registerId);
    }
    long nowNs = clock.nanoTime();
    if (nowNs - nextForceNs >= 0) {
      nextForceNs = nowNs + FORCE_INTERVAL_NS;
      force();
    }
    return 0;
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

  @Override
  public String roleName() {
    return "hotpair-membership";
  }
}
