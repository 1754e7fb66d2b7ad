package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * A second instance of the replicated state, which is advanced by replaying the journal. Not
 * thread-safe.
 */
final class ShadowState implements AutoCloseable {
  private ReplicatedService service;
  private final ReplicatedState state;

  private final RecordPlayer player = new RecordPlayer();
  private EpochTable epochs = new EpochTable();
  private long sequence;
  private long timestampNs;
  private boolean isRestoring;
  private boolean hasAppliedOperation;

  ShadowState(ReplicatedService service, int sessionWindow, Capacities capacities) {
    this(service, AnswerOutput.NONE, sessionWindow, capacities);
  }

  /** Starts a new service instance, which this object discards in the end. */
  ShadowState(
      ReplicatedService service, AnswerOutput output, int sessionWindow, Capacities capacities) {
    this.service = service;
    try {
      state = new ReplicatedState(service, output, sessionWindow, capacities);
    } catch (Throwable e) {
      ServiceInstances.discard(service);
      throw e;
    }
  }

  void restore(SnapshotFile snapshot, Pacer pacer) {
    isRestoring = true;
    snapshot.restore(state, pacer);
    isRestoring = false;
    epochs = snapshot.header().epochs().copy();
    sequence = snapshot.sequence();
    timestampNs = snapshot.header().timestampNs();
  }

  /** Discards the instance, and restores a snapshot into a new one (S8). */
  void restoreIntoNew(SnapshotFile snapshot, Supplier<ReplicatedService> services) {
    state.replaceService(() -> {
      close();
      service = services.get();
      return service;
    });
    restore(snapshot, Pacer.none());
  }

  /**
   * Applies the records up to {@code toSequence}, all of which must be in the journal. Returns
   * early where a {@link SnapshotProof} may begin: after this instance's first operation, and after
   * a change of the rules version.
   *
   * @param check a callback that receives the sequence of each applied record, and throws if the
   *     live state had a different digest at that record
   */
  void replay(Journal journal, long toSequence, Pacer pacer, LongConsumer check) {
    if (toSequence == sequence) {
      return;
    }
    state.skipping(journal::skips);
    RuleVersions rules = state.rules();
    boolean hadOperation = hasAppliedOperation;
    try (JournalCursor cursor = journal.cursor(sequence + 1)) {
      while (sequence < toSequence
          && state.rules().equals(rules)
          && hasAppliedOperation == hadOperation) {
        if (!cursor.next()) {
          throw new SnapshotException(
              "the journal ends with record "
                  + sequence
                  + ", though "
                  + toSequence
                  + " was applied");
        }
        RecordFields record = cursor.fields();
        player.at(record).apply(state);
        hasAppliedOperation |= record.kind() == RecordKind.OPERATION;
        timestampNs = record.timestampNs();
        epochs.onRecord(record.epoch(), record.sequence());
        sequence = record.sequence();
        check.accept(sequence);
        pacer.onWork();
        if (Thread.currentThread().isInterrupted()) {
          throw new SnapshotException("interrupted at record " + sequence);
        }
      }
    }
  }

  /** Applies the records up to {@code toSequence} at full speed. */
  void replay(Journal journal, long toSequence) {
    while (sequence < toSequence) {
      replay(journal, toSequence, Pacer.none(), any -> {});
    }
  }

  /** Returns whether a failure of a restore or a replay came from the service, not from a file. */
  boolean isFailureOfService(Throwable failure) {
    if (failure instanceof SnapshotException) {
      return failure instanceof RejectedSnapshotException;
    }
    // The JVM reports a disk error under a mapped file as an InternalError, at any later moment.
    return failure instanceof SnapshotDivergenceException
        || (!(failure instanceof InternalError) && (isRestoring || state.isInDoubt()));
  }

  ReplicatedService service() {
    return service;
  }

  boolean hasAppliedOperation() {
    return hasAppliedOperation;
  }

  ReplicatedState state() {
    return state;
  }

  long sequence() {
    return sequence;
  }

  SnapshotHeader header(String cluster) {
    return new SnapshotHeader(
        cluster,
        state.serviceName(),
        sequence,
        epochs.lastEpoch(),
        timestampNs,
        state.digest(),
        epochs.copy());
  }

  @Override
  public void close() {
    if (service != null) {
      ServiceInstances.discard(service);
      service = null;
    }
  }
}
