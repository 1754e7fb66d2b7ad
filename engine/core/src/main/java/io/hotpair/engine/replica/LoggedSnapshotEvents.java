package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.snapshot.SnapshotDivergenceException;
import io.hotpair.engine.internal.snapshot.SnapshotEvents;
import io.hotpair.engine.internal.snapshot.Snapshotter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** What happens to a node's snapshots, as lines of its event log. */
record LoggedSnapshotEvents(EventLog log) implements SnapshotEvents {
  private static final String NOTICE = "snapshot";

  @Override
  public void onTaken(Snapshotter.Taken taken) {
    log.notices().clear(NOTICE);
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
    log.notices().raise(NOTICE, "no snapshot could be taken: " + why);
  }

  @Override
  public void onDivergence(SnapshotDivergenceException divergence) {
    log.event(
        "divergence",
        "sequence",
        divergence.sequence(),
        "ownDigest",
        Long.toHexString(divergence.liveDigest()),
        "replayedDigest",
        Long.toHexString(divergence.replayedDigest()),
        "message",
        divergence.getMessage());
    log.notices().raise(NOTICE, divergence.getMessage());
  }

  @Override
  public void onSkipped(Path path, String why) {
    log.event("snapshotSkipped", "path", path.toString(), "message", why);
    log.notices().raise(NOTICE, "the snapshot " + path + " cannot be used: " + why);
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
  public void onPruned(long firstSequence) {
    log.event("pruned", "firstSequence", firstSequence);
  }
}
