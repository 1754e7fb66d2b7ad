package io.hotpair.engine.backup;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.LockFile;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifestCodec;
import io.hotpair.journal.manifest.BackupManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The directory of a backup, locked for writing. */
final class BackupStore implements AutoCloseable {
  private static final List<String> SUBDIRECTORIES =
      List.of(
          BackupManifests.DIRECTORY,
          BackupFile.Snapshot.DIRECTORY,
          Log.JOURNAL.directory(),
          Log.OUTPUTS.directory());

  /**
   * Matches the names of the files that a backup writes. A backup never deletes a file with any
   * other name.
   */
  private static final Pattern OWN_NAME =
      Pattern.compile("\\.draft|[0-9]{15}|[0-9]{15,}-[0-9]{15,}\\.gz|s[0-9]+-e[0-9]+");

  private final Path directory;
  private final DiskHook hook;
  private final LockFile lock;

  /**
   * A cache of the retained manifests, keyed by number. The cache cannot become stale, because
   * manifests are immutable and the directory is locked.
   */
  private final Map<Long, BackupManifest> manifests = new HashMap<>();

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

  /**
   * Returns whether a directory contains a Hotpair backup, which may be unfinished. A subdirectory
   * named "manifests" is not enough, because other tools also use that name.
   */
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
    List<Long> numbers = BackupManifests.numbers(directory);
    if (numbers.isEmpty()) {
      return null;
    }
    try {
      BackupManifest manifest = manifest(numbers.get(0));
      for (BackupFile file : manifest.files()) {
        file.requirePresent(directory);
      }
      return manifest;
    } catch (JournalException e) {
      throw damaged(e);
    }
  }

  private BackupManifest manifest(long number) throws IOException {
    BackupManifest manifest = manifests.get(number);
    if (manifest == null) {
      manifest = BackupManifests.read(directory, number);
      manifests.put(number, manifest);
    }
    return manifest;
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

  /**
   * Writes a manifest, which becomes the backup's newest manifest. The caller must already have
   * fsynced every file that the manifest lists.
   */
  void commit(BackupManifest manifest, Instant now) throws IOException {
    long number = ManifestRetention.nextNumber(BackupManifests.numbers(directory), now);
    try (DraftFile draft = newFile(BackupManifests.DIRECTORY)) {
      draft.write(BackupManifestCodec.encode(manifest));
      draft.publish(directory.resolve(BackupManifests.name(number)));
    }
    manifests.put(number, manifest);
  }

  /**
   * Deletes old manifests, and every backup file that no remaining manifest lists. This includes
   * the leftovers of an interrupted run.
   */
  void deleteUnlisted(Instant now) throws IOException {
    Set<String> listed = new HashSet<>();
    Set<BackupFile> files = new HashSet<>();
    List<Long> numbers = ManifestRetention.kept(BackupManifests.numbers(directory), now);
    manifests.keySet().retainAll(numbers);
    for (long number : numbers) {
      try {
        files.addAll(manifest(number).files());
        listed.add(BackupManifests.name(number));
      } catch (JournalException e) {
        if (number == numbers.get(0)) {
          throw damaged(e);
        } // an earlier manifest that is corrupt is of no use
      }
    }
    files.forEach(file -> listed.add(file.name()));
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
