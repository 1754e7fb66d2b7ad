package io.hotpair.journal.writer;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.segment.RewriteDrafts;
import io.hotpair.journal.segment.SegmentQueues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Keeps a segment's files open, and writes them again if they are deleted. The segment is sealed
 * before that, so one copy is final. Only {@link #data} and {@link #isSealed} are thread-safe.
 */
final class HeldSegment implements AutoCloseable {
  private final Path directory;
  private final Volume volume;
  private final List<HeldFile> files = new ArrayList<>();
  private final HeldFile data;
  private volatile boolean isSealed;

  HeldSegment(Path directory, Volume volume) throws IOException {
    this.directory = directory;
    this.volume = volume;
    data = new HeldFile(SegmentQueues.dataFile(directory));
    files.add(data);
    try {
      for (Path path : DurableFiles.list(directory)) {
        if (Files.isRegularFile(path) && !path.equals(data.path())) {
          files.add(new HeldFile(path));
        }
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  HeldFile data() {
    return data;
  }

  int fileCount() {
    return files.size();
  }

  boolean lacksFile() {
    for (int i = 0; i < files.size(); i++) {
      if (files.get(i).isDeleted()) {
        return true;
      }
    }
    return false;
  }

  /** Ends the segment: a record that is still being appended to it does not count. */
  void seal() {
    isSealed = true;
  }

  boolean isSealed() {
    return isSealed;
  }

  /**
   * Writes the files again that have lost their names. A deleted directory returns in one step.
   *
   * @param end the position in the data file after which there is no record.
   */
  void rewrite(long end) throws IOException {
    List<HeldFile> due = files.stream().filter(it -> it.isDeleted() || it.isReplaced()).toList();
    Path draft = RewriteDrafts.of(directory);
    volume.createDirectories(draft);
    try {
      for (HeldFile file : due) {
        file.copyTo(draft.resolve(file.path().getFileName()), file == data ? end : Long.MAX_VALUE);
      }
      if (Files.notExists(directory)) {
        DurableFiles.forceDirectory(draft);
        DurableFiles.rename(draft, directory);
      } else {
        for (HeldFile file : due) {
          DurableFiles.rename(draft.resolve(file.path().getFileName()), file.path());
        }
      }
    } finally {
      DurableFiles.deleteIfPresent(draft);
    }
    for (HeldFile file : due) {
      file.holdCopy();
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(files);
  }
}
