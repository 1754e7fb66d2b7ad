package io.hotpair.journal.manifest;

import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.zip.CRC32C;

/** An immutable file of a backup, as the manifest describes it. */
public sealed interface BackupFile {
  /** Returns the path relative to the backup's directory. */
  String name();

  /** Returns the length in bytes. */
  long length();

  /** Returns the CRC-32C of the whole file. */
  long checksum();

  /** The two logs of a node. */
  enum Log {
    JOURNAL,
    OUTPUTS;

    /** Returns the name of the subdirectory, which is also the keyword in the manifest. */
    public String directory() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A gzip file of consecutive records from one log. Each record is preceded by its length, as 4
   * little-endian bytes.
   *
   * @param first the sequence number of the first record.
   * @param last the sequence number of the last record.
   * @param firstNs the timestamp of the first record.
   * @param lastNs the timestamp of the last record.
   * @param recordBytes the total length of the records before compression.
   */
  record Segment(
      Log log,
      long first,
      long last,
      long firstNs,
      long lastNs,
      long recordBytes,
      long length,
      long checksum)
      implements BackupFile {
    @Override
    public String name() {
      return String.format(Locale.ROOT, "%s/%015d-%015d.gz", log.directory(), first, last);
    }
  }

  /**
   * A snapshot, exactly as the node wrote it.
   *
   * @param sequence the last record that the snapshot covers.
   * @param epoch the epoch of that record.
   * @param timestampNs the timestamp of that record.
   * @param outputs the output log position of the last output that the snapshot covers.
   */
  record Snapshot(
      long sequence, long epoch, long timestampNs, long outputs, long length, long checksum)
      implements BackupFile {
    /** Name of the subdirectory. */
    public static final String DIRECTORY = "snapshots";

    @Override
    public String name() {
      return DIRECTORY + "/s" + sequence + "-e" + epoch;
    }
  }

  /**
   * Checks that the file exists and has the right length, without reading it.
   *
   * @throws JournalException if the file is missing or has another length.
   */
  default void requirePresent(Path backup) throws IOException {
    try {
      long found = Files.size(backup.resolve(name()));
      if (found != length()) {
        throw incomplete(backup, "has " + found + " bytes instead of " + length(), null);
      }
    } catch (NoSuchFileException e) {
      throw incomplete(backup, "is missing", e);
    }
  }

  /**
   * Reads the whole file and compares its checksum.
   *
   * @throws JournalException if it is missing or corrupt.
   */
  default void verify(Path backup) throws IOException {
    requirePresent(backup);
    CRC32C crc = new CRC32C();
    byte[] buffer = new byte[1 << 16];
    try (InputStream in = Files.newInputStream(backup.resolve(name()))) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        crc.update(buffer, 0, read);
      }
    }
    requireChecksum(backup, crc.getValue());
  }

  /**
   * Compares the checksum of the data that was read with the checksum in the manifest.
   *
   * @throws JournalException if the checksums differ.
   */
  default void requireChecksum(Path backup, long found) {
    if (found != checksum()) {
      throw corrupt(backup, "wrong checksum", null);
    }
  }

  /** Returns the error for content that differs from what was written. */
  default JournalException corrupt(Path backup, String how, Throwable cause) {
    return new JournalException(
        "The backup file "
            + backup.resolve(name())
            + " is corrupt ("
            + how
            + "). A restore that needs this file is not possible. Replace the file from another"
            + " copy, or "
            + alternative()
            + ".",
        cause);
  }

  private JournalException incomplete(Path backup, String how, Throwable cause) {
    return new JournalException(
        "The backup "
            + backup
            + " is incomplete: "
            + name()
            + " "
            + how
            + ". If this is a copy, copy the backup again. Otherwise "
            + alternative()
            + ".",
        cause);
  }

  private String alternative() {
    return this instanceof Snapshot snapshot
        ? "restore from an earlier snapshot with --snapshot-before " + snapshot.sequence()
        : "restore an earlier point with --to-sequence";
  }
}
