package io.hotpair.engine.tools;

import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.journal.JournalException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Verifies a whole journal. */
@Command(
    name = "verify",
    description = {
      "Verifies every record's checksum, that sequences have no gap, and that epochs begin as they"
          + " must; then the same of the outputs that are in the directory, and its snapshots.",
      "Exit code 0 if all is whole; 1 with the first damage, its segment and its sequence."
    },
    mixinStandardHelpOptions = true)
final class VerifyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private JournalDirectory directory;

  @Override
  public Integer call() {
    return Tool.run(spec, this::verify);
  }

  private int verify() {
    verify("", directory.path());
    Path outputs = Records.outputsIn(directory.path());
    if (Files.isDirectory(outputs)) {
      verify("outputs ", outputs);
    }
    verifySnapshots();
    return Tool.FINE;
  }

  private void verify(String what, Path journal) {
    PrintWriter out = spec.commandLine().getOut();
    JournalVerification found;
    try (ProgressBar bar = ProgressBar.of(spec.commandLine().getErr(), journal)) {
      found = JournalVerification.of(journal, bar::onRecord);
    } catch (JournalException e) {
      throw new JournalException(what + e.getMessage(), e);
    }
    out.printf(
        Locale.ROOT,
        "%swhole: %s, %d epochs, %d segments, %s, node %d of cluster %s%n",
        what,
        found.range(),
        found.epochs(),
        found.segments(),
        Sizes.text(found.bytes()),
        found.nodeId(),
        found.cluster());
    if (!found.tail().isEmpty()) {
      out.println("note: behind record " + found.lastSequence() + " " + found.tail());
    }
  }

  private void verifySnapshots() {
    int whole = 0;
    for (SnapshotStore.Entry entry : new SnapshotStore(directory.path()).list()) {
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
      spec.commandLine().getOut().println("snapshots whole: " + whole);
    }
  }
}
