package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The INCARNATION file, which durably counts the starts of a node. */
public final class IncarnationFile {
  static final String FILE_NAME = "INCARNATION";

  private final Path file;

  public IncarnationFile(Path directory) {
    file = directory.resolve(FILE_NAME);
  }

  /** Increments the counter, fsyncs it, and returns the new value. */
  public long next() throws IOException {
    long next = previous() + 1;
    write(next);
    return next;
  }

  void write(long incarnation) throws IOException {
    DurableFiles.replace(file, incarnation + "\n");
  }

  private long previous() throws IOException {
    if (!Files.exists(file)) {
      return 0;
    }
    String text = Files.readString(file).trim();
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new JournalException(
          file
              + " is not a number: '"
              + text
              + "'. Write a number above all earlier incarnations into it",
          e);
    }
  }
}
