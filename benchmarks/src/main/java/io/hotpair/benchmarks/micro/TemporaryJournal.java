package io.hotpair.benchmarks.micro;

import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/** A real journal in a temporary directory, which is deleted on close. Not thread-safe. */
public final class TemporaryJournal implements AutoCloseable {
  private final Path directory;
  private final ChronicleJournal journal;

  public TemporaryJournal(int nodeId) {
    try {
      directory = Files.createTempDirectory("hotpair-micro-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory)
                .clusterName("micro")
                .nodeId(nodeId));
  }

  /** Returns the journal, which stays open until {@link #close}. */
  public ChronicleJournal journal() {
    return journal;
  }

  @Override
  public void close() {
    journal.close();
    IoUtil.delete(directory.toFile(), true);
  }
}
