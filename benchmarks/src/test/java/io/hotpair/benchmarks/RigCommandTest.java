package io.hotpair.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BarePart;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class RigCommandTest {
  @TempDir private Path directory;

  @Test
  void shouldWritePartialResultsAndFailIfARunAborts() throws IOException {
    Path json = directory.resolve("found.json");
    StringWriter errors = new StringWriter();
    CommandLine command = new CommandLine(new Interrupted());
    command.setErr(new PrintWriter(errors, true));
    command.setExecutionExceptionHandler(Bench::onFailure);
    assertEquals(
        CommandLine.ExitCode.SOFTWARE, command.execute("--runs=1", "--json", json.toString()));
    assertEquals("hotpair: peer run 1 ended early: no answer", errors.toString().strip());
    assertTrue(Files.readString(json).contains("\"gap µs\""));
  }

  /** A command whose run records one result and then aborts. */
  @Command(name = "interrupted")
  static final class Interrupted extends RigCommand {
    @Override
    public void run() {
      measure(
          List.of(BarePart.RING),
          (system, run, findings) ->
              findings.attempt(
                  "peer run 1",
                  () -> {
                    findings.keep(
                        new RunResult(
                            "peer", "1/s", 1, Map.of("gap µs", 7.0), List.of(), List.of()));
                    throw new CommandException("no answer");
                  }));
    }
  }
}
