package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Fills the gap between the end of an output log and a snapshot (R3). It replays the journal from
 * an older state, on a separate service instance. Use it before the node's threads start.
 */
public final class OutputRebuilder {
  private final Journal journal;
  private final SnapshotStore store;
  private final Journal log;

  public OutputRebuilder(Journal journal, SnapshotStore store, Journal log) {
    this.journal = journal;
    this.store = store;
    this.log = log;
  }

  /**
   * Appends and fsyncs the missing outputs up to a snapshot.
   *
   * @throws SnapshotException if their records are pruned or corrupt, or do not lead to the
   *     snapshot's state. The log is then unchanged.
   */
  public void rebuild(SnapshotFile target, Supplier<ReplicatedService> services, int window) {
    long last = log.lastSequence();
    try (ShadowState shadow =
        new ShadowState(services.get(), new Appender(), window, store.capacities)) {
      for (SnapshotFile snapshot : snapshotsUpTo(target)) {
        if (snapshot.outputs() <= last) {
          shadow.restore(snapshot, Pacer.none());
        } else {
          advance(shadow, snapshot, services);
        }
      }
    } catch (RuntimeException e) {
      log.cut(last);
      throw new SnapshotException(
          "replay cannot recreate the missing outputs: " + SnapshotException.describe(e), e);
    }
    log.force();
  }

  /** Returns the intact snapshots in order, from the newest one whose outputs the log has. */
  private List<SnapshotFile> snapshotsUpTo(SnapshotFile target) {
    List<SnapshotFile> chain = new ArrayList<>(List.of(target));
    for (SnapshotStore.Entry entry : store.list()) {
      if (entry.sequence() < target.sequence() && chain.get(0).outputs() > log.lastSequence()) {
        SnapshotFile file =
            SnapshotFile.verifyOrSkip(store.disk(), entry.path(), (path, why) -> {});
        if (file != null) {
          chain.add(0, file);
        }
      }
    }
    return chain;
  }

  private void advance(
      ShadowState shadow, SnapshotFile snapshot, Supplier<ReplicatedService> services) {
    if (shadow.sequence() + 1 < journal.firstSequence()) {
      throw new SnapshotException("their records are pruned");
    }
    shadow.replay(journal, snapshot.sequence() - 1);
    if (snapshot.replacesLastRecord(shadow.state())) {
      shadow.restoreIntoNew(snapshot, services);
    } else {
      shadow.replay(journal, snapshot.sequence());
    }
    // The digest covers every output, so subscribers get the same outputs as before.
    if (shadow.state().digest() != snapshot.header().digest()) {
      throw new SnapshotException("the journal does not lead to the state in " + snapshot.path());
    }
  }

  private final class Appender implements AnswerOutput {

    @Override
    public void onOutput(OutputRecord output) {
      if (output.position() > log.lastSequence()) {
        log.append(output.encode(), 0, output.recordLength());
      }
    }
  }
}
