package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshot of an import, and proves that it restores the loaded state. The snapshot
 * takes the place of record 1, so the new cluster looks like one that has pruned that record.
 */
final class ImportedSnapshot<S extends ReplicatedService> {
  private static final long SEQUENCE = 1;
  private static final long EPOCH = 1;

  /** Replicated time never decreases, so the clock of the importing host must not set it. */
  private static final long TIMESTAMP_NS = 0;

  private final String cluster;
  private final Supplier<S> factory;
  private long emptyDigest;

  /** The loaded state's {@link #countBytes}, or null if the service's digest shows that state. */
  private long @Nullable [] loadedBytes;

  ImportedSnapshot(String cluster, Supplier<S> factory) {
    this.cluster = cluster;
    this.factory = factory;
  }

  /**
   * Writes the snapshot below a scratch directory, and returns it.
   *
   * @throws BackupException if the service or the loader is at fault.
   * @throws SnapshotException if the disk fails.
   */
  SnapshotFile write(Path directory, StateImport.Loader<? super S> loader) {
    SnapshotStore store = new SnapshotStore(directory);
    store.prepare();
    try {
      loadAndWrite(loader, store);
      SnapshotFile file = SnapshotFile.verify(store.list().get(0).path(), Pacer.none());
      prove(file);
      return file;
    } catch (BackupException | SnapshotException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw BackupException.permanent(
          "Nothing was imported, because the loader or the service threw "
              + SnapshotException.describe(e)
              + ". Fix the cause, and run the import again.",
          e);
    }
  }

  private void loadAndWrite(StateImport.Loader<? super S> loader, SnapshotStore store)
      throws Exception {
    S service = factory.get();
    try {
      loadAndWrite(service, loader, store);
    } finally {
      ServiceInstances.discard(service);
    }
  }

  private void loadAndWrite(S service, StateImport.Loader<? super S> loader, SnapshotStore store)
      throws Exception {
    ReplicatedState state = start(service);
    emptyDigest = service.digest();
    loader.load(service);
    loadedBytes = service.digest() == emptyDigest ? countBytes(service) : null;
    state.onRules(new RuleVersions(ReplicatedState.RULES, service.rulesVersion()));
    EpochTable epochs = new EpochTable();
    epochs.onRecord(EPOCH, SEQUENCE);
    store.write(
        new SnapshotHeader(
            cluster, service.name(), SEQUENCE, EPOCH, TIMESTAMP_NS, state.digest(), epochs),
        state,
        Pacer.none());
  }

  /**
   * Starts an instance with its highest service version. Hotpair's first rules version discards
   * outputs, which no output log could store yet.
   */
  private static ReplicatedState start(ReplicatedService service) {
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 1);
    state.onRules(new RuleVersions(RuleVersions.FIRST.hotpair(), service.rulesVersion()));
    return state;
  }

  private void prove(SnapshotFile file) {
    S service = factory.get();
    try {
      prove(service, file);
    } finally {
      ServiceInstances.discard(service);
    }
  }

  private void prove(S service, SnapshotFile file) {
    ReplicatedState state = start(service);
    // With shared state, even an empty snapshot would reproduce the digest.
    if (service.digest() != emptyDigest) {
      throw BackupException.refusal(
          "Nothing was imported, because a new instance of %s is not empty: its digest() differs"
              + " from that of the first instance before loading. Let the factory create a new"
              + " instance on every call, without state in static fields or shared objects.",
          service.name());
    }
    if (loadedBytes != null && Arrays.equals(loadedBytes, countBytes(service))) {
      throw BackupException.refusal(
          "Nothing was imported, because the loaded instance of %s has the same digest() and"
              + " snapshot as a new instance. Check that the loader adds data, that writeSnapshot"
              + " writes it, and that instances share no state.",
          service.name());
    }
    try {
      file.restore(state);
    } catch (SnapshotException e) {
      Throwable cause = e.getCause();
      if (cause instanceof IOException) {
        throw e;
      }
      // The exception's own remedy is for a node, which has a journal to fall back on.
      throw cause == null
          ? notRestored(service, "its digest() differs", e)
          : notRestored(service, SnapshotException.describe(cause), cause);
    }
    if (loadedBytes != null && !Arrays.equals(loadedBytes, countBytes(service))) {
      throw notRestored(
          service, "it writes other bytes (if they are not state, implement digest())", null);
    }
  }

  /** Counts how often each byte value occurs in a snapshot. A map may be written in any order. */
  private static long[] countBytes(ReplicatedService service) {
    long[] counts = new long[1 << Byte.SIZE];
    service.writeSnapshot((buffer, offset, length) -> {
      for (int i = offset; i < offset + length; i++) {
        counts[Byte.toUnsignedInt(buffer.getByte(i))]++;
      }
    });
    return counts;
  }

  private static BackupException notRestored(
      ReplicatedService service, String evidence, @Nullable Throwable cause) {
    return BackupException.permanent(
        "Nothing was imported, because a new instance of "
            + service.name()
            + " does not restore the loaded state from its snapshot: "
            + evidence
            + ". Make writeSnapshot write the whole state, and readSnapshot read all of it.",
        cause);
  }
}
