package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The directory of a node during a restore. The restore writes its files to the subdirectory
 * RESTORING, and finally moves them into the node's directory. A node refuses to start while that
 * subdirectory exists.
 */
final class NodeDirectory implements AutoCloseable {
  private static final List<String> RESTORED =
      Stream.concat(
              NodeFiles.OF_NEW_JOURNAL.stream().sorted(),
              Stream.of(SnapshotStore.DIRECTORY_NAME, NodeFiles.OUTPUTS))
          .toList();

  private final Path directory;
  private final Path staging;
  private final DiskHook hook;
  private final LockFile lock;

  /**
   * Creates the RESTORING subdirectory, locks the node's directory, and deletes any files left by
   * an interrupted restore.
   */
  NodeDirectory(Path directory, DiskHook hook) throws IOException {
    this.directory = directory;
    this.hook = hook;
    staging = directory.resolve(NodeFiles.RESTORING);
    hook.beforeChanging(staging);
    requireUsable(directory);
    DurableFiles.createDirectories(staging);
    lock =
        LockFile.acquire(
            directory.resolve(NodeFiles.LOCK),
            pid ->
                BackupException.refusal(
                    "%s is in use by process %s. Wait until it has ended.", directory, pid));
    try {
      clear();
    } catch (IOException e) {
      CloseHelper.quietClose(lock);
      throw e;
    }
  }

  static void requireUsable(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(NodeFiles.RESTORING))) {
      requireEmpty(directory, Set.of());
    }
  }

  static void requireEmpty(Path directory, Set<String> ignored) throws IOException {
    if (!Directories.isEmpty(directory, ignored)) {
      throw BackupException.refusal(
          "%s is not an empty directory, and a restore never overwrites data. Nothing was written."
              + " Move its content away, or choose another hotpair.dir.",
          directory);
    }
  }

  Path staging() {
    return staging;
  }

  /**
   * Deletes the restored files, unless the restore is complete. The RESTORING subdirectory remains,
   * so that no node can start here.
   */
  void clear() throws IOException {
    if (!Files.exists(staging)) {
      return;
    }
    List<Path> entries = new ArrayList<>(DurableFiles.list(staging));
    RESTORED.stream().map(directory::resolve).filter(Files::exists).forEach(entries::add);
    for (Path entry : entries) {
      DurableFiles.deleteTree(entry);
    }
  }

  /**
   * Moves the restored files into the node's directory. Then deletes the RESTORING subdirectory, so
   * that the node can start.
   */
  void complete() throws IOException {
    for (String name : RESTORED) {
      if (Files.exists(staging.resolve(name))) {
        hook.beforeChanging(directory.resolve(name));
        Files.move(staging.resolve(name), directory.resolve(name));
      }
    }
    DurableFiles.forceDirectory(directory);
    hook.beforeChanging(staging);
    DurableFiles.deleteTree(staging);
    DurableFiles.forceDirectory(directory);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
