package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Has a node that does not run go on behind an operation on which its service throws. It writes the
 * state that all operations but this one make as a snapshot, from which the node starts next. Each
 * node makes the same, so the nodes agree as always. One thread.
 *
 * @param services gives new, empty instances of what the node carries.
 */
public record LeftOutOperation(
    Journal journal,
    Path directory,
    String cluster,
    Supplier<ReplicatedService> services,
    int sessionWindow) {
  /**
   * Leaves an operation out; returns what the service throws on it.
   *
   * @throws SnapshotException if it throws nothing, or the operation is not there, or the disk
   *     refuses; then nothing has changed.
   */
  public RuntimeException leaveOut(long sequence) {
    if (sequence < journal.firstSequence() || sequence > journal.lastSequence()) {
      throw new SnapshotException(
          "the journal has records "
              + journal.firstSequence()
              + " to "
              + journal.lastSequence()
              + ", which do not include "
              + sequence);
    }
    SnapshotStore store = new SnapshotStore(directory);
    store.prepare();
    RuntimeException failure = failureAt(sequence, store);
    ShadowState state = stateBefore(sequence, store);
    state.leaveOut(journal);
    journal.forceUpTo(sequence);
    store.write(state.header(cluster), state.state(), Pacer.none());
    return failure;
  }

  /** An instance that has thrown may have changed half of its state: it is of no further use. */
  private RuntimeException failureAt(long sequence, SnapshotStore store) {
    ShadowState state = stateBefore(sequence, store);
    try {
      state.replay(journal, sequence, Pacer.none(), any -> {});
    } catch (SnapshotException e) {
      throw e;
    } catch (RuntimeException e) {
      return e;
    }
    throw new SnapshotException(
        "the service applies record "
            + sequence
            + " without an exception, so it must not be skipped");
  }

  private ShadowState stateBefore(long sequence, SnapshotStore store) {
    ReplicatedService service = services.get();
    ShadowState state = new ShadowState(service, sessionWindow);
    SnapshotFile base =
        store.baseOf(
            journal.firstSequence(), journal.epochs(), cluster, service.name(), (path, why) -> {});
    if (base != null) {
      if (base.sequence() >= sequence) {
        throw new SnapshotException(
            "the node already starts from a snapshot after record " + sequence);
      }
      state.restore(base, Pacer.none());
    }
    state.replay(journal, sequence - 1, Pacer.none(), any -> {});
    return state;
  }
}
