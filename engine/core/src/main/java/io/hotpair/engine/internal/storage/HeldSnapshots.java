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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** Keeps the newest snapshot open, and writes it again if it is deleted. Not thread-safe. */
final class HeldSnapshots implements AutoCloseable {
  /** A restart deletes such files. */
  private static final String DRAFT_PREFIX = DurableFiles.ASIDE_PREFIX + "rewritten-";

  private final SnapshotStore store;
  private final File directory;
  private SnapshotStore.Newest followed;
  private Volume volume;

  /** The snapshot, and the baseline if the node has one. */
  private final List<HeldFile> files = new ArrayList<>();

  HeldSnapshots(SnapshotStore store) {
    this.store = store;
    directory = store.directory().toFile();
  }

  /** Writes deleted files again, and returns whether there were any. */
  boolean rewriteDeleted() throws IOException {
    volume = volume == null ? Volume.of(store.directory()) : volume;
    boolean isAnyDeleted = HeldFile.isDeleted(directory);
    if (isAnyDeleted) {
      volume.createDirectories(store.directory());
    }
    if (!store.newest().equals(followed)) {
      follow();
    }
    for (int i = 0; i < files.size(); i++) {
      isAnyDeleted |= files.get(i).isDeleted() && rewrite(files.get(i));
    }
    return isAnyDeleted;
  }

  private boolean rewrite(HeldFile file) throws IOException {
    Path draft = store.directory().resolve(DRAFT_PREFIX + file.path().getFileName());
    file.copyTo(draft, Long.MAX_VALUE);
    synchronized (store) { // the store moves and deletes snapshots under this lock
      if (!store.newest().equals(followed)) {
        Files.delete(draft); // the node itself has removed or replaced the snapshot
        return false;
      }
      DurableFiles.rename(draft, file.path());
    }
    file.holdCopy();
    return true;
  }

  private void follow() {
    followed = store.newest();
    close();
    Stream.concat(
            store.list().stream().limit(1).map(SnapshotStore.Entry::path),
            Stream.of(store.directory().resolve(BaselineFile.FILE_NAME)))
        .forEach(this::hold);
  }

  private void hold(Path path) {
    try {
      files.add(new HeldFile(path));
    } catch (IOException e) {
      // There is no baseline, or the snapshot was just replaced.
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(files);
    files.clear();
  }
}
