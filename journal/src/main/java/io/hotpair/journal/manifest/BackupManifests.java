package io.hotpair.journal.manifest;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds and reads the numbered manifests of a backup. Each run of a backup adds one. */
public final class BackupManifests {
  /** Name of the subdirectory. */
  public static final String DIRECTORY = "manifests";

  private BackupManifests() {}

  /** Returns whether a directory is a backup, complete or not. */
  public static boolean isBackup(Path directory) {
    return Files.isDirectory(directory.resolve(DIRECTORY));
  }

  /** Returns the path of a manifest relative to the backup's directory. */
  public static String name(long number) {
    return String.format(Locale.ROOT, "%s/%015d", DIRECTORY, number);
  }

  /** Returns the numbers of the manifests, newest first. */
  public static List<Long> numbers(Path backup) throws IOException {
    if (!Files.isDirectory(backup.resolve(DIRECTORY))) {
      return List.of();
    }
    return DurableFiles.list(backup.resolve(DIRECTORY)).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.matches("[0-9]{15}"))
        .map(Long::parseLong)
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /**
   * Reads the newest manifest.
   *
   * @throws JournalException if there is none, or it is corrupt.
   */
  public static BackupManifest newest(Path backup) throws IOException {
    List<Long> numbers = numbers(backup);
    if (numbers.isEmpty()) {
      throw new JournalException(
          backup
              + " contains no complete backup: it has no manifest. Check the path. If this is a"
              + " copy, copy the backup again. If the first backup was interrupted, run 'hotpair"
              + " backup' again.");
    }
    try {
      return read(backup, numbers.get(0));
    } catch (NoSuchFileException e) {
      if (numbers(backup).equals(numbers)) {
        throw e;
      }
      return newest(backup); // a running backup has replaced it
    }
  }

  /**
   * Reads one manifest.
   *
   * @throws JournalException if it is corrupt.
   */
  public static BackupManifest read(Path backup, long number) throws IOException {
    Path file = backup.resolve(name(number));
    try {
      return BackupManifestCodec.decode(Files.readAllBytes(file));
    } catch (IllegalArgumentException e) {
      throw new JournalException(
          "The backup manifest "
              + file
              + " is corrupt or unreadable ("
              + e.getMessage()
              + "). Replace it from another copy, or delete it to use the previous backup, if "
              + file.getParent()
              + " has one.",
          e);
    }
  }
}
