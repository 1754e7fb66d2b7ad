package io.hotpair.journal.manifest;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupFile.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The manifest that a reader uses: the newest one whose files all exist. A copy that was made while
 * the backup was running may lack files of its newest manifests.
 *
 * <p>Only a missing file causes a fallback. A corrupt file is an error when it is read. If every
 * manifest lacks a file, the newest is selected, and reading the missing file is an error.
 *
 * @param warning present if the directory shows that the backup had a later state. Show it to the
 *     user.
 */
public record BackupSelection(BackupManifest manifest, Optional<String> warning) {
  private static final Pattern SEGMENT = Pattern.compile("[0-9]{15}-([0-9]{15})\\.gz");

  /**
   * Selects the manifest for a reader that needs all files.
   *
   * @throws JournalException if there is no manifest, or a manifest is corrupt.
   */
  public static BackupSelection of(Path backup) throws IOException {
    return of(backup, file -> true);
  }

  /**
   * Selects the manifest for a reader that needs only some of the files.
   *
   * @throws JournalException if there is no manifest, or a manifest is corrupt.
   */
  public static BackupSelection of(Path backup, Predicate<BackupFile> isNeeded) throws IOException {
    BackupManifest newest = BackupManifests.newest(backup);
    Optional<BackupFile> missing = firstMissing(backup, newest, isNeeded);
    if (missing.isEmpty()) {
      long last = lastInJournalFiles(backup);
      return last > newest.lastSequence()
          ? earlier(backup, newest, "no manifest lists its journal files up to sequence " + last)
          : new BackupSelection(newest, Optional.empty());
    }
    for (long number : BackupManifests.numbers(backup)) {
      try {
        BackupManifest manifest = BackupManifests.read(backup, number);
        if (firstMissing(backup, manifest, isNeeded).isEmpty()) {
          String need = "its newest manifest, up to sequence " + newest.lastSequence() + ", needs ";
          return earlier(backup, manifest, need + missing.get().name() + ", which is missing");
        }
      } catch (NoSuchFileException e) {
        // A running backup has just deleted it.
      }
    }
    return new BackupSelection(newest, Optional.empty());
  }

  /** Returns the warning for a backup; empty if the directory is not a readable backup. */
  public static Optional<String> warningFor(Path directory) throws IOException {
    try {
      return BackupManifests.isBackup(directory) ? of(directory).warning() : Optional.empty();
    } catch (JournalException e) {
      return Optional.empty(); // the caller gets this error when it reads the backup
    }
  }

  private static Optional<BackupFile> firstMissing(
      Path backup, BackupManifest manifest, Predicate<BackupFile> isNeeded) {
    return manifest.files().stream()
        .filter(file -> isNeeded.test(file) && Files.notExists(backup.resolve(file.name())))
        .findFirst();
  }

  /** A copy lacks the manifests that were deleted before it reached them, but has their files. */
  private static long lastInJournalFiles(Path backup) throws IOException {
    Path journal = backup.resolve(Log.JOURNAL.directory());
    if (!Files.isDirectory(journal)) {
      return 0;
    }
    return DurableFiles.list(journal).stream()
        .map(file -> SEGMENT.matcher(file.getFileName().toString()))
        .filter(Matcher::matches)
        .mapToLong(name -> Long.parseLong(name.group(1)))
        .max()
        .orElse(0);
  }

  private static BackupSelection earlier(Path backup, BackupManifest manifest, String reason) {
    String warning =
        String.format(
            Locale.ROOT,
            "Using an EARLIER state of the backup %s, up to sequence %d (%s), because %s. This is"
                + " normal if a backup run was in progress or was interrupted. For a later state,"
                + " let a run finish, and repeat the copy if this is one.",
            backup,
            manifest.lastSequence(),
            Instant.EPOCH.plusNanos(manifest.untilNs()),
            reason);
    return new BackupSelection(manifest, Optional.of(warning));
  }
}
