package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.snapshot.ProofFailedException;
import io.hotpair.engine.internal.snapshot.SnapshotDivergenceException;
import io.hotpair.engine.internal.snapshot.SnapshotEvents;
import io.hotpair.engine.internal.snapshot.SnapshotProof;
import io.hotpair.engine.internal.snapshot.Snapshotter;
import io.hotpair.engine.internal.text.StackTraces;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Writes a node's snapshot events to its event log. */
record LoggedSnapshotEvents(AdapterLog log, StorageHealth health) implements SnapshotEvents {
  /**
   * The key of the notice about an unusable snapshot. The notice about a failed snapshot has the
   * same key, so each notice replaces the other. The next successful snapshot clears either notice.
   */
  private static final String NOTICE = StorageHealth.SNAPSHOT_NOTICE;

  @Override
  public void onTaken(Snapshotter.Taken taken) {
    health.onSnapshotTaken();
    log.event(
        "snapshot",
        "sequence",
        taken.sequence(),
        "epoch",
        taken.epoch(),
        "bytes",
        taken.bytes(),
        "replayed",
        taken.replayed(),
        "replayMs",
        TimeUnit.NANOSECONDS.toMillis(taken.replayNs()),
        "writeMs",
        TimeUnit.NANOSECONDS.toMillis(taken.writeNs()));
  }

  @Override
  public void onNotTaken(long sequence, String why) {
    log.event("snapshotFailed", "sequence", sequence, "message", why);
    health.onSnapshotFailed(why);
  }

  @Override
  public void onThrown(Throwable failure) {
    List<String> trace = StackTraces.ofUser(failure);
    if (!trace.isEmpty()) {
      log.event("callbackFailed", "callback", "a snapshot", "error", trace.get(0), "trace", trace);
    }
  }

  @Override
  public void onProofTransition(
      SnapshotProof.State from, SnapshotProof.State to, boolean hasFailed, String reason) {
    String unproven = hasFailed ? "STOPPED" : "UNDECIDED";
    log.event(
        "snapshotProofState",
        "from",
        from.name(),
        "to",
        to.name(),
        "pruning",
        to.isPassed() ? "ALLOWED" : unproven,
        "reason",
        reason);
  }

  @Override
  public void onProven(long sequence) {
    log.event("snapshotProven", "sequence", sequence);
    health.onProven();
  }

  @Override
  public void onProofPostponed(String why) {
    log.event("snapshotProofPostponed", "message", why);
  }

  @Override
  public void onProofWaived() {
    health.onProofWaived();
  }

  @Override
  public void onProofFailed(long sequence, ProofFailedException failure, boolean isPruned) {
    if (failure.getCause() instanceof SnapshotDivergenceException divergence) {
      logDivergence(divergence, failure.getMessage());
    } else {
      log.event("snapshotFailed", "sequence", sequence, "message", failure.getMessage());
    }
    health.onProofFailed(failure.getMessage(), failure.lackedMemory, isPruned);
  }

  @Override
  public void onDivergence(SnapshotDivergenceException divergence) {
    logDivergence(divergence, divergence.getMessage());
    health.onSnapshotFailed(divergence.getMessage());
  }

  private void logDivergence(SnapshotDivergenceException divergence, String message) {
    log.event(
        "divergence",
        "sequence",
        divergence.sequence,
        "ownDigest",
        Long.toHexString(divergence.liveDigest),
        "replayedDigest",
        Long.toHexString(divergence.replayedDigest),
        "message",
        message);
  }

  @Override
  public void onSkipped(Path path, String why) {
    log.event("snapshotSkipped", "path", path.toString(), "message", why);
    log.notices()
        .raise(
            NoticeCode.SNAPSHOT_UNUSABLE,
            NOTICE,
            "The snapshot "
                + path
                + " cannot be used, so the node falls back on an older snapshot or its journal. Cause: "
                + why);
  }

  @Override
  public void onReceiving(long sequence, long bytes, long totalBytes) {
    log.event("snapshotReceiving", "sequence", sequence, "bytes", bytes, "of", totalBytes);
  }

  @Override
  public void onReceived(long sequence, long totalBytes) {
    log.event("snapshotReceived", "sequence", sequence, "bytes", totalBytes);
  }

  @Override
  public void onSetAside(long sequence, Path directory) {
    log.event("snapshotSetAside", "sequence", sequence, "keptIn", directory.toString());
    log.notices()
        .report(
            NoticeCode.SNAPSHOT_UNUSABLE,
            "snapshotSetAside",
            "The snapshot of record "
                + sequence
                + " is not of this node's history, usually because a catch-up was interrupted."
                + " The node continues without it. After a forced promotion, the snapshot may"
                + " contain LOST operations. Examine and then delete "
                + directory
                + ".");
  }

  @Override
  public void onPruned(long firstSequence) {
    log.event("pruned", "firstSequence", firstSequence);
  }

  @Override
  public void onRetentionFailed(String why) {
    health.onFailed(StorageHealth.Task.JOURNAL_RETENTION, why);
  }

  @Override
  public void onRetentionRecovered() {
    health.onSucceeded(StorageHealth.Task.JOURNAL_RETENTION);
  }
}
