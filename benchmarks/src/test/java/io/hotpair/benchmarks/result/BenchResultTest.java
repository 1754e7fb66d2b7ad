package io.hotpair.benchmarks.result;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.report.Markdown;
import io.hotpair.benchmarks.report.TerminalReport;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BenchResultTest {
  private static final Machine MACHINE =
      new Machine("processor", 2, 1024, "Linux", "17", "2026-01-01T00:00:00Z", 0.1);

  private static RunResult run(String system, int number, double p50) {
    return new RunResult(
        system,
        "10,000/s",
        number,
        Map.of("p50 µs", p50),
        List.of(new double[] {50, p50}),
        List.of());
  }

  private static BenchResult result(List<RunResult> runs) {
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    settings.put("hotpair", Map.of("threads", "shared"));
    settings.put("peer", Map.of());
    return BenchResult.of("bench compare", MACHINE, settings, runs);
  }

  @Test
  void shouldDivideTheFirstSystemsMedianByTheOthers() {
    BenchResult result =
        result(
            List.of(
                run("hotpair", 1, 10),
                run("peer", 1, 100),
                run("peer", 2, 300),
                run("hotpair", 2, 90),
                run("hotpair", 3, 20),
                run("peer", 3, 40)));
    assertEquals(
        new Spread("hotpair", "10,000/s", "p50 µs", 20, 10, 90, 3), result.spreads().get(0));
    assertEquals(1, result.ratios().size());
    assertEquals(0.2, result.ratios().get(0).ratio(), 1e-9);
    assertEquals("peer", result.ratios().get(0).other());
  }

  @ParameterizedTest
  @CsvSource({
    "5, 5, false",
    "6, 6, true",
    "2, 3, false",
    "9, 10, true",
    "1, 10, true",
    "8, 10, false",
    "15, 20, true",
    "14, 20, false"
  })
  void shouldSeeADifferenceOnlyIfThePairsAgree(int lower, int pairs, boolean isDifferent) {
    assertEquals(
        isDifferent,
        new Ratio("load", "p50", "a", "b", 0.9, pairs, lower, 0, 0.9, 0, 0).pairsAgree());
  }

  @Test
  void shouldNotCountEqualValuesAsHigher() {
    assertFalse(new Ratio("load", "p50", "a", "b", 1.1, 20, 5, 7, 1.1, 0, 0).pairsAgree());
    assertFalse(new Ratio("load", "p50", "a", "b", 1.1, 5, 0, 2, 1.1, 0, 0).pairsAgree());
  }

  /** The ranks are those of the binomial tables. */
  @ParameterizedTest
  @CsvSource({"5, 0, 0", "6, 1, 6", "10, 2, 9", "70, 27, 44", "100, 40, 61", "2000, 956, 1045"})
  void shouldBoundTheMedianRatioByRanks(int pairs, double low, double high) {
    List<RunResult> runs = new ArrayList<>();
    for (int pair = 1; pair <= pairs; pair++) {
      runs.add(run("hotpair", pair, 2.0 * (pairs + 1 - pair)));
      runs.add(run("peer", pair, 2));
    }

    Ratio ratio = result(runs).ratios().get(0);

    assertEquals(List.of(low, high), List.of(ratio.pairRatioLow(), ratio.pairRatioHigh()));
    assertEquals(pairs > 5, ratio.interval().isPresent());
  }

  @Test
  void shouldMarkOnlyTheSystemWhoseCompilersWereBusy() {
    BenchResult result = result(List.of(compiling("hotpair", 31), compiling("peer", 5)));

    String warning = "Not warm: the JIT compilers took 31% of a core for hotpair, 10,000/s.";
    assertEquals(1, result.compilerWarnings().size());
    assertTrue(TerminalReport.of(result).contains(warning));
    assertTrue(Markdown.of(result).contains(warning));
  }

  @Test
  void shouldMarkOnlyTheSystemWhoseCachesWereNotFull() {
    BenchResult result = result(List.of(filled("hotpair", 99.7), filled("peer", 100)));

    String warning = "Not full: the answer caches of hotpair were at 99%. Raise --warm-up.";
    assertEquals(List.of(warning), result.cacheWarnings());
    assertTrue(TerminalReport.of(result).contains(warning));
  }

  private static RunResult filled(String system, double percent) {
    return new RunResult(
        system, "10,000/s", 1, Map.of(RunResult.CACHES_FILLED, percent), List.of(), List.of());
  }

  private static RunResult compiling(String system, double percent) {
    return new RunResult(
        system, "10,000/s", 1, Map.of(RunResult.COMPILERS, percent), List.of(), List.of());
  }

  @Test
  void shouldComparePairsOfRuns() {
    BenchResult result =
        result(
            List.of(
                run("hotpair", 1, 10),
                run("peer", 1, 100),
                run("peer", 2, 60),
                run("hotpair", 2, 90),
                run("hotpair", 3, 20),
                run("peer", 3, 40),
                run("hotpair", 4, 1)));
    Ratio ratio = result.ratios().get(0);
    assertEquals(3, ratio.pairs());
    assertEquals(2, ratio.lower());
    assertEquals(0.5, ratio.pairRatio(), 1e-9);
  }

  @Test
  void shouldKeepTheSpreadOfTheRuns() {
    BenchResult result =
        result(List.of(run("hotpair", 1, 10), run("hotpair", 2, 90), run("hotpair", 3, 20)));
    Spread spread = result.spreads().get(0);
    assertEquals(10, spread.least());
    assertEquals(90, spread.most());
    assertEquals(3, spread.runs());
  }

  @Test
  void shouldTakeTheMeanOfTheMiddleWhenTheCountIsEven() {
    assertEquals(15, Latencies.median(List.of(20.0, 10.0, 5.0, 90.0)));
  }

  @Test
  void shouldReadBackWhatItWrote(@TempDir Path directory) {
    BenchResult written = result(List.of(run("hotpair", 1, 10), run("peer", 1, 100)));
    Path file = directory.resolve("result.json");
    written.write(file);
    BenchResult read = BenchResult.read(file);
    assertEquals(written.machine(), read.machine());
    assertEquals(written.spreads(), read.spreads());
    assertEquals(written.ratios(), read.ratios());
    assertEquals(written.settings(), read.settings());
    assertArrayEquals(new double[] {50, 10}, read.runs().get(0).curve().get(0));
  }

  @Test
  void shouldNameAnInvalidResultFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("other.json");
    Files.writeString(file, "[1, 2");
    assertFails(CommandException.class, () -> BenchResult.read(file), "other.json");
  }
}
