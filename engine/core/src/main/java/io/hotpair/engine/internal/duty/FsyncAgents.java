package io.hotpair.engine.internal.duty;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.pipeline.JournalFsyncs;
import java.util.List;

/**
 * The two agents whose fsyncs a commit can wait for: the journal's and the stored view's. Each has
 * a thread, so that a failover waits for both at the same time.
 */
public final class FsyncAgents {
  private final Node node;
  private final StoredRegister register;
  private final Runnable wakeNode;
  private final boolean isScratch;
  private final FsyncAgent journal;
  private final FsyncAgent view;

  /** Whether the node waits for the journal's fsyncs. Otherwise their end need not wake it. */
  private volatile boolean isAwaited;

  /**
   * Creates the agents.
   *
   * @param wakeNode ends the sequencing thread's wait for datagrams.
   * @param isScratch whether the journal belongs to a warm-up, and only pretends to be fsynced.
   */
  public FsyncAgents(Node node, Runnable wakeNode, boolean isScratch, FailureLatch failure) {
    this.node = node;
    this.wakeNode = wakeNode;
    this.isScratch = isScratch;
    register = node.keptRegister();
    journal = new FsyncAgent("hotpair-fsync", this::fsyncJournal, failure);
    view = new FsyncAgent("hotpair-fsync-view", this::fsyncView, failure);
  }

  List<FsyncAgent> all() {
    return List.of(journal, view);
  }

  /** Starts the fsyncs that are due. Call this on the sequencing thread. */
  void onDuty(long nowNs) {
    if (node.takeFsyncRequest(nowNs)) {
      isAwaited = node.protocol().position().isFsyncDue();
      journal.wake();
    }
    if (!register.isForced()) {
      view.wake();
    }
  }

  private void fsyncJournal() {
    JournalFsyncs fsyncs = node.fsyncs();
    long ticket = isScratch ? fsyncs.pending() : fsyncs.fsync();
    fsyncs.publish(ticket);
    if (isAwaited && ticket != JournalFsyncs.NOTHING) {
      wakeNode.run();
    }
  }

  private void fsyncView() {
    if (!register.isForced()) {
      register.flush();
      wakeNode.run();
    }
  }
}
