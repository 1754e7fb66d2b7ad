package io.hotpair.engine.replay;

import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.snapshot.NewerSnapshotException;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.JournalException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A snapshot as the beginning of a replay, in place of record 1. Any thread. */
public final class ReplayStart {
  private final SnapshotFile snapshot;

  private ReplayStart(SnapshotFile snapshot) {
    this.snapshot = snapshot;
  }

  /**
   * A snapshot by its file.
   *
   * @param file as a node wrote it.
   * @return the snapshot, read through and found whole.
   * @throws RuntimeException naming the file, if it is damaged or no snapshot.
   */
  public static ReplayStart of(Path file) {
    return new ReplayStart(SnapshotFile.verify(file, Pacer.none()));
  }

  /**
   * The newest whole snapshot of a node that is not behind an end, and that the journal goes on
   * from. Snapshots that are damaged are passed over.
   *
   * @param directory of the node; it may be running.
   * @param toSequence last record that is wanted.
   * @param untilNs moment up to which records are wanted, nanoseconds since 1970-01-01T00:00Z.
   * @return empty if there is none.
   * @throws JournalException if there is no journal.
   * @throws NewerSnapshotException if a snapshot is of a newer format than this build reads.
   */
  public static Optional<ReplayStart> newest(Path directory, long toSequence, long untilNs) {
    return newest(directory, null, toSequence, untilNs);
  }

  /**
   * Like {@link #newest(Path, long, long)}, for a replay that also reads the node's archive.
   *
   * @param directory of the node; it may be running.
   * @param archive its {@code hotpair.retention.archive.dir}, or null.
   * @param toSequence last record that is wanted.
   * @param untilNs time up to which records are wanted, in nanoseconds since 1970-01-01T00:00Z.
   * @return empty if there is no such snapshot.
   */
  public static Optional<ReplayStart> newest(
      Path directory, @Nullable Path archive, long toSequence, long untilNs) {
    long firstSequence;
    try (ReplaySource source = new ReplaySource(directory, archive, 1)) {
      firstSequence = source.firstSequence();
    }
    for (SnapshotStore.Entry entry : new SnapshotStore(directory).list()) {
      if (entry.sequence() <= toSequence && entry.sequence() + 1 >= firstSequence) {
        SnapshotFile file = SnapshotFile.ifWhole(entry.path(), (path, why) -> {});
        if (file != null && file.header().timestampNs() <= untilNs) {
          return Optional.of(new ReplayStart(file));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The file that it is in.
   *
   * @return path.
   */
  public Path path() {
    return snapshot.path();
  }

  /**
   * Sequence of the last record that it contains.
   *
   * @return sequence.
   */
  public long sequence() {
    return snapshot.sequence();
  }

  /**
   * Time of that record.
   *
   * @return nanoseconds since 1970-01-01T00:00Z.
   */
  public long timestampNs() {
    return snapshot.header().timestampNs();
  }

  long epoch() {
    return snapshot.header().epoch();
  }

  /** Puts the snapshot's state in place; the scan begins with the record behind it. */
  void restore(ReplaySource scan, ReplicatedState state) {
    if (scan.firstSequence() > snapshot.sequence() + 1) {
      throw new JournalException(
          "the journal begins with record "
              + scan.firstSequence()
              + ", but snapshot "
              + snapshot.path()
              + " ends with record "
              + snapshot.sequence()
              + ". Use a newer snapshot");
    }
    snapshot.requireOf(scan.clusterName(), state.serviceName());
    snapshot.restore(state);
  }
}
