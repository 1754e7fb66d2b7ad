package io.hotpair.engine.tools;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.JournalException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** Verifies a whole journal. */
@Command(
    name = "verify",
    description = {
      "Verifies every record's checksum, that sequences have no gap, and that epochs begin as they"
          + " must; then the same of the outputs that are in the directory, and its snapshots.",
      "Exit code 0 if all is whole; 1 with the first damage, its segment and its sequence."
    })
final class VerifyCommand extends Tool.OfNode {

  @Override
  int run(Lines lines) {
    verify(lines, "", directory);
    Path outputs = Records.outputsIn(directory);
    if (Files.isDirectory(outputs)) {
      verify(lines, "outputs ", outputs);
    }
    verifySnapshots(lines);
    return FINE;
  }

  private void verify(Lines lines, String what, Path journal) {

    JournalVerification found;
    try (ProgressBar bar = progressOf(journal)) {
      found = JournalVerification.of(journal, bar::onRecord);
    } catch (JournalException e) {
      throw new JournalException(what + e.getMessage(), e);
    }
    lines.format(
        "%swhole: %s, %d epochs, %d segments, %s, node %d of cluster %s",
        what,
        found.range(),
        found.epochs(),
        found.segments(),
        Sizes.text(found.bytes()),
        found.nodeId(),
        found.cluster());
    if (!found.tail().isEmpty()) {
      lines.print("note: behind record " + found.lastSequence() + " " + found.tail());
    }
  }

  private void verifySnapshots(Lines lines) {
    int whole = 0;
    for (SnapshotStore.Entry entry : new SnapshotStore(directory).list()) {
      try {
        SnapshotFile.verify(entry.path(), Pacer.none());
        whole++;
      } catch (UncheckedIOException e) {
        if (Files.exists(entry.path())) {
          throw e;
        } // else a running node has replaced it
      }
    }
    if (whole > 0) {
      lines.print("snapshots whole: " + whole);
    }
  }
}
