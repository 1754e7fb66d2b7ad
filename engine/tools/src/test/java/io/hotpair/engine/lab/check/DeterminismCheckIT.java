package io.hotpair.engine.lab.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.check.PlantedService.Mistake;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeterminismCheckIT {
  private static final Pattern FOUND =
      Pattern.compile(
          "(?m)^(\\S.*?) +DIFFERENT\\R  first (\\S+) that differs: (?:.*after )?operation"
              + " (\\d+).*\\R    < (.*)\\R    > (.*)\\R  look for .+$");

  @TempDir private Path directory;

  /**
   * Runs the check and writes its report to {@code text}. Returns what differed for each failing
   * variation.
   */
  private Map<String, String> check(StringWriter text, Mistake... mistakes)
      throws IOException, InterruptedException {
    Path file = directory.resolve("operations");
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(file))) {
      for (Mistake mistake : mistakes) {
        out.writeInt(1);
        out.writeByte(mistake.ordinal());
      }
    }
    boolean isSame;
    try (OperationSource source =
        FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, mistakes.length)) {
      isSame =
          DeterminismCheck.run(
              ServiceKind.of(PlantedService.class.getName(), ""),
              "",
              source,
              Optional.empty(),
              true,
              new PrintWriter(text, true));
    }
    Map<String, String> found = new TreeMap<>();
    Matcher matcher = FOUND.matcher(text.toString());
    while (matcher.find()) {
      assertTrue(!matcher.group(4).equals(matcher.group(5)), text::toString);
      found.put(
          matcher.group(1),
          matcher.group(2) + " " + mistakes[Integer.parseInt(matcher.group(3)) - 1]);
    }
    assertEquals(isSame, found.isEmpty(), text::toString);
    return found;
  }

  @Test
  void shouldNameWhatMakesADifferenceToWhichOperation() throws Exception {
    StringWriter text = new StringWriter();
    Map<String, String> found =
        check(
            text,
            Mistake.IDENTITY_ORDER,
            Mistake.TIME_ZONE,
            Mistake.LOCALE,
            Mistake.CHARSET,
            Mistake.PARALLEL_SUM,
            Mistake.STATIC,
            Mistake.SET_ORDER,
            Mistake.FORGOTTEN_FIELD,
            // The run that resumes from the snapshot starts here.
            Mistake.FORGOTTEN_FIELD,
            Mistake.NONE,
            Mistake.NONE,
            Mistake.NONE,
            Mistake.NONE,
            Mistake.NONE,
            Mistake.NONE,
            Mistake.RANDOM);
    found.keySet().removeIf(name -> name.startsWith("JDK "));
    assertEquals(
        Map.of(
            "the same again", "answer RANDOM",
            "other identity hash codes", "answer IDENTITY_ORDER",
            "another time zone", "answer TIME_ZONE",
            "another locale", "answer LOCALE",
            "another charset", "answer CHARSET",
            "one core instead of eight", "answer PARALLEL_SUM",
            "another order of Set.of and Map.of", "answer SET_ORDER",
            "a second instance in one process", "output STATIC",
            "from a snapshot half way", "answer FORGOTTEN_FIELD"),
        found,
        text::toString);
  }

  /** Even a map with two entries has a salted iteration order. */
  @Test
  void shouldBlameTheOrderOfAnImmutableMapOnNothingElse() throws Exception {
    assertEquals(
        Map.of("another order of Set.of and Map.of", "answer MAP_ORDER"),
        check(new StringWriter(), Mistake.NONE, Mistake.MAP_ORDER));
  }

  @Test
  void shouldFindStateThatOnlyTheNextSnapshotShows() throws Exception {
    assertEquals(
        Map.of("from a snapshot half way", "snapshot UNREAD_FIELD"),
        check(new StringWriter(), Mistake.UNREAD_FIELD, Mistake.NONE));
  }

  @Test
  void shouldFindStateThatOnlyTheDigestShows() throws Exception {
    Map<String, String> found = check(new StringWriter(), Mistake.NONE, Mistake.CLOCK_IN_STATE);
    assertEquals("digest CLOCK_IN_STATE", found.get("the same again"));
  }

  @Test
  void shouldReportAtWhichOperationTheServiceFails() {
    CommandException error =
        assertThrows(
            CommandException.class,
            () ->
                check(
                    new StringWriter(), Mistake.NONE, Mistake.NONE, Mistake.FAILURE, Mistake.NONE));
    assertTrue(
        error.getMessage().startsWith("the service fails at operation 3 {\"hex\":\"0a\"}: "),
        error::getMessage);
    assertTrue(error.getMessage().contains("as it was told"), error::getMessage);
  }
}
