package io.hotpair.engine.drill.proof;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.process.CommandException;
import io.hotpair.journal.JournalReader;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's journal, and what a proof over it begins with: nothing where it has record 1, else the
 * oldest whole snapshot that it goes on from, which stands for what was pruned.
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
          // a newer one may be whole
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

  /** The one that proves most: it begins first, and ends last. */
  public static ProvenJournal longest(List<ProvenJournal> journals) {
    return journals.stream()
        .min(
            Comparator.comparingLong(ProvenJournal::begin)
                .thenComparingLong(journal -> -journal.reader().lastSequence()))
        .orElseThrow();
  }

  /** The last record that the proof takes from the snapshot; 0 for none. */
  public long begin() {
    return snapshot.map(SnapshotFile::sequence).orElse(0L);
  }
}
