package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Lets a stopped node skip an operation that makes its service throw. This class applies every
 * earlier operation, skips the failing operation, and writes the result as a snapshot. The node
 * starts from that snapshot next time. Every node computes the same state, so the nodes stay
 * consistent. Not thread-safe.
 *
 * @param services a supplier of new, empty instances of the node's service
 */
public record OperationSkipper(
    Journal journal,
    Path directory,
    String cluster,
    Supplier<ReplicatedService> services,
    int sessionWindow) {
  /**
   * Skips an operation and returns the exception that the service throws for it.
   *
   * @throws SnapshotException if the service does not throw, the journal does not contain the
   *     operation, or a disk write fails; nothing is changed in these cases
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

  /**
   * Reproduces the failure on a throwaway instance, because an instance that has thrown may have
   * partly updated its state.
   */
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
