package io.hotpair.engine.cli;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.EmptySnapshots;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs short drills with real processes, each in a different mode. No kill may lose anything. */
class DrillIT {
  private static final List<String> STEPS =
      List.of("started", "loaded", "killed", "resumed", "restarted", "rejoined", "verified");

  @TempDir private Path directory;
  private String out;

  @Test
  @Tag("quick")
  void shouldLoseNothingWhenThePrimaryIsKilled() throws IOException {
    Map<String, Object> verdict = drill("--kill", "primary", "--set", "hotpair.warm.up=failover");
    assertEquals(
        STEPS,
        Pattern.compile("(?m)^ *[0-9.]+ s  (?!unplanned)(\\w+)")
            .matcher(out)
            .results()
            .map(it -> it.group(1))
            .sorted(Comparator.comparing(STEPS::indexOf))
            .toList(),
        out);
    assertTrue(out.contains("\nfailover time: ") && out.contains(" from its snapshot"), out);
    assertEquals(1, failovers(verdict).size());
    assertEquals("primary", failovers(verdict).get(0).get("role"));
    assertTrue(((List<?>) verdict.get("epochs")).size() >= 2, verdict.toString());
  }

  @Test
  void shouldMentionAFailoverThatItDidNotCause() throws IOException {
    Path file = directory.resolve("operations");
    Files.write(file, new byte[] {0, 0, 0, 1, 'x'});
    CommandRun run =
        CommandRun.of(
            "drill",
            "--kill=none",
            "--verbose",
            "--service=" + StallsOnce.class.getName(),
            "--operations=" + file,
            "--rate=500",
            "--count=2000",
            "--dir=" + directory.resolve("drill"));
    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertContains(
        run.out(),
        "which no kill or fault caused",
        "unplanned failovers and removals: ",
        " granted ");
  }

  /** Stalls node 0 at record 500, as a busy machine would. */
  static final class StallsOnce implements EmptySnapshots {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      String command = System.getProperty("sun.java.command");
      if (operation.sequence() == 500 && command.contains("node-0.properties")) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(600));
      }
      return 0;
    }
  }

  @Test
  void shouldShowThePauseOfAFaultInTheLatencyAndTheSummary() throws IOException {
    Path json = directory.resolve("verdict.json");
    // The first 1.5 s are not measured, which is longer than the random delay before a fault.
    CommandRun run =
        CommandRun.of(
            "drill",
            "--fault=stop:primary+hot",
            "--fault-for=500",
            "--service=kv",
            "--rate=1000",
            "--count=6000",
            "--json=" + json,
            "--dir=" + directory.resolve("drill"));
    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertTrue(run.out().contains("stop:primary+hot: longest gap between answers"), run.out());
    Map<String, Object> verdict = JsonReader.object(Files.readString(json).strip());
    Map<?, ?> fault = (Map<?, ?>) ((List<?>) verdict.get("faults")).get(0);
    Number longest = (Number) ((Map<?, ?>) verdict.get("latencyMicros")).get("max");
    assertEquals("stop:primary+hot", fault.get("fault"));
    assertTrue((long) fault.get("gapMicros") > 400_000, verdict.toString());
    assertTrue(longest.longValue() > 400_000, verdict.toString());
  }

  @Test
  void shouldVerifyTheWarmUpLikeTheLoadAndKeepTheGivenCount() throws IOException {
    Path json = directory.resolve("verdict.json");
    Path history = directory.resolve("history.jsonl");
    CommandRun run =
        CommandRun.of(
            "drill",
            "--kill=none",
            "--set=hotpair.warm.up=failover",
            "--count=3000",
            "--clients=2",
            "--json=" + json,
            "--history=" + history,
            "--html=" + directory.resolve("drill.html"),
            "--dir=" + directory.resolve("drill"));
    assertEquals(0, run.exitCode(), run.out() + run.err());
    Map<String, Object> verdict = JsonReader.object(Files.readString(json).strip());
    assertEquals(true, verdict.get("rateChosen"));
    assertEquals(750L, verdict.get("warmUp"));
    assertEquals(750L + 1125, verdict.get("answered"), "the warm-up, and half of the rest");
    assertEquals(0L, verdict.get("uncompared"));
    assertEquals(3000, Files.readAllLines(history).size());
    String chosen = String.format(Locale.ROOT, "chose %,d/s", (long) verdict.get("rate"));
    assertTrue(run.out().contains(chosen), run.out());
  }

  @Test
  void shouldLoseNothingWhenTheHotStandbyIsKilledUnderTheKeyValueService() throws IOException {
    Path history = directory.resolve("history.jsonl");
    Map<String, Object> verdict =
        drill(
            "--kill",
            "hot",
            "--service",
            "kv",
            "--history",
            history.toString(),
            "--threads",
            "dedicated",
            "--set",
            "hotpair.idle=yield");
    assertEquals("hot", failovers(verdict).get(0).get("role"));
    List<String> lines = Files.readAllLines(history);
    assertEquals(verdict.get("offered"), (long) lines.size());
    Map<String, Object> first = JsonReader.object(lines.get(0));
    assertEquals(1L, first.get("seq"));
    assertTrue((long) first.get("completeNs") > (long) first.get("invokeNs"), lines.get(0));
  }

  @Test
  void shouldLoseNothingWhenTheWatchdogIsKilledOverUnicast() throws IOException {
    Map<String, Object> verdict =
        drill("--kill", "watchdog", "--channel", "unicast", "--set", "hotpair.idle=spin");
    assertEquals("watchdog", failovers(verdict).get(0).get("role"));
  }

  @Test
  void shouldLoseNothingWhenTheWatchdogIsGoneWithItsRegisterAndThenThePrimary() throws IOException {
    Map<String, Object> verdict =
        drill("--kill", "watchdog,primary", "--watchdogs", "2", "--channel", "unicast");
    assertEquals(
        List.of("watchdog", "primary"),
        failovers(verdict).stream().map(each -> each.get("role")).toList());
  }

  @Test
  void shouldLoseNothingWhenThreeNodesSucceedEachOtherUntilNoneIsLeft() throws IOException {
    // Long timeouts keep nodes in the view although five processes share the cores.
    Map<String, Object> verdict =
        drill(
            "--nodes",
            "3",
            "--kill",
            "succession",
            "--set",
            "hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
    List<Object> killed = failovers(verdict).stream().map(each -> each.get("killed")).toList();
    assertEquals(Set.of("A", "B", "C"), Set.copyOf(killed));
    assertEquals(3, killed.size());
    assertEquals(3, ((Map<?, ?>) verdict.get("digests")).size() - 1);
  }

  @Test
  void shouldClearWhatWasTradedWhenAHostWithAllItsComponentsIsKilled() throws IOException {
    Path json = directory.resolve("verdict.json");
    CommandRun run =
        CommandRun.of(
            "drill",
            "--system=trading",
            "--json=" + json,
            "--dir=" + directory.resolve("drill"),
            "--rate=500",
            "--count=2000",
            "--restart-after=100",
            "--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
    assertEquals(0, run.exitCode(), run.out() + run.err());
    Map<String, Object> verdict = JsonReader.object(Files.readString(json).strip());
    assertEquals(verdict.get("offered"), verdict.get("answered"));
    assertEquals(1, failovers(verdict).size());
    assertTrue((long) verdict.get("trades") > 0, verdict.toString());
    Map<?, ?> links = (Map<?, ?>) verdict.get("links");
    assertEquals(3, links.size());
    assertTrue(links.values().stream().allMatch(count -> (long) count > 1000), links.toString());
  }

  private Map<String, Object> drill(String... options) throws IOException {
    Path json = directory.resolve("verdict.json");
    List<String> arguments = new ArrayList<>(List.of("drill", "--json", json.toString()));
    arguments.addAll(List.of("--dir", directory.resolve("drill").toString()));
    Path html = directory.resolve("drill.html");
    arguments.addAll(List.of("--html", html.toString()));
    arguments.addAll(List.of("--rate", "5000", "--count", "10000", "--restart-after", "100"));
    arguments.addAll(List.of(options));
    CommandRun run = CommandRun.of(arguments.toArray(String[]::new));
    out = run.out();
    assertEquals(0, run.exitCode(), run.out() + run.err());
    Map<String, Object> verdict = JsonReader.object(Files.readString(json).strip());
    assertEquals(true, verdict.get("ok"));
    assertTrue(Files.readString(html).contains("<h2>The whole run</h2>"), "the picture");
    assertEquals(verdict.get("offered"), verdict.get("answered"));
    assertEquals(0L, verdict.get("lost"));
    assertEquals(0L, verdict.get("repeated"));
    assertEquals(0L, verdict.get("mismatched"));
    Map<?, ?> outputs = (Map<?, ?>) verdict.get("outputs");
    boolean hasOutputs = !List.of(options).contains("--service");
    assertEquals(hasOutputs, outputs != null, verdict.toString());
    assertTrue(!hasOutputs || (long) outputs.get("said") > 10_000, verdict.toString());
    Map<?, ?> digests = (Map<?, ?>) verdict.get("digests");
    assertEquals(1, digests.values().stream().distinct().count(), digests.toString());
    return verdict;
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> failovers(Map<String, Object> verdict) {
    return (List<Map<String, Object>>) verdict.get("failovers");
  }
}
