package io.hotpair.engine.internal.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * A node's last successful backup, as recorded in the file LAST-BACKUP in the node's directory. It
 * is used only for status and metrics.
 *
 * @param time the time up to which the backup contains every committed record
 * @param sequence the sequence number of the last record in the backup
 * @param target the backup's directory
 */
public record LastBackup(Instant time, long sequence, String target) {
  private static final String FILE_NAME = "LAST-BACKUP";

  /**
   * Reads the record. Returns empty if the node has never been backed up or the file is unreadable.
   */
  public static Optional<LastBackup> read(Path directory) {
    try {
      String[] fields = Files.readString(directory.resolve(FILE_NAME)).strip().split(" ", 3);
      return Optional.of(
          new LastBackup(Instant.parse(fields[0]), Long.parseLong(fields[1]), fields[2]));
    } catch (IOException
        | DateTimeException
        | NumberFormatException
        | IndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  /** Replaces the file atomically. It is not fsynced, as that could delay the node's own writes. */
  public void write(Path directory) throws IOException {
    // Backups to different targets may run at the same time.
    Path draft = directory.resolve("." + FILE_NAME + "-" + Integer.toHexString(target.hashCode()));
    Files.writeString(draft, time + " " + sequence + " " + target + "\n");
    Files.move(draft, directory.resolve(FILE_NAME), StandardCopyOption.ATOMIC_MOVE);
  }
}
