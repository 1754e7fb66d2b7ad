package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentScanner;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Modifies a journal's files to simulate a crash, a power failure or a bad disk. */
public final class JournalFiles {
  private JournalFiles() {}

  /** Returns the segment directories in order, excluding temporary directories. */
  public static List<Path> segments(Path journal) throws IOException {
    return DurableFiles.list(journal.resolve(SegmentStore.DIRECTORY_NAME)).stream()
        .filter(entry -> SegmentId.parse(entry.getFileName().toString()) != null)
        .toList();
  }

  /**
   * Copies a directory without overwriting existing files. A copy of an open journal simulates a
   * killed process.
   */
  public static Path copy(Path from, Path to) throws IOException {
    for (Path path : TestFiles.walk(from).toList()) {
      Path copy = to.resolve(from.relativize(path).toString());
      if (!Files.exists(copy)) {
        Files.copy(path, copy);
      }
    }
    return to;
  }

  /** Returns the position of a record's entry in its segment's data file. */
  public static long positionOf(Path segment, long sequence) throws IOException {
    long first = SegmentId.parse(segment.getFileName().toString()).firstSequence();
    try (SegmentScanner scanner = new SegmentScanner(SegmentQueues.dataFile(segment), first)) {
      EpochTable epochs = new EpochTable();
      while (scanner.nextSequence() < sequence) {
        assertTrue(scanner.next(epochs));
      }
      return scanner.position();
    }
  }

  /** Flips one bit at the given offset in a record's entry. */
  public static void flip(Path segment, long sequence, int offset) throws IOException {
    long position = positionOf(segment, sequence) + offset;
    try (RandomAccessFile file = open(segment)) {
      file.seek(position);
      int value = file.read();
      file.seek(position);
      file.write(value ^ 0x10);
    }
  }

  public static void zero(Path segment, long position, int length) throws IOException {
    try (RandomAccessFile file = open(segment)) {
      file.seek(position);
      file.write(new byte[length]);
    }
  }

  private static RandomAccessFile open(Path segment) throws IOException {
    return new RandomAccessFile(SegmentQueues.dataFile(segment).toFile(), "rw");
  }

  /** Simulates a reboot since the journal was written. */
  public static void pretendRestartOfHost(Path journal) throws IOException {
    for (Path segment : segments(journal)) {
      Path header = segment.resolve(SegmentHeader.FILE_NAME);
      Files.writeString(header, Files.readString(header).replaceFirst("boot=.*", "boot=earlier"));
    }
  }
}
