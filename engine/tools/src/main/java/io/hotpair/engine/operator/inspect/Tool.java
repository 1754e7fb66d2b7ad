package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupSelection;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Base class for commands that read journals. Output is buffered, and each error is reported as one
 * line.
 */
@Command(mixinStandardHelpOptions = true)
abstract class Tool implements Callable<Integer> {
  static final int FINE = ExitCode.OK;
  static final int FAILED = ExitCode.SOFTWARE;

  @Spec CommandSpec spec;

  /** Runs the command, and returns its exit code. */
  abstract int run(Lines lines) throws IOException;

  /** Returns the directories that the command reads. */
  abstract List<Path> directories();

  @Override
  public final Integer call() {
    try (Lines lines = new Lines(spec.commandLine().getOut())) {
      for (Path directory : directories()) {
        BackupSelection.warningFor(directory)
            .ifPresent(warning -> err().println(spec.qualifiedName() + ": WARNING: " + warning));
      }
      err().flush();
      return run(lines);
    } catch (Lines.ClosedException e) {
      return FINE; // The reader has closed standard output.
    } catch (JournalException | SnapshotException | IllegalArgumentException e) {
      err().println(spec.qualifiedName() + ": " + e.getMessage());
    } catch (IOException e) {
      err().println(spec.qualifiedName() + ": " + e);
    } finally {
      err().flush();
    }
    return FAILED;
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Throws a usage error if {@code isWrong} is true. */
  final void refuseIf(boolean isWrong, String why) {
    if (isWrong) {
      throw new ParameterException(spec.commandLine(), why);
    }
  }

  /** Creates a progress bar for reading a journal. */
  final ProgressBar progressOf(Path journal) {
    return ProgressBar.of(err(), journal);
  }

  /** Base class for commands that read a single node's journal. */
  abstract static class OfNode extends Tool {
    @Parameters(
        paramLabel = "DIR",
        description = "A node's directory (hotpair.dir), or a backup. The node may be running.")
    Path directory;

    @Override
    final List<Path> directories() {
      return List.of(directory);
    }
  }
}
