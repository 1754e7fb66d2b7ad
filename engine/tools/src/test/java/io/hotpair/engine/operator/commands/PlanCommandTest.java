package io.hotpair.engine.operator.commands;

import static io.hotpair.engine.cli.CommandRun.assertRefused;
import static io.hotpair.testing.TestFiles.HOME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.process.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanCommandTest {
  private static final String VERDICT =
      "{\"failovers\":[{\"role\":\"primary\",\"gapMicros\":12000.0,\"rejoinMillis\":4000.0},"
          + "{\"role\":\"watchdog\",\"gapMicros\":900.0,\"rejoinMillis\":80.0},"
          + "{\"role\":\"hot\",\"gapMicros\":18000.0,\"rejoinMillis\":null}]}";

  @TempDir private Path directory;

  private static CommandRun plan(String... options) {
    return CommandRun.of(
        Stream.concat(Stream.of("plan"), Arrays.stream(options)).toArray(String[]::new));
  }

  private static String printed(String... options) {
    CommandRun run = plan(options);
    assertEquals(0, run.exitCode(), run.err());
    return run.out();
  }

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  @Test
  void shouldPrintTheDowntimeAndItsLargestCause() {
    String text = printed("--components", "2");
    assertTrue(text.contains("availability                99.9995 %        99.9995 %\n"), text);
    assertTrue(text.contains("downtime per year           2 min 33 s       2 min 28 s\n"), text);
    assertTrue(text.contains("once in 27 years        1 h       2 min 12 s\n"), text);
    assertTrue(text.contains("Largest cause: all hosts fail at once."), text);
  }

  @Test
  void shouldPutTheModelsSideBySide() {
    String text = printed("--components", "2", "--probability", "0.01", "--replicas", "2");
    assertTrue(text.contains("R = (1 - p)^(n*r)           0.9606           0.9415\n"), text);
    assertTrue(text.contains("R = (1 - p^r)^n             0.9998           0.999998\n"), text);
    assertTrue(text.contains("MTBF = 1/p =\n100 days"), text);
    assertTrue(text.contains("one\nmore replica lowers its reliability"), text);
  }

  @Test
  void shouldPrintJson() {
    Map<String, Object> plan = JsonReader.object(printed("--components", "2", "--json"));
    Map<?, ?> repairable = (Map<?, ?>) plan.get("repairable");
    assertEquals(0.9998, (double) plan.get("standardReliability"), 1e-6);
    assertEquals(5L, repairable.get("nines"));
    assertEquals("ALL_HOSTS", repairable.get("greatest"));
  }

  @Test
  void shouldTakeTheTimesOfADrill() throws IOException {
    Path verdict = file("drill.json", VERDICT);
    Map<String, Object> plan =
        JsonReader.object(printed("--json", "--repair", "1", "--drill", verdict.toString()));
    assertEquals(0.015, (double) plan.get("failoverSeconds"), 1e-9);
    assertEquals(64.0, (double) plan.get("hostRepairSeconds"), 1e-9);
  }

  @Test
  void shouldDrawThePictureOfTheManual() throws IOException {
    Path picture = directory.resolve("plan.svg");
    printed("--components", "2", "--svg", picture.toString());
    assertEquals(
        Files.readString(HOME.resolve("docs/operate/plan.svg")), Files.readString(picture));
  }

  @Test
  void shouldRefuseWhatIsNoDrill() throws IOException {
    Path text = file("notes.txt", "nothing");
    Path other = file("other.json", "{\"failovers\":7}");
    Path calm = file("calm.json", "{\"failovers\":[]}");
    Path none = directory.resolve("none.json");
    assertRefused(1, plan("--drill", text.toString()), "notes.txt", "not JSON", "drill --json");
    assertRefused(1, plan("--drill", other.toString()), "other.json", "failovers");
    assertRefused(1, plan("--drill", calm.toString()), "calm.json", "no node was killed");
    assertRefused(1, plan("--drill", none.toString()), "none.json", "cannot be read");
  }

  @Test
  void shouldRejectInvalidOptions() {
    assertRefused(2, plan("--replicas", "0"), "--replicas 0", "1 to 5");
    assertRefused(2, plan("--components", "0"), "--components 0", "1 to");
    assertRefused(2, plan("--probability", "1"), "--probability 1", "below 1");
    assertRefused(2, plan("--probability", "NaN"), "--probability NaN");
    assertRefused(2, plan("--repair", "0"), "--repair 0", "above 0");
    assertRefused(2, plan("--common", "101"), "--common 101", "0 to 100");
    assertRefused(2, plan("--watchdog-mtbf", "-1"), "--watchdog-mtbf -1", "above 0");
    assertRefused(1, plan("--svg", "/none/plan.svg"), "--svg /none/plan.svg", "directory");
  }
}
