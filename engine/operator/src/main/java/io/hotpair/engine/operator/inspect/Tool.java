package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * Base class for commands that read journals. Output is buffered, and each error is reported as one
 * line.
 */
abstract class Tool extends Subcommand {
  static final int FINE = ExitCode.OK;
  static final int FAILED = ExitCode.SOFTWARE;

  /** Runs the command, and returns its exit code. */
  abstract int run(Lines lines) throws IOException;

  /** Returns the directories that the command reads. */
  abstract List<Path> directories();

  @Override
  public final Integer call() {
    try (Lines lines = new Lines(out())) {
      for (Path directory : directories()) {
        BackupSelection.warningFor(directory)
            .ifPresent(warning -> printError(spec.qualifiedName() + ": WARNING: " + warning));
      }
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
