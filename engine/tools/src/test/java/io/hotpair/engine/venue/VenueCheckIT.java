package io.hotpair.engine.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code hotpair check} on a service that uses all of a replica's features. */
class VenueCheckIT {
  private static final int COUNT = 1_600;

  @TempDir private Path directory;

  private CommandRun check(Class<?> service) throws IOException {
    return CommandRun.of(
        "check",
        "--service=" + service.getName(),
        "--operations=" + VenueOrders.file(directory, COUNT),
        "--count=" + COUNT);
  }

  @Test
  void shouldFindNothingWrongWithAHealthyEngine() throws IOException {
    CommandRun run = check(Venue.class);
    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertTrue(run.out().contains("no differences found"), run.out());
  }

  /** Each bug must be attributed to its real cause, and to no other cause. */
  @ParameterizedTest
  @CsvSource({
    "WallClock, the same again",
    "HashOrder, other identity hash codes",
    "SaltedOrder, another order of Set.of and Map.of",
    "StaticCounter, 'a second instance in one process, from a snapshot half way'",
    "ForgottenField, from a snapshot half way",
    "LocalOutput, the same again",
  })
  void shouldNameWhatIsWrong(String sickness, String change)
      throws IOException, ClassNotFoundException {
    CommandRun run = check(Class.forName(FaultyVenues.class.getName() + "$" + sickness));
    assertEquals(1, run.exitCode(), run.out() + run.err());
    String[] blamed =
        run.out()
            .lines()
            .filter(line -> line.endsWith(" DIFFERENT"))
            .map(line -> line.substring(0, line.length() - "DIFFERENT".length()).strip())
            .filter(name -> !name.equals("the same once more"))
            .toArray(String[]::new);
    assertEquals(change, String.join(", ", blamed), run.out());
  }
}
