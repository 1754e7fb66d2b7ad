package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.process.CommandException;
import io.hotpair.journal.directory.JournalReader;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's journal, and the snapshot from which the journal's verification starts.
 *
 * @param snapshot the oldest intact snapshot that covers the pruned records, or empty if the
 *     journal starts at record 1
 */
public record ProvenJournal(JournalReader reader, Optional<SnapshotFile> snapshot) {
  public static ProvenJournal open(Path directory) {
    JournalReader reader = JournalReader.open(directory);
    return new ProvenJournal(
        reader,
        reader.firstSequence() == 1 ? Optional.empty() : Optional.of(oldest(directory, reader)));
  }

  private static SnapshotFile oldest(Path directory, JournalReader reader) {
    List<SnapshotStore.Entry> entries = new SnapshotStore(directory).list();
    for (int i = entries.size() - 1; i >= 0; i--) {
      SnapshotStore.Entry entry = entries.get(i);
      if (entry.sequence() + 1 >= reader.firstSequence()
          && entry.sequence() <= reader.lastSequence()) {
        try {
          return SnapshotFile.verify(entry.path(), Pacer.none());
        } catch (SnapshotException e) {
          // A newer snapshot may be intact.
        }
      }
    }
    throw new CommandException(
        "the drill cannot be verified: the journal in "
            + directory
            + " begins with record "
            + reader.firstSequence()
            + ", and no intact snapshot covers the pruned records");
  }

  /**
   * Returns the journal that starts earliest. If several journals start at the same record, returns
   * the one that ends latest.
   */
  public static ProvenJournal longest(List<ProvenJournal> journals) {
    return journals.stream()
        .min(
            Comparator.comparingLong(ProvenJournal::begin)
                .thenComparingLong(journal -> -journal.reader().lastSequence()))
        .orElseThrow();
  }

  /**
   * Returns the sequence of the last record that the snapshot covers, or 0 if there is no snapshot.
   */
  public long begin() {
    return snapshot.map(SnapshotFile::sequence).orElse(0L);
  }
}
