package io.hotpair.journal.writer;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.SegmentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;

/** Keeps a segment's files open, and writes them again if they are deleted. Not thread-safe. */
final class HeldSegment implements AutoCloseable {
  final SegmentId id;
  private final Path directory;

  private final List<HeldFile> files = new ArrayList<>();

  /** The deleted files that the journal may still write to. */
  private final List<HeldFile> detached = new ArrayList<>();

  private long copiedTo;

  HeldSegment(SegmentId id, Path directory) throws IOException {
    this.id = id;
    this.directory = directory;

    try {
      // The mark comes first, so that its copy is never ahead of the records' copy.
      List<Path> paths = new ArrayList<>(DurableFiles.list(directory));
      paths.sort(Comparator.comparing(path -> !path.endsWith(ForcedMark.FILE_NAME)));
      for (Path path : paths) {
        if (Files.isRegularFile(path)) {
          files.add(new HeldFile(path));
        }
      }
      if (paths.stream().noneMatch(HeldSegment::isData)) {
        throw new NoSuchFileException(directory + "/*.cq4");
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private static boolean isData(Path file) {
    return file.toString().endsWith(".cq4");
  }

  /** Returns an upper bound on the disk space of a copy. */
  long length() throws IOException {
    long length = 0;
    for (HeldFile file : files) {
      length += file.length();
    }
    return length;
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

  boolean isDetached() {
    return !detached.isEmpty();
  }

  /**
   * Writes the deleted files again. The copies of an active segment are refreshed until it has
   * ended.
   *
   * @param last the segment's last record so far.
   * @param end supplies the end of the complete records in the data file. A copy of what is being
   *     written would have holes.
   */
  void rewrite(long last, boolean isActive, LongSupplier end) throws IOException {
    boolean isDue = !isActive || last != copiedTo;
    List<HeldFile> due =
        files.stream().filter(it -> it.isDeleted() || (isDue && detached.contains(it))).toList();
    List<Path> drafts = new ArrayList<>();
    for (HeldFile file : due) {
      drafts.add(
          file.writeDraft(
              directory.getParent(), isData(file.path()) ? end.getAsLong() : Long.MAX_VALUE));
      if (!detached.contains(file)) {
        detached.add(file);
      }
    }
    for (int i = 0; i < due.size(); i++) {
      due.get(i).install(drafts.get(i));
    }
    copiedTo = last;
    while (!isActive && isDetached()) {
      detached.get(0).holdCopy();
      detached.remove(0);
    }
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(files);
  }
}
