package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether the disk has refused something that was written to a journal. What it refused is lost
 * though it can still be read: it stays in memory as if it were written, and the next force
 * succeeds. So one refusal ends the journal's use, and the file LOST-WRITES tells the next
 * processes, which then read what the disk has ({@link FoundFiles}). Any thread.
 */
final class WriteErrors {
  static final String FILE_NAME = "LOST-WRITES";

  private final Path note;
  private volatile IOException first;

  WriteErrors(Path journalDirectory) {
    note = journalDirectory.resolve(FILE_NAME);
  }

  /** A refusal, which is returned: nothing may be forced any more. */
  IOException onError(IOException error) {
    first = error;
    note(error);
    return error;
  }

  /** Takes note of a refusal for the next opening. */
  void note(IOException error) {
    try {
      // Not forced: it is for the time in which memory says more than the disk has.
      Files.writeString(note, SegmentHeader.currentBootId() + "\n" + error + "\n");
    } catch (IOException e) {
      error.addSuppressed(e); // nothing can be written here: no journal opens before that is mended
    }
  }

  /** Throws if there was a refusal since this was made. */
  void requireNone() throws IOException {
    if (first != null) {
      throw new IOException("an earlier write to the disk failed", first);
    }
  }

  /** Whether there was a refusal since this was made. */
  boolean wereMet() {
    return first != null;
  }

  /** What to add to an error: some kernels let nobody read where a write was refused. */
  String wayOut() {
    return Files.exists(note) && areNoted()
        ? ". Writes to its disk have failed. Repair the disk and remount the file system, or start"
            + " this node with an empty hotpair.dir while the other node serves"
        : "";
  }

  /** Whether there was one since the host started. */
  boolean areNoted() {
    try {
      return Files.exists(note) && Files.readString(note).startsWith(SegmentHeader.currentBootId());
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * A note from before the host started says nothing any more: what is read is what the disk has.
   */
  void forgetOld() throws IOException {
    if (!areNoted()) {
      Files.deleteIfExists(note);
    }
  }

  /**
   * Whether a segment may have holes before whole records: memory that is mapped survives a process
   * whole, so only a host that was restarted since, or a disk that refused writes, leaves them.
   */
  static boolean mayHaveLeftHoles(Path segment, SegmentHeader header) {
    boolean isSameRun =
        !header.bootId().isEmpty() && header.bootId().equals(SegmentHeader.currentBootId());
    Path journalDirectory = segment.toAbsolutePath().getParent().getParent();
    return !isSameRun || new WriteErrors(journalDirectory).areNoted();
  }
}
