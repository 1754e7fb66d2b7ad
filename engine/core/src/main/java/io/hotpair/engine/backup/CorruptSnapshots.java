package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.SnapshotStore.Entry;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Remembers the node's corrupt snapshots, so that later runs do not copy them again. */
final class CorruptSnapshots {
  private final BackupListener listener;
  private final Set<Version> corrupt = new HashSet<>();

  /**
   * Identifies a snapshot file by path and modification time, so that the replacement of a corrupt
   * file does not count as corrupt.
   */
  private record Version(Path path, long modifiedMs) {
    static Version of(Entry entry) {
      return new Version(entry.path(), entry.path().toFile().lastModified());
    }
  }

  CorruptSnapshots(BackupListener listener) {
    this.listener = listener;
  }

  /** Returns the snapshots that are not known to be corrupt, and forgets deleted ones. */
  List<Entry> exclude(List<Entry> snapshots) {
    corrupt.retainAll(snapshots.stream().map(Version::of).toList());
    return snapshots.stream().filter(entry -> !corrupt.contains(Version.of(entry))).toList();
  }

  void report(Entry entry, @Nullable SnapshotException cause) {
    corrupt.add(Version.of(entry));
    listener.onWarning(
        BackupException.retriable(
            "The node's snapshot "
                + entry.path()
                + " is corrupt, or does not belong to its journal. The backup skips it, so a"
                + " restore may have to replay more records. Run 'hotpair snapshot', and delete"
                + " that file.",
            cause));
  }
}
