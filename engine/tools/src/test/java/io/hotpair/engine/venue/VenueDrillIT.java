package io.hotpair.engine.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs drills with a service that has hundreds of owners, and a timer that keeps firing during
 * shutdown.
 */
class VenueDrillIT {
  @TempDir private Path directory;

  private CommandRun run(String command, Class<?> service, String... options) throws IOException {
    return run(command, "--service=" + service.getName(), options);
  }

  private CommandRun run(String command, String subject, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command, subject));
    arguments.add("--operations=" + VenueOrders.file(directory, 5_000));
    arguments.add("--dir=" + directory.resolve("run"));
    arguments.add("--set=hotpair.warm.up=off");
    arguments.addAll(List.of(options));
    return CommandRun.of(arguments.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(strings = {"primary", "hot"})
  void shouldFindNothingWrongWhen(String killed) throws IOException {
    CommandRun run =
        run(
            "drill",
            Venue.class,
            "--kill=" + killed,
            "--rate=2000",
            "--count=6000",
            "--restart-after=100");
    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertTrue(run.out().contains("missed 0, repeated 0, out of order 0"), run.out());
  }

  /**
   * The first venue's clock outputs are the second venue's operations. The second venue's timer
   * also keeps firing.
   */
  @Test
  void shouldFindNothingWrongWithTwoVenuesOfWhichNoneIsEverAtRest() throws IOException {
    Path system = directory.resolve("venues.properties");
    String service = Venue.class.getName();
    Files.write(
        system,
        List.of(
            "system.name = venues",
            "system.hosts = a=127.0.0.1, b=127.0.0.1",
            "system.components = first, second",
            "system.link = first.clock -> second",
            "component.first.service = " + service,
            "component.second.service = " + service));
    CommandRun run =
        run("drill", "--system=" + system, "--rate=2000", "--count=6000", "--restart-after=100");
    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertTrue(run.out().contains("over links: first.clock -> second "), run.out());
  }

  @Test
  void shouldFindNothingWrongWhenBothNodesAreKilledAtOnce() throws IOException {
    CommandRun run = run("matrix", Venue.class, "--cells=kill:primary+hot/", "--runs=1");
    assertEquals(0, run.exitCode(), run.out() + run.err());
  }

  @Test
  void shouldReportThatOutputsAreMadeFromWhatOnlyOneProcessKnows() throws IOException {
    CommandRun run =
        run("drill", FaultyVenues.LocalOutput.class, "--kill=none", "--rate=2000", "--count=4000");
    assertEquals(1, run.exitCode(), run.out() + run.err());
    assertTrue(run.err().contains("the service is not deterministic"), run.out() + run.err());
  }
}
