package io.hotpair.engine.internal.storage;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.journal.Journal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Stores a node's digests, and gives them to the replay of its next launch (S9). A digest is stored
 * each second under load, as soon as the node is quiet, and at a clean shutdown. Use this class
 * from one background thread.
 */
public final class NodeDigests {
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  private final StoragePlan plan;
  private final StoragePort port;
  private final Journal journal;
  private final DigestFile file;
  private final ReplayMismatches mismatches;
  private long differedAt;
  private long storedSequence;
  private long lastApplied;
  private long nextNs;

  NodeDigests(StoragePlan plan, StoragePort port, Journal journal) {
    this.plan = plan;
    this.port = port;
    this.journal = journal;
    file =
        new DigestFile(
            port.disk(), plan.directory(), plan.capacities().get(Capacity.STORED_DIGESTS));
    mismatches = new ReplayMismatches(plan, port);
    nextNs = port.clock().nanoTime();
  }

  /**
   * Call this after the node has restored its snapshot, and before its threads start.
   *
   * @param onAccepted runs if an operator has accepted other results, and again after a crash.
   */
  void start(Node node, Runnable onAccepted) {
    long lastEpoch = journal.epochs().lastEpoch();
    differedAt =
        mismatches.onLaunch(
            file,
            onAccepted,
            (matchedTo, sequence) ->
                node.lossEpoch().onResultsReplaced(matchedTo, sequence, lastEpoch));
    List<StoredDigest> stored = List.of();
    try {
      stored = file.entries();
    } catch (IOException e) {
      plan.log().event("digestsNotRead", "why", e.toString()); // like missing ones, no mismatch
    }
    node.compareReplayWith(stored, differedAt);
  }

  /** Stores the digest that the previous call has requested, and requests the next if it is due. */
  public void onDuty(Node node) {
    if (node.isReplayUnconfirmed()) {
      return;
    }
    forgetMismatch(node);
    store(node);
    long applied = node.applied();
    long nowNs = port.clock().nanoTime();
    if (applied > storedSequence && (applied == lastApplied || nowNs - nextNs >= 0)) {
      nextNs = nowNs + INTERVAL_NS;
      node.digestSample().request();
    }
    lastApplied = applied;
  }

  /**
   * Stores the digest of the last applied record. Call this only in a clean shutdown, when the
   * state is consistent and no other thread uses it.
   */
  public void storeLast(Node node) {
    if (node.isReplayUnconfirmed()) {
      return;
    }
    // Java closes a file channel that an interrupted thread uses.
    boolean isInterrupted = Thread.interrupted();
    try {
      forgetMismatch(node);
      node.sampleLastDigest();
      store(node);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void forgetMismatch(Node node) {
    if (node.applied() >= differedAt) { // a repair removes the digests, but proves nothing
      mismatches.onConfirmed();
    }
    if (!node.lossEpoch().isReplacementUnreported()) {
      mismatches.onLossReported();
    }
  }

  private void store(Node node) {
    StoredDigest sample = node.digestSample().get(journal.skips());
    if (sample != null && (sample.sequence() > storedSequence || isFileDeleted())) {
      try {
        file.append(sample);
        storedSequence = sample.sequence();
      } catch (IOException e) {
        // The next call tries again. The journal reports a full or failed disk.
      }
    }
  }

  /** A quiet node would otherwise store no digest again, not even at its shutdown. */
  private boolean isFileDeleted() {
    return !port.disk().exists(plan.directory().resolve(DigestFile.NAME));
  }

  /** Returns the last record whose digest this launch has stored, or 0. */
  public long storedSequence() {
    return storedSequence;
  }
}
