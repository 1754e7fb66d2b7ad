package io.hotpair.journal.writer;

import io.hotpair.journal.disk.NativeFile;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares the existing data files before recovery reads them. After a failed write, the page cache
 * still shows data that the disk does not have, and recovery must not rely on that data.
 */
final class FoundFiles {
  private final SegmentStore store;
  private final WriteErrors errors;

  FoundFiles(SegmentStore store, WriteErrors errors) {
    this.store = store;
    this.errors = errors;
  }

  /**
   * Fsyncs the files that may not be fully on disk. If a write fails now, or failed in an earlier
   * process, the files are also evicted from the page cache. Later reads then return what the disk
   * really holds.
   *
   * @throws IOException if the disk still fails.
   */
  void settle() throws IOException {
    if (!NativeFile.isSupported()) {
      return;
    }
    List<Path> unsure = unsure();
    for (Path file : unsure) {
      try {
        force(file);
      } catch (IOException e) {
        errors.note(e);
      }
    }
    if (errors.isRecorded()) {
      for (Path file : unsure) {
        force(file);
        forget(file);
      }
    }
  }

  private List<Path> unsure() throws IOException {
    List<Path> files = new ArrayList<>();
    SegmentMap segments = store.list();
    for (SegmentId segment : segments.effective()) {
      Path path = store.path(segment);
      if (ForcedMark.read(path) < segments.end(segment)) {
        files.add(SegmentQueues.dataFile(path));
      }
    }
    return files;
  }

  private static void force(Path path) throws IOException {
    try (NativeFile file = NativeFile.open(path)) {
      file.force();
    }
  }

  private static void forget(Path path) throws IOException {
    try (NativeFile file = NativeFile.open(path)) {
      file.forget(0, 0);
    }
  }
}
