package io.hotpair.journal.segment;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;

/**
 * Detects what a deletion or an earlier release's reader can leave in place of a segment. Such a
 * reader recreates the data file and its directory if they disappear just before it opens them. The
 * directory contains at most that empty file, and is not a segment.
 */
final class GhostSegment {
  private GhostSegment() {}

  /**
   * Returns whether a directory with a segment's name is a ghost. A damaged segment is not mistaken
   * for a ghost.
   */
  static boolean is(Path directory) throws IOException {
    if (Files.exists(directory.resolve(SegmentHeader.FILE_NAME))) {
      return false;
    }
    try {
      for (Path file : DurableFiles.list(directory)) {
        boolean isData = file.toString().endsWith(SingleChronicleQueue.SUFFIX);
        if (!isData || Files.size(file) > 0) {
          return false;
        }
      }
      return true;
    } catch (NoSuchFileException e) {
      return true; // the directory is being removed
    }
  }

  /** Removes a directory if it is a ghost. Tolerates concurrent removal. */
  static void remove(Path directory) throws IOException {
    if (!is(directory)) {
      return;
    }
    try {
      for (Path file : DurableFiles.list(directory)) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(directory);
    } catch (NoSuchFileException | DirectoryNotEmptyException e) {
      // Another reader is removing or creating the ghost, and that reader will clean up.
    }
  }
}
