package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.BaselineFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.Volume;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the newest snapshot open, and writes it again if it is deleted. The thread that stores a
 * snapshot also opens it, because the node may prune before the next check. Not thread-safe.
 */
final class HeldSnapshots implements AutoCloseable {
  /** A restart deletes such files. */
  private static final String DRAFT_PREFIX = DurableFiles.ASIDE_PREFIX + "rewritten-";

  private final SnapshotStore store;
  private final File directory;
  private final @Nullable HeldFile baseline;

  /** Closing a deleted file can be slow, and a copy may still read it, so the next check does. */
  private final Queue<HeldFile> replaced = new ConcurrentLinkedQueue<>();

  /** Changes only under the store's lock. */
  private volatile @Nullable HeldFile newest;

  private @Nullable Volume volume;

  HeldSnapshots(SnapshotStore store) {
    this.store = store;
    directory = store.directory().toFile();
    baseline = hold(store.directory().resolve(BaselineFile.FILE_NAME));
    store.onNewest(this::follow);
    follow();
  }

  /** Writes deleted files again, and returns whether there were any. */
  boolean rewriteDeleted() throws IOException {
    closeReplaced();
    if (volume == null) {
      volume = Volume.of(store.directory());
    }
    boolean isAnyDeleted = HeldFile.isDeleted(directory);
    if (isAnyDeleted) {
      volume.createDirectories(store.directory());
    }
    isAnyDeleted |= rewriteIfDeleted(newest);
    return rewriteIfDeleted(baseline) || isAnyDeleted;
  }

  private boolean rewriteIfDeleted(@Nullable HeldFile file) throws IOException {
    if (file == null || !file.isDeleted()) {
      return false;
    }
    Path draft = store.directory().resolve(DRAFT_PREFIX + file.path().getFileName());
    file.copyTo(draft, Long.MAX_VALUE);
    synchronized (store) { // the store moves and deletes snapshots under this lock
      if (file != newest && file != baseline) {
        Files.delete(draft); // the node itself has removed or replaced the snapshot
        return false;
      }
      DurableFiles.rename(draft, file.path());
    }
    file.holdCopy();
    return true;
  }

  private void follow() {
    HeldFile former = newest;
    newest = store.list().stream().findFirst().map(entry -> hold(entry.path())).orElse(null);
    if (former != null) {
      replaced.add(former);
    }
  }

  private static @Nullable HeldFile hold(Path path) {
    try {
      return new HeldFile(path);
    } catch (IOException e) {
      return null; // most nodes have no baseline
    }
  }

  private void closeReplaced() {
    while (!replaced.isEmpty()) {
      replaced.remove().close();
    }
  }

  @Override
  public void close() {
    store.onNewest(() -> {});
    closeReplaced();
    CloseHelper.quietCloseAll(newest, baseline);
  }
}
