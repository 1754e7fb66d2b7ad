package io.hotpair.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.command.OneLineErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Invalid input is refused before ssh starts. Without its configuration file, ssh would fail too.
 */
class HostsCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--host a,b --cores 1|three or four host names",
        "--host a,b,-v --cores 1|three or four host names",
        "--host a,b,c --cores 1 --cores 2|once for each of the 3 hosts",
        "--host a,b,c --cores 5-2|'5-2' is not a list of cores",
        "--host a,b,c --cores 1 --address 10.0.0.1|one address for each",
        "--host a,b,c --cores 1 --rate 0|--rate 0",
        "--host a,b,c --cores 1 --set hotpair.dir=/var/lib/hotpair|chooses hotpair.dir itself",
        "--host a,b,c --cores 1 --set hotpair.observers=2=10.0.0.9|chooses hotpair.observers itself",
        "--host a,b,c --cores 1 --set hotpair.port.base=x|hotpair.port.base",
        "--host a,b,c --cores 1 --orders missing.csv|missing.csv",
        "--host a,b,c --cores 1|is not empty. Give a new directory"
      },
      quoteCharacter = '"')
  void shouldRefuse(String options, String error) throws IOException {
    Files.writeString(directory.resolve("report.html"), "an earlier report");
    List<String> arguments = new ArrayList<>(List.of(("hosts " + options).split(" ", -1)));
    arguments.addAll(List.of("--out", directory.toString(), "--ssh-config", directory + "/absent"));
    StringWriter errors = new StringWriter();
    int exitCode =
        new CommandLine(Bench.class)
            .setErr(new PrintWriter(errors, true))
            .setParameterExceptionHandler(OneLineErrors::onWrongParameter)
            .setExecutionExceptionHandler(Bench::onFailure)
            .execute(arguments.toArray(String[]::new));
    assertTrue(exitCode != 0 && errors.toString().contains(error), errors::toString);
    assertEquals(1, errors.toString().lines().count());
  }
}
