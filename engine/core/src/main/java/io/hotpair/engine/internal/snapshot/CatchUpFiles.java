package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.Journal;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Manages what a catch-up leaves in the snapshot directory: the log of copied outputs, and the
 * snapshots that were set aside. Use this class on the snapshot thread, or before that thread
 * starts.
 */
public final class CatchUpFiles {
  private static final String COPIES_PREFIX = ".outputs-";
  private static final String DELETED_NAME = ".deleted";
  private static final int KEPT = 3;

  private final SnapshotStore store;
  private final Disk disk;
  private final Logs logs;
  private final SnapshotEvents events;
  private final AtomicLong installedOutputs = new AtomicLong();

  /** Opens logs of outputs. */
  public interface Logs {
    /** Returns the node's output log, which stays open. */
    Journal own();

    /** Opens or creates a further log. */
    SegmentedJournal open(Path directory);
  }

  public CatchUpFiles(SnapshotStore store, Logs logs, SnapshotEvents events) {
    this.store = store;
    this.logs = logs;
    this.events = events;
    disk = store.disk();
  }

  /**
   * Returns where the outputs before a snapshot from the primary are until they enter the output
   * log. The digest covers every output, so the name identifies the content.
   */
  public static Path copiesOf(SnapshotFile snapshot) {
    return snapshot
        .path()
        .resolveSibling(prefixOf(snapshot.path()) + Long.toHexString(snapshot.header().digest()));
  }

  private static String prefixOf(Path snapshot) {
    return COPIES_PREFIX + snapshot.getFileName() + "-";
  }

  private List<Path> copies(String prefix) throws IOException {
    return disk.list(store.directory()).stream()
        .filter(path -> path.getFileName().toString().startsWith(prefix))
        .toList();
  }

  /** Opens or creates the log for the outputs before a snapshot, and deletes any other. */
  SegmentedJournal openCopies(SnapshotFile snapshot) throws IOException {
    for (Path other : copies(COPIES_PREFIX)) {
      if (!other.equals(copiesOf(snapshot))) {
        delete(other);
      }
    }
    return logs.open(copiesOf(snapshot));
  }

  CopiedOutputs copyInto(Journal copies, SnapshotFile snapshot) {
    return new CopiedOutputs(logs.own(), copies, snapshot, store.capacities);
  }

  void deleteCopies() throws IOException {
    disk.deleteTree(store.directory().resolve(DELETED_NAME));
    for (Path log : copies(COPIES_PREFIX)) {
      delete(log);
    }
  }

  /** Renames the log first, because a half-deleted log must never be installed. */
  private void delete(Path log) throws IOException {
    Path deleted = log.resolveSibling(DELETED_NAME);
    disk.deleteTree(deleted);
    disk.rename(log, deleted);
    disk.deleteTree(deleted);
  }

  /** Moves the copied outputs of an installed snapshot to the output log, unless that is done. */
  public void finishInstall(SnapshotFile installed) {
    Path path = copiesOf(installed);
    if (!disk.exists(path)) {
      return;
    }
    try (SegmentedJournal copies = logs.open(path)) {
      // A copy that ends early was never installed: the node has taken this snapshot itself.
      if (copies.lastSequence() == installed.outputs()) {
        long bytes = copies.usage().stream().mapToLong(SegmentUsage::bytes).sum();
        copyInto(copies, installed).install(installStep(bytes), this::onOutputInstalled);
      }
    }
    try {
      delete(path);
    } catch (IOException e) {
      throw new SnapshotException("cannot delete " + path + ": " + e, e);
    }
  }

  /** Returns how many bytes of the copies an installation moves before it frees them. */
  long installStep(long copiedBytes) {
    return 1 + copiedBytes / store.capacities.get(Capacity.INSTALL_STEPS).value();
  }

  /** Thread-safe. */
  long installedOutputs() {
    return installedOutputs.get();
  }

  private void onOutputInstalled() {
    installedOutputs.incrementAndGet();
    if (Thread.currentThread().isInterrupted()) {
      throw new SnapshotException("interrupted while installing outputs");
    }
  }

  /**
   * Sets aside a snapshot that is not of this node's history, with its copied outputs. It may be
   * the only record of acknowledged operations (R3).
   */
  public void setAside(SnapshotStore.Entry snapshot) {
    Path all = store.directory().resolve(SetAside.DIRECTORY_NAME);
    try {
      long[] earlier =
          disk.list(all).stream()
              .map(path -> path.getFileName().toString())
              .filter(name -> name.matches("[0-9]{1,18}"))
              .mapToLong(Long::parseLong)
              .sorted()
              .toArray();
      Path target =
          all.resolve(Long.toString(earlier.length == 0 ? 1 : earlier[earlier.length - 1] + 1));
      disk.createDirectories(target);
      for (Path log : copies(prefixOf(store.path(snapshot.sequence(), snapshot.epoch())))) {
        disk.rename(log, target.resolve(NodeFiles.OUTPUTS));
      }
      store.moveTo(target, snapshot);
      events.onSetAside(snapshot.sequence(), target);
      for (int i = 0; i <= earlier.length - KEPT; i++) {
        disk.deleteTree(all.resolve(Long.toString(earlier[i])));
      }
    } catch (IOException e) {
      throw new SnapshotException("cannot move " + snapshot.path() + " to " + all + ": " + e, e);
    }
  }
}
