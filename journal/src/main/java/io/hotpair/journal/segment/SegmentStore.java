package io.hotpair.journal.segment;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Lists, creates and removes the segments in a journal's {@code segments} directory. */
public final class SegmentStore {
  public static final String DIRECTORY_NAME = "segments";

  private static final int MAX_LISTINGS = 100;

  private final Path journalDirectory;
  private final Path directory;
  private final Path spare;

  public SegmentStore(Path journalDirectory) {
    this.journalDirectory = journalDirectory;
    directory = journalDirectory.resolve(DIRECTORY_NAME);
    spare = directory.resolve(DurableFiles.ASIDE_PREFIX + "spare");
  }

  public Path journalDirectory() {
    return journalDirectory;
  }

  public Path directory() {
    return directory;
  }

  public Path path(SegmentId segment) {
    return directory.resolve(segment.toString());
  }

  /**
   * Lists all segments, including superseded segments. A running node may change them at any time.
   */
  public SegmentMap list() throws IOException {
    // A listing is not atomic, and may miss one name but include a newer one. Two equal listings
    // show a consistent state.
    List<SegmentId> segments = listOnce();
    List<SegmentId> again = listOnce();
    for (int i = 0; i < MAX_LISTINGS && !again.equals(segments); i++) {
      segments = again;
      again = listOnce();
    }
    return new SegmentMap(again);
  }

  /** Returns whether a segment exists and is not superseded. */
  public boolean isEffective(SegmentId segment) throws IOException {
    return list().effective().contains(segment);
  }

  private List<SegmentId> listOnce() throws IOException {
    List<SegmentId> segments = new ArrayList<>();
    try {
      for (Path entry : DurableFiles.list(directory)) {
        SegmentId segment = SegmentId.parse(entry.getFileName().toString());
        if (segment != null && !GhostSegment.is(entry)) {
          segments.add(segment);
        }
      }
    } catch (NoSuchFileException | NotDirectoryException e) {
      // The directory does not exist yet, or something has deleted it.
    }
    return segments;
  }

  /**
   * Creates the directory, and deletes the temporary and ghost directories that a crash left
   * behind.
   */
  public void prepare() throws IOException {
    DurableFiles.createDirectories(directory);
    for (Path entry : DurableFiles.list(directory)) {
      if (entry.getFileName().toString().startsWith(DurableFiles.ASIDE_PREFIX)) {
        DurableFiles.deleteTree(entry);
      } else if (SegmentId.parse(entry.getFileName().toString()) != null) {
        GhostSegment.remove(entry);
      }
    }
  }

  /**
   * Creates a segment atomically. The segment is built and fsynced under a temporary name, and then
   * renamed.
   */
  public void create(SegmentId segment, SegmentHeader header) throws IOException {
    Path aside = directory.resolve(DurableFiles.ASIDE_PREFIX + segment);
    createAside(aside, header);
    DurableFiles.rename(aside, path(segment));
  }

  /**
   * Creates and fsyncs the spare segment under its temporary name, replacing any previous spare.
   *
   * @return the spare's directory.
   */
  public Path createSpare(SegmentHeader header) throws IOException {
    if (Files.exists(spare)) {
      DurableFiles.deleteIfPresent(spare);
    }
    createAside(spare, header);
    return spare;
  }

  private static void createAside(Path aside, SegmentHeader header) throws IOException {
    Files.createDirectory(aside);
    header.write(aside);
    ForcedMark.create(aside);
    SegmentAppender.initialise(aside, header.blockBytes());
    DurableFiles.forceTree(aside);
  }

  /** Deletes what a failed attempt has left of a new segment, which has no records yet. */
  public void discard(SegmentId segment) throws IOException {
    DurableFiles.deleteIfPresent(path(segment));
    DurableFiles.deleteIfPresent(directory.resolve(DurableFiles.ASIDE_PREFIX + segment));
  }

  /** Returns the number of the spare segment's files, or 0 if there is no spare. */
  public int spareFiles() {
    String[] names = spare.toFile().list();
    return names == null ? 0 : names.length;
  }

  /** Replaces and fsyncs the header of the spare segment. */
  public void rewriteSpare(SegmentHeader header) throws IOException {
    header.write(spare);
  }

  /**
   * Renames the spare segment to its final name, without an fsync.
   *
   * @return the segment's new directory.
   */
  public Path activateSpare(SegmentId segment) throws IOException {
    return Files.move(spare, path(segment), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Fsyncs the directory that contains the segments. */
  public void forceNames() throws IOException {
    try {
      DurableFiles.forceDirectory(directory);
    } catch (NoSuchFileException e) {
      // Something has deleted it. Each segment's name is fsynced when it is written again.
    }
  }

  /** Deletes a segment in one step, as readers see it. Something else may delete it meanwhile. */
  public void delete(SegmentId segment, boolean isForced) throws IOException {
    Path aside = directory.resolve(DurableFiles.ASIDE_PREFIX + "void-" + segment);
    try {
      Files.move(path(segment), aside, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException e) {
      // It is already gone.
    }
    if (isForced) {
      forceNames();
    }
    DurableFiles.deleteIfPresent(aside);
  }

  /**
   * Removes superseded segments. Readers see each removal as atomic. After a crash, the remaining
   * segments are still superseded.
   */
  public void remove(List<SegmentId> superseded) throws IOException {
    for (SegmentId segment : superseded) {
      if (segment.isBase()) {
        forceNames(); // only this base supersedes the older segments
      }
      delete(segment, false);
    }
    if (!superseded.isEmpty()) {
      forceNames();
    }
  }
}
