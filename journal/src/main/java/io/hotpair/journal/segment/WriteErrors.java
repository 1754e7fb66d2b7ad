package io.hotpair.journal.segment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tracks failed writes to a journal. Thread-safe.
 *
 * <p>The data of a failed write is lost, although it can still be read. The page stays in the page
 * cache, marked clean, and the next fsync succeeds. A single failure therefore makes the journal
 * unusable. The LOST-WRITES file warns later processes, which then reread the data from the disk
 * ({@link io.hotpair.journal.writer.FoundFiles}).
 */
public final class WriteErrors {
  public static final String FILE_NAME = "LOST-WRITES";

  private final Path note;
  private volatile IOException first;

  public WriteErrors(Path journalDirectory) {
    note = journalDirectory.resolve(FILE_NAME);
  }

  /** Records a failed write and returns its exception. All later fsyncs of this journal fail. */
  IOException onError(IOException error) {
    first = error;
    note(error);
    return error;
  }

  /** Writes the LOST-WRITES file, for the next time that the journal is opened. */
  public void note(IOException error) {
    try {
      // No fsync is needed, because the file matters only while the page cache is ahead of the
      // disk.
      Files.writeString(note, SegmentHeader.currentBootId() + "\n" + error + "\n");
    } catch (IOException e) {
      error.addSuppressed(e); // an unwritable directory also prevents opening the journal
    }
  }

  /** Throws if a write has failed since this object was created. */
  void requireNone() throws IOException {
    if (first != null) {
      throw new IOException("an earlier write to the disk failed", first);
    }
  }

  /** Returns whether a write has failed since this object was created. */
  public boolean hasOccurred() {
    return first != null;
  }

  /**
   * Returns a remedy to append to an error message, or an empty string if no write has failed. Some
   * kernels refuse to read a range after a write to it has failed.
   */
  public String remedy() {
    return Files.exists(note) && isRecorded()
        ? ". Writes to its disk have failed. Repair the disk and remount the file system, or start"
            + " this node with an empty hotpair.dir while the other node serves"
        : "";
  }

  /** Returns whether a write has failed since the host booted. */
  public boolean isRecorded() {
    try {
      return Files.exists(note) && Files.readString(note).startsWith(SegmentHeader.currentBootId());
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * Deletes a LOST-WRITES file from before the last boot. After a reboot, reads return what the
   * disk holds.
   */
  public void deleteStaleRecord() throws IOException {
    if (!isRecorded()) {
      Files.deleteIfExists(note);
    }
  }

  /**
   * Returns whether a segment may have holes before intact records. Mapped writes survive a process
   * crash, so only a reboot or a failed write can leave a hole.
   */
  static boolean mayHaveLeftHoles(Path segment, SegmentHeader header) {
    boolean isSameRun =
        !header.bootId().isEmpty() && header.bootId().equals(SegmentHeader.currentBootId());
    Path journalDirectory = segment.toAbsolutePath().getParent().getParent();
    return !isSameRun || new WriteErrors(journalDirectory).isRecorded();
  }
}
