package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.check.UsedInstanceCheck;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link UsedInstanceCheck} on what a test's cluster has done.
 *
 * @param services returns a new, empty instance on every call.
 */
public record RestoreChecks(Supplier<ReplicatedService> services, int sessionWindow) {
  /** Checks the service with the records of a stopped node. Returns the fault, if there is one. */
  public Optional<String> ofJournal(Path directory) {
    JournalReader journal = JournalReader.open(directory);
    if (journal.firstSequence() == 1 && !hasOperation(journal)) {
      return Optional.empty();
    }
    SnapshotFile base = journal.firstSequence() == 1 ? null : oldestBase(directory, journal);
    return ofJournal(journal, base);
  }

  /** The base is the snapshot that the journal continues, or null if it begins with record 1. */
  public Optional<String> ofJournal(JournalReader journal, @Nullable SnapshotFile base) {
    if (base == null && journal.firstSequence() > 1) {
      return Optional.empty();
    }
    return UsedInstanceCheck.run(() -> new Replay(base, journal), true);
  }

  private static boolean hasOperation(JournalReader journal) {
    try (JournalCursor cursor = journal.cursor(1)) {
      while (cursor.next()) {
        if (cursor.fields().kind() == RecordKind.OPERATION) {
          return true;
        }
      }
      return false;
    }
  }

  private static @Nullable SnapshotFile oldestBase(Path directory, JournalReader journal) {
    SnapshotFile oldest = null;
    for (SnapshotStore.Entry entry : new SnapshotStore(directory).list()) {
      if (entry.sequence() + 1 >= journal.firstSequence() && entry.isIn(journal.epochs())) {
        SnapshotFile file = SnapshotFile.verifyOrSkip(entry.path(), (path, why) -> {});
        if (file != null) {
          oldest = file;
        }
      }
    }
    return oldest;
  }

  /** Returns a restorer that keeps the instance, and then compares it with a new one. */
  public StateRestorer ofCatchUps(Consumer<String> onFault) {
    return (snapshot, state) -> {
      snapshot.restore(state);
      UsedInstanceCheck.compare(state, () -> new Replay(snapshot, null)).ifPresent(onFault);
    };
  }

  /** Its position is the sequence of the last applied record. */
  private final class Replay implements UsedInstanceCheck.Run {
    private final ShadowState instance =
        new ShadowState(services.get(), sessionWindow, Capacities.PRODUCTION);
    private final @Nullable StateSnapshot base;
    private final @Nullable JournalReader journal;

    Replay(@Nullable StateSnapshot base, @Nullable JournalReader journal) {
      this.base = base;
      this.journal = journal;
    }

    @Override
    public ReplicatedState state() {
      return instance.state();
    }

    @Override
    public long begin() {
      if (base != null) {
        base.restore(state());
      }
      return advance(base == null ? 0 : base.header().sequence(), 0);
    }

    @Override
    public long advance(long position, long operations) {
      if (journal == null) {
        return position;
      }
      state().skipping(journal::skips);
      RecordPlayer player = new RecordPlayer();
      long applied = position;
      long left = operations;
      try (JournalCursor cursor = journal.cursor(position + 1)) {
        while (cursor.next()) {
          RecordFields record = cursor.fields();
          if (record.kind() == RecordKind.OPERATION && left-- == 0) {
            break;
          }
          player.at(record).apply(state());
          applied = record.sequence();
        }
      }
      return applied;
    }

    @Override
    public void close() {
      instance.close();
    }
  }
}
