package io.hotpair.benchmarks.page;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.Bench;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.engine.cli.Hotpair;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ResultsPageTest {
  /** Aeron Cluster has this name if its timeouts are reduced. */
  private static final String PEER = "aeron-cluster-100ms";

  private static final String OTHER_SETUP = PEER + " sleep/shared/any";
  private static final Origin ORIGIN = new Origin("abc123", "", "Z80, 2 cores", "17 Acme", "1");
  private static final String README =
      "a\n" + ReadmeResults.BEGIN + "x\n" + ReadmeResults.END + "z";

  @Test
  void shouldNameTheOriginAndShowNoRatioOfAFewRuns() {
    String page = page(Map.of(Section.HEADLINE, headline("")));
    assertContains(page, "**Commit:** abc123");
    assertContains(page, "**Machine:** Z80, 2 cores");
    assertContains(page, "**JDK:** 17 Acme");
    assertContains(page, "| Aeron Cluster | Aeron Cluster, sleep/shared/any | Older build |\n");
    assertContains(page, "| Latency p50, µs | 110 (100 to 120) | 440 | 333 | 220 |\n");
    assertContains(page, "The orders are generated");
    assertContains(page, "## Bursts\n\nThis section has not been measured.");
  }

  @Test
  void shouldNameTheOlderBuildAfterItsArchive() {
    BenchResult bench =
        BenchResult.of(
            "bench meter --against-build hotpair-1.2.3 --runs 2", null, Map.of(), List.of());
    assertEquals("Hotpair 1.2.3", Tables.titleOf(bench, Tables.OLDER));
    assertEquals("Hotpair 1.2.3", Tables.titleOf(bench, "other build"));
    assertEquals("Hotpair", Tables.titleOf(bench, Tables.HOTPAIR));
  }

  @Test
  void shouldMarkARatioUnlessThePairsAgree() {
    List<RunResult> runs = new ArrayList<>();
    for (int pair = 1; pair <= 6; pair++) {
      runs.add(run(Tables.HOTPAIR, pair, 100));
      runs.add(run(PEER, pair, 500));
      runs.add(run(OTHER_SETUP, pair, 400));
      runs.add(run(Tables.OLDER, pair, pair == 1 ? 90 : 200));
    }
    String page = page(Map.of(Section.HEADLINE, headline("", runs)));
    assertContains(page, "| 100 | 500 | 400 | 200 (90 to 200) |");
    assertContains(
        page,
        "| 5.00 times lower; won 6 of 6 | 4.00 times lower; won 6 of 6"
            + " | 2.00 times lower; won 5 of 6 (not significant) |");
  }

  @Test
  void shouldPrintTheRatioOfThePrintedMediansWhateverThePairsShow() {
    double[] own = {1_300, 1_341, 1_341, 2_000, 2_100, 1_000, 1_100};
    double[] peer = {1_000, 1_100, 1_200, 1_338, 1_400, 1_500, 1_600};
    List<RunResult> runs = new ArrayList<>();
    for (int pair = 0; pair < own.length; pair++) {
      runs.add(run(Tables.HOTPAIR, pair, own[pair]));
      runs.add(run(PEER, pair, peer[pair]));
    }
    assertContains(page(Map.of(Section.HEADLINE, headline("", runs))), "| equal; won 2 of 7 (not");
  }

  @Test
  void shouldShowARunThatContradictsTheRatio() {
    double[] own = {200, 200, 200, 800, 800, 100};
    double[] peer = {800, 800, 800, 400, 400, 800};
    List<RunResult> runs = new ArrayList<>();
    for (int pair = 0; pair < own.length; pair++) {
      runs.add(run(Tables.HOTPAIR, pair, own[pair]));
      runs.add(run(PEER, pair, peer[pair]));
    }
    Map<Section, SectionResult> results = Map.of(Section.HEADLINE, section("--runs 2", "", runs));
    assertContains(page(results), "| 4.00 times lower (runs: 4.00, 0.500); won 4 of 6 (not");
    assertContains(ReadmeResults.update(README, results), "p50 (not significant) | 200 µs | 800");
  }

  @Test
  void shouldTellTheReadmeOfTheSlowestSliceTheLaunchAndTheDisk() {
    Map<Section, SectionResult> results =
        Map.of(
            Section.SATURATION, pairs("1 session", "answers/s", 900, 500, 100, 400, 800, 600),
            Section.COLD, pairs("", "launch to first answer ms", 30, 20),
            Section.HEADLINE, pairs("", "disk bytes/op", 412, 337));
    assertContains(
        ReadmeResults.update(README, results),
        "loses.** Compared with Aeron Cluster, its saturated rate falls as low as 100 against 400"
            + " orders/s, its launch takes 30 against 20 ms, and it stores 412 against 337 bytes"
            + " per order.");
  }

  @Test
  void shouldNotCallAWinALoss() {
    Map<Section, SectionResult> results =
        Map.of(
            Section.SATURATION, pairs("1 session", "answers/s", 900, 500, 450, 400, 800, 600),
            Section.COLD, pairs("", "launch to first answer ms", 30, 20),
            Section.HEADLINE, pairs("", "disk bytes/op", 300, 337));
    assertContains(
        ReadmeResults.update(README, results),
        "loses.** Compared with Aeron Cluster, its launch takes 30 against 20 ms.\n");
  }

  @Test
  void shouldTellTheReadmeOfTheMedianColdP99OnlyIfItIsALoss() {
    SectionResult lost = pairs("", "p99 µs", 10, 40, 50, 40, 90, 40);
    assertContains(
        ReadmeResults.update(README, Map.of(Section.COLD, lost)),
        "loses.** Compared with Aeron Cluster, its typical cold p99 is 50 against 40 µs.\n");

    SectionResult won = pairs("", "p99 µs", 10, 60, 50, 60, 90, 60);
    assertFalse(ReadmeResults.update(README, Map.of(Section.COLD, won)).contains("cold p99"));
  }

  @Test
  void shouldTellTheReadmeOfTheWorstRunsP99() {
    Map<Section, SectionResult> results =
        Map.of(
            Section.TRADERS, pairs("", "p99 µs", 10, 99, 30, 99),
            Section.BURST, pairs(ResultsPage.BURST, "first second p99 µs", 40, 99, 20, 99),
            Section.COLD, pairs("", "p99 µs", 50, 99, 70, 99));
    assertContains(
        ReadmeResults.update(README, results),
        "reaches 30 µs with a thousand traders, 40 µs in a burst, and 70 µs after a cold start.");
  }

  /** The values are Hotpair's and the peer's in turn. */
  private static SectionResult pairs(String label, String figure, double... values) {
    List<RunResult> runs = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      // A section's first measurement selects the peer's setup.
      Map<String, Double> figures =
          new LinkedHashMap<>(Map.of("p50 µs", 1.0, "launch to first answer ms", 1.0));
      figures.put(figure, values[i]);
      String system = i % 2 == 0 ? Tables.HOTPAIR : PEER;
      runs.add(new RunResult(system, label, i / 2, figures, List.of(), List.of()));
    }
    return section("", "", runs);
  }

  @Test
  void shouldConcludeFromOneSetupOfThePeer() {
    List<RunResult> runs =
        List.of(
            percentiles(Tables.HOTPAIR, 100, 900),
            percentiles(PEER, 300, 5_000),
            percentiles(OTHER_SETUP, 400, 2_000));
    Map<Section, SectionResult> results = Map.of(Section.HEADLINE, headline("", runs));
    assertContains(page(results), "Aeron Cluster's 300 µs, and its p99 is 900 against 5,000 µs.");
    assertContains(ReadmeResults.update(README, results), "p99 | 900 µs | 5,000 µs |");
  }

  private static RunResult percentiles(String system, double p50, double p99) {
    Map<String, Double> figures = Map.of("p50 µs", p50, "p99 µs", p99);
    return new RunResult(system, "10,000/s", 1, figures, List.of(), List.of());
  }

  @Test
  void shouldCompareSystemsOnlyInSeveralRuns() {
    Inputs inputs = new Inputs(Optional.empty(), Optional.empty());
    for (Section section : Section.values()) {
      for (Profile profile : List.of(Profile.SHORT, Profile.FULL)) {
        String command = String.join(" ", section.arguments(profile, inputs));
        boolean isComparison = command.matches("bench (compare|meter|setups|traders|burst) .*");
        assertFalse(isComparison && command.contains("--runs 1 "), command);
      }
    }
  }

  @Test
  void shouldPublishTheSoftwaresOwnLatencyInMicroseconds() {
    List<RunResult> runs =
        List.of(slice("one order over IPC", 12_000), slice("one order over UDP", 45_000));
    BenchResult bench = BenchResult.of("", null, Map.of(Tables.HOTPAIR, Map.of()), runs);
    Map<Section, SectionResult> results =
        Map.of(Section.METER, new SectionResult(ORIGIN, "", Profile.SHORT, "", "", bench, null));
    assertContains(
        page(results), "| One order over IPC, µs | 12 |\n| One order over UDP, µs | 45 |");
    assertContains(
        ReadmeResults.update(README, results), "45 µs over UDP multicast, and 12 µs over IPC.");
  }

  @Test
  void shouldPlotALineForEachSystem() {
    Map<String, String> files = ResultsPage.render(Map.of(Section.HEADLINE, headline("")));
    assertContains(files.get(ResultsPage.FILE), "](results/headline.svg)");
    String svg = files.get("results/headline.svg");
    assertEquals(4, svg.lines().filter(line -> line.startsWith("<polyline")).count());
    // The axis spans 0.1 to 1 ms, and the curve is at 0.1 ms for p90 and at 1 ms for p99.
    assertContains(svg, "points='290.0,292.0 510.0,64.0'");
  }

  @Test
  void shouldGiveTheReadmeTheMediansOfHotpairAndThePeersBestSetup() {
    String readme = ReadmeResults.update(README, Map.of(Section.HEADLINE, headline("")));
    assertContains(readme, "| Round trip at 10,000 orders/s from memory, p50 | 110 µs | 333 µs |");
    assertTrue(readme.startsWith("a\n") && readme.endsWith("z") && !readme.contains("\nx\n"));
    assertThrows(CommandException.class, () -> ReadmeResults.update("no block", Map.of()));
  }

  @Test
  void shouldMarkAFailedSectionAndKeepItOutOfTheReadme() {
    Map<Section, SectionResult> results = Map.of(Section.HEADLINE, headline("a node exited"));
    assertContains(page(results), "results may be missing:** a node exited");
    assertFalse(ReadmeResults.update(README, results).contains("110"));
  }

  @Test
  void shouldReportFailedAndSkippedFaults() {
    MatrixResult matrix =
        new MatrixResult(
            List.of(
                new MatrixResult.Cell("kill:hot/kv", List.of(7.0), false, List.of("1 lost")),
                new MatrixResult.Cell("kill:primary/kv", List.of(9.0), true, List.of())),
            List.of("cut:hot/kv"),
            "needs root");
    SectionResult result = new SectionResult(ORIGIN, "", Profile.SHORT, "", "", null, matrix);
    String page = page(Map.of(Section.FAULTS, result));
    assertContains(page, "| `kill` | 2 | 9 | `kill:primary/kv` | **FAILED** |");
    assertContains(page, "**Problem:** 1 lost");
    assertContains(page, "1 network faults, which need network namespaces (needs root)");
  }

  @Test
  @Tag("slow")
  void shouldUseOnlyCommandsAndOptionsThatExist() {
    Optional<Path> path = Optional.of(Path.of("x"));
    for (Inputs inputs :
        List.of(new Inputs(path, path), new Inputs(Optional.empty(), Optional.empty()))) {
      for (Section section : Section.values()) {
        for (Profile profile : Profile.values()) {
          List<String> words = new ArrayList<>(section.arguments(profile, inputs));
          words.addAll(List.of("--json", "x"));
          CommandLine line =
              words.remove("bench") ? new CommandLine(Bench.class) : Hotpair.commandLine();
          line.setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words.toArray(String[]::new));
        }
      }
    }
  }

  private static SectionResult headline(String failure) {
    return headline(
        failure,
        List.of(
            run(Tables.HOTPAIR, 1, 100),
            run(Tables.HOTPAIR, 2, 120),
            run(Tables.HOTPAIR, 3, 110),
            run(PEER, 1, 440),
            run(OTHER_SETUP, 1, 333),
            run(Tables.OLDER, 1, 220)));
  }

  private static SectionResult headline(String failure, List<RunResult> runs) {
    return section("./hotpair bench compare --rate 10000", failure, runs);
  }

  private static SectionResult section(String command, String failure, List<RunResult> runs) {
    Map<String, Map<String, String>> systems = new LinkedHashMap<>();
    List.of(Tables.HOTPAIR, PEER, OTHER_SETUP, Tables.OLDER)
        .forEach(it -> systems.put(it, Map.of()));
    BenchResult bench = BenchResult.of(command, null, systems, runs);
    return new SectionResult(ORIGIN, "2026-01-02", Profile.SHORT, command, failure, bench, null);
  }

  private static RunResult run(String system, int number, double p50) {
    List<double[]> curve = List.of(new double[] {90, 100}, new double[] {99, 1_000});
    return new RunResult(system, "10,000/s", number, Map.of("p50 µs", p50), curve, List.of());
  }

  private static RunResult slice(String load, double pathNs) {
    return new RunResult(Tables.HOTPAIR, load, 1, Map.of("path ns", pathNs), List.of(), List.of());
  }

  private static String page(Map<Section, SectionResult> results) {
    return ResultsPage.render(results).get(ResultsPage.FILE).replaceAll(" +", " ");
  }
}
