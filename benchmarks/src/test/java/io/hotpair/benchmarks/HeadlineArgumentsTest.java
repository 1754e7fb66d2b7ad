package io.hotpair.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class HeadlineArgumentsTest {
  @TempDir private Path directory;

  @Test
  void shouldUseAnEthernetMtuUnlessAnotherIsGiven() {
    assertEquals("1408", mtuWith("--headline"));
    assertEquals("8192", mtuWith("--headline", "--mtu=8192"));
  }

  private static String mtuWith(String... arguments) {
    LoadArguments load = CommandLine.populateCommand(new LoadArguments(), arguments);
    return load.hotpair().settings().get(Setting.MTU.key());
  }

  @ParameterizedTest
  @CsvSource({
    "--size=100, Omit --size and --clients",
    "--clients=2, Omit --size and --clients",
    "--peer=ratis, cannot run the headline workload"
  })
  void shouldRefuseWhatTheHeadlineWorkloadCannotDo(String option, String remedy)
      throws IOException {
    Path orders = Files.writeString(directory.resolve("day.csv"), "1,1,11,100,5000,1\n");
    StringWriter errors = new StringWriter();
    CommandLine command =
        new CommandLine(new CompareCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setErr(new PrintWriter(errors, true))
            .setExecutionExceptionHandler(Bench::onFailure);

    int exitCode = command.execute("--against=hotpair.idle=yield", "--orders=" + orders, option);

    assertEquals(CommandLine.ExitCode.USAGE, exitCode);
    assertTrue(errors.toString().contains(remedy), errors.toString());
  }
}
