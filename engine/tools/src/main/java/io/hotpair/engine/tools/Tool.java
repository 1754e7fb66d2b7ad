package io.hotpair.engine.tools;

import io.hotpair.engine.internal.snapshot.SnapshotException;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that reads journals: it prints lines, and tells what went wrong in one. */
@Command(mixinStandardHelpOptions = true)
abstract class Tool implements Callable<Integer> {
  static final int FINE = ExitCode.OK;
  static final int FAILED = ExitCode.SOFTWARE;

  @Spec CommandSpec spec;

  /** Does it; returns the exit code. */
  abstract int run(Lines lines) throws IOException;

  @Override
  public final Integer call() {
    try (Lines lines = new Lines(spec.commandLine().getOut())) {
      return run(lines);
    } catch (Lines.ClosedException e) {
      return FINE; // whoever reads the output has seen enough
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

  /** Refuses options that do not fit, with the command's usage. */
  final void refuseIf(boolean isWrong, String why) {
    if (isWrong) {
      throw new ParameterException(spec.commandLine(), why);
    }
  }

  /** Shows how much of a journal has been read. */
  final ProgressBar progressOf(Path journal) {
    return ProgressBar.of(err(), journal);
  }

  /** One that reads the journal of one node. */
  abstract static class OfNode extends Tool {
    @Parameters(
        paramLabel = "DIR",
        description = "A node's directory (hotpair.dir), or a backup. The node may be running.")
    Path directory;
  }
}
