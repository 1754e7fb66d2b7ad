package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;

/** Verifies a node's directory or a backup. */
@Command(
    name = "verify",
    description = {
      "Verifies a node's directory or a backup: the checksums, sequences and epochs of the journal"
          + " and the outputs, the snapshots, and that all three belong together.",
      "The exit code is 0 if everything is intact, and 1 at the first damage."
    })
final class VerifyCommand extends Tool.OfNode {
  /**
   * The first snapshot corruption found, or null. It is reported only after the journal and the
   * output log are verified, because their condition determines how serious the corruption is.
   */
  private RuntimeException snapshotDamage;

  @Override
  int run(Lines lines) throws IOException {
    BackupManifest manifest = BackupManifests.isBackup(directory) ? verifyManifests() : null;
    List<SnapshotFile> snapshots = readSnapshots(manifest);
    DirectoryConsistency together = new DirectoryConsistency(directory, snapshots);
    together.onJournalEnd(verify(lines, "", directory, together::onRecord));
    Path outputs = Records.outputsIn(directory);
    long lastOutput = 0;
    if (Files.isDirectory(outputs)) {
      lastOutput = verify(lines, "outputs ", outputs, together::onOutput).history().lastSequence();
    }
    if (snapshotDamage != null) {
      throw snapshotDamage;
    }
    together.finish(lastOutput);
    if (!snapshots.isEmpty()) {
      lines.print("snapshots intact: " + snapshots.size());
    }
    if (manifest != null) {
      lines.print(BackupListing.summary(directory, manifest));
    }
    return FINE;
  }

  /** Verifies all manifests of a backup, and returns the manifest that readers use. */
  private BackupManifest verifyManifests() throws IOException {
    BackupManifest selected = BackupSelection.of(directory).manifest();
    for (BackupFile file : selected.files()) {
      file.requirePresent(directory);
    }
    for (long number : BackupManifests.numbers(directory)) {
      try {
        BackupManifests.read(directory, number);
      } catch (NoSuchFileException e) {
        // A running backup has just deleted it.
      }
    }
    return selected;
  }

  private JournalVerification verify(
      Lines lines, String what, Path journal, Consumer<JournalScan> check) {
    JournalVerification found;
    try (ProgressBar bar = progressOf(journal)) {
      found = JournalVerification.of(journal, check.andThen(bar::onRecord));
    } catch (JournalException e) {
      throw new JournalException(what + e.getMessage(), e);
    }
    lines.format(
        "%sintact: %s, %d epochs, %d segments, %s, node %d of cluster %s",
        what,
        found.range(),
        found.epochs(),
        found.segments(),
        Sizes.text(found.bytes()),
        found.nodeId(),
        found.cluster());
    found.gaps().forEach(gap -> lines.print("note: the backup lacks " + what + "records " + gap));
    if (!found.tail().isEmpty()) {
      lines.print("note: after record " + found.lastSequence() + ", " + found.tail());
    }
    return found;
  }

  private List<SnapshotFile> readSnapshots(BackupManifest manifest) throws IOException {
    if (manifest != null) {
      for (BackupFile snapshot : manifest.snapshots()) {
        snapshot.verify(directory);
      }
    }
    List<SnapshotFile> intact = new ArrayList<>();
    for (SnapshotStore.Entry entry : new SnapshotStore(directory).list()) {
      try {
        intact.add(SnapshotFile.verify(entry.path(), Pacer.none()));
      } catch (SnapshotException e) {
        if (snapshotDamage == null) {
          snapshotDamage = e;
        }
      } catch (UncheckedIOException e) {
        if (Files.exists(entry.path())) {
          throw e;
        } // Otherwise a running node has just replaced the snapshot.
      }
    }
    return intact;
  }
}
