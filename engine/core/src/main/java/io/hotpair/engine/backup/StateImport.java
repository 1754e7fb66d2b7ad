package io.hotpair.engine.backup;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifests;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Brings existing state into a new cluster. An import writes a backup that contains only a snapshot
 * of your data. {@link Restore} or {@code hotpair restore} then creates the cluster's directories
 * from that backup, on each host. See docs/develop/migrate.md.
 *
 * <pre>{@code
 * StateImport.run(settings, backup, Engine::new, engine -> engine.loadFrom(database));
 * Restore.run(new RestoreContext().from(backup).node(node0).node(node1).watchdog(watchdog));
 * }</pre>
 */
public final class StateImport {
  /** The subdirectory of the backup's snapshots that holds the snapshot until it is proven. */
  private static final String UNPROVEN = ".import";

  /**
   * Fills a service instance from your own data.
   *
   * @param <S> the class of the service.
   */
  @FunctionalInterface
  public interface Loader<S> {
    /**
     * Fills the instance, which has been started and runs its highest service version. Timers that
     * it schedules are imported. Outputs that it publishes are discarded, and get the number 0.
     *
     * @throws Exception to abort the import.
     */
    void load(S service) throws Exception;
  }

  private StateImport() {}

  /**
   * Fills one instance of a service, and writes its snapshot as a backup. The backup is completed
   * only after a second instance has restored the snapshot and reproduced the {@link
   * ReplicatedService#digest}. Without a digest, that instance must write the same bytes again, in
   * any order. The first instance is discarded before the second one is created.
   *
   * <p>If the import fails or is killed, nothing can be restored from the directory, and you can
   * run the import again.
   *
   * @param settings the settings of the new cluster. Only {@code hotpair.cluster} is used.
   * @param backup the directory to write. It must be missing or empty.
   * @param factory creates a new, empty instance on every call.
   * @param loader fills the first instance, on the calling thread.
   * @throws BackupException if the directory is not empty, the snapshot does not restore the state,
   *     the service or the loader throws, or the disk fails.
   */
  public static <S extends ReplicatedService> void run(
      Settings settings, Path backup, Supplier<S> factory, Loader<? super S> loader) {
    JvmOptions.requireBuffers();
    ImportedSnapshot<S> snapshot = new ImportedSnapshot<>(settings.get(Setting.CLUSTER), factory);
    try (BackupStore store = new BackupStore(backup, DiskHook.NONE)) {
      if (!BackupManifests.numbers(backup).isEmpty()) {
        throw BackupException.refusal(
            "%s already contains a backup, and an import never overwrites data. Nothing was"
                + " written. Choose another directory.",
            backup);
      }
      Path unproven = backup.resolve(Snapshot.DIRECTORY).resolve(UNPROVEN);
      try {
        publish(snapshot.write(unproven, loader), store);
      } finally {
        deleteQuietly(unproven);
      }
    } catch (IOException | UncheckedIOException | SnapshotException e) {
      throw BackupException.retriable(
          "The import into "
              + backup
              + " failed: "
              + BackupException.describe(e)
              + " Check the free space and the permissions, and run the import again.",
          e);
    }
  }

  private static void publish(SnapshotFile file, BackupStore store) throws IOException {
    SnapshotHeader header = file.header();
    Snapshot snapshot =
        new Snapshot(
            header.sequence(),
            header.epoch(),
            header.timestampNs(),
            file.outputs(),
            file.length(),
            checksumOf(file.path()));
    DurableFiles.rename(file.path(), store.directory().resolve(snapshot.name()));
    // Each import starts a lineage, so no subscriber can resume from a position in another import.
    long clusterId = Lineage.clusterId(new SecureRandom().nextInt(), 1);
    Instant now = Instant.now();
    store.commit(
        new BackupManifest(
            new BackupManifest.Source(header.cluster(), clusterId, 0, 0),
            header.epochs(),
            EpochNanos.of(now),
            List.of(),
            List.of(),
            List.of(snapshot)),
        now);
  }

  private static long checksumOf(Path file) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  private static void deleteQuietly(Path unproven) {
    try {
      DurableFiles.deleteTree(unproven);
    } catch (IOException e) {
      // No manifest lists these files, and the next import replaces them.
    }
  }
}
