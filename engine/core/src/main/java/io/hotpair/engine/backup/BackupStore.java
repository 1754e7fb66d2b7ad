package io.hotpair.engine.backup;

import io.hotpair.journal.BackupFile;
import io.hotpair.journal.BackupFile.Log;
import io.hotpair.journal.BackupManifest;
import io.hotpair.journal.BackupManifestCodec;
import io.hotpair.journal.BackupManifests;
import io.hotpair.journal.DurableFiles;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.LockFile;
import io.hotpair.journal.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The directory of a backup, locked for writing. */
final class BackupStore implements AutoCloseable {
  /**
   * Earlier manifests are kept as a fallback for a corrupt manifest, and for a copy of the backup
   * that is still in progress.
   */
  private static final int KEPT_MANIFESTS = 5;

  private static final List<String> SUBDIRECTORIES =
      List.of(
          BackupManifests.DIRECTORY,
          BackupFile.Snapshot.DIRECTORY,
          Log.JOURNAL.directory(),
          Log.OUTPUTS.directory());

  /** The names of the files that a backup writes. It never deletes any other file. */
  private static final Pattern OWN_NAME =
      Pattern.compile("\\.draft|[0-9]{15}|[0-9]{15,}-[0-9]{15,}\\.gz|s[0-9]+-e[0-9]+");

  private final Path directory;
  private final DiskHook hook;
  private final LockFile lock;

  BackupStore(Path directory, DiskHook hook) throws IOException {
    this.directory = directory;
    this.hook = hook;
    // In this order, because another backup may be creating the directory right now.
    if (!Directories.isEmpty(directory, Set.of()) && !isOwn(directory)) {
      throw BackupException.refusal(
          "%s is neither empty nor a backup. Nothing was written. Choose another directory.",
          directory);
    }
    DurableFiles.createDirectories(directory.resolve(BackupManifests.DIRECTORY));
    lock =
        LockFile.acquireAnonymously(
            directory.resolve(NodeFiles.LOCK),
            () ->
                BackupException.retriable(
                    "Another backup is writing to "
                        + directory
                        + ". Wait until it has finished, or choose another directory.",
                    null));
  }

  /** Other tools also use directories named "manifests", so that name alone proves nothing. */
  private static boolean isOwn(Path directory) throws IOException {
    if (!BackupManifests.isBackup(directory)) {
      return false;
    }
    Set<String> entries = new HashSet<>(SUBDIRECTORIES);
    entries.add(NodeFiles.LOCK);
    boolean isUnfinished =
        Directories.isEmpty(directory, entries)
            && DurableFiles.list(directory.resolve(BackupManifests.DIRECTORY)).stream()
                .allMatch(BackupStore::hasOwnName);
    return isUnfinished || !BackupManifests.numbers(directory).isEmpty();
  }

  private static boolean hasOwnName(Path file) {
    return OWN_NAME.matcher(file.getFileName().toString()).matches();
  }

  Path directory() {
    return directory;
  }

  /** Returns the newest manifest, after checking that its files exist; null if there is none. */
  @Nullable BackupManifest current() throws IOException {
    if (BackupManifests.numbers(directory).isEmpty()) {
      return null;
    }
    try {
      BackupManifest manifest = BackupManifests.newest(directory);
      for (BackupFile file : manifest.files()) {
        file.requirePresent(directory);
      }
      return manifest;
    } catch (JournalException e) {
      throw damaged(e);
    }
  }

  BackupException damaged(JournalException cause) {
    return BackupException.permanent(
        "Nothing can be added to a damaged backup: back up into a new directory. "
            + cause.getMessage(),
        cause);
  }

  DraftFile newFile(String subdirectory) throws IOException {
    return new DraftFile(directory.resolve(subdirectory), hook);
  }

  void publish(DraftFile draft, BackupFile file) throws IOException {
    draft.publish(directory.resolve(file.name()));
  }

  /** Makes a manifest the newest one. All of its files must be fsynced. */
  void commit(BackupManifest manifest) throws IOException {
    List<Long> numbers = BackupManifests.numbers(directory);
    long number = numbers.isEmpty() ? 1 : numbers.get(0) + 1;
    try (DraftFile draft = newFile(BackupManifests.DIRECTORY)) {
      draft.write(BackupManifestCodec.encode(manifest));
      draft.publish(directory.resolve(BackupManifests.name(number)));
    }
  }

  /** Commits a manifest, and deletes all files that only earlier manifests list. */
  void commitAndForgetEarlier(BackupManifest manifest) throws IOException {
    commit(manifest);
    commit(manifest); // write a spare, because no earlier manifest remains
    deleteUnlisted(2);
  }

  /** Deletes old manifests, the files that only they list, and what an interrupted run left. */
  void deleteUnlisted() throws IOException {
    deleteUnlisted(KEPT_MANIFESTS);
  }

  private void deleteUnlisted(int keptManifests) throws IOException {
    Set<String> listed = new HashSet<>();
    List<Long> numbers = BackupManifests.numbers(directory);
    for (long number : numbers.subList(0, Math.min(keptManifests, numbers.size()))) {
      try {
        BackupManifests.read(directory, number).files().forEach(file -> listed.add(file.name()));
        listed.add(BackupManifests.name(number));
      } catch (JournalException e) {
        if (number == numbers.get(0)) {
          throw damaged(e);
        } // an earlier manifest that is corrupt is of no use
      }
    }
    // Manifests go first, so that none is left that lists a deleted file.
    for (String subdirectory : SUBDIRECTORIES) {
      deleteUnlistedIn(directory.resolve(subdirectory), listed);
    }
  }

  private void deleteUnlistedIn(Path subdirectory, Set<String> listed) throws IOException {
    if (!Files.isDirectory(subdirectory)) {
      return;
    }
    List<Path> unlisted =
        DurableFiles.list(subdirectory).stream()
            .filter(file -> !listed.contains(directory.relativize(file).toString()))
            .filter(BackupStore::hasOwnName)
            .filter(Files::isRegularFile)
            .toList();
    for (Path file : unlisted) {
      hook.beforeChanging(file);
      Files.deleteIfExists(file);
    }
    if (!unlisted.isEmpty()) {
      DurableFiles.forceDirectory(subdirectory);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
