package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.NodeProgress;
import io.hotpair.engine.lab.harness.Signals;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.process.JsonReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code hotpair load} while the primary hangs. */
class LoadGapsIT {
  private static final int COUNT = 4_000;
  private static final int TIMEOUT_US = 1_000_000;

  @TempDir private Path directory;

  private static double number(Object object, String key) {
    return ((Number) ((Map<?, ?>) object).get(key)).doubleValue();
  }

  @Test
  void shouldListTheFailoverAndLeaveItOutOfThePercentiles() throws Exception {
    Settings settings =
        Settings.defaults()
            .with(Setting.WARM_UP, "off")
            .with(Setting.PATIENCE_FLOOR_US, TIMEOUT_US);
    Path log = directory.resolve("load 1.hlog");
    try (ProcessPair pair = new ProcessPair(directory.resolve("pair"), settings)) {
      pair.startAll();
      List<String> command =
          pair.site()
              .clientCommand(
                  "load", "--count=" + COUNT, "--rate=500", "--json", "--histogram-log=" + log);
      ChildProcess load = pair.fleet().startClient("load", command);
      NodeProgress progress = new NodeProgress(pair.site().pair());
      pair.await("the load's warm-up has ended", () -> progress.held() > COUNT / 3);
      Signals.stop(List.of(pair.fleet().process(Site.nameOf(pair.observer().primary()))));
      Instant stopped = Instant.now();
      assertTrue(load.awaitEnd(120_000), "the load ends");
      assertEquals(0, load.exitCode(), load.lastLine());

      Map<String, Object> result = JsonReader.object(load.lastLine());
      Map<?, ?> gap =
          (Map<?, ?>)
              ((List<?>) result.get("gaps"))
                  .stream()
                      .filter(each -> number(each, "afterSeconds") > 2)
                      .max(Comparator.comparingDouble(each -> number(each, "micros")))
                      .orElseThrow();
      long micros = (long) number(gap, "micros");
      Instant from = Instant.parse((String) gap.get("time"));
      assertTrue(micros > TIMEOUT_US / 2, "the gap is the timeout: " + gap);
      assertTrue(
          Math.abs(ChronoUnit.MICROS.between(from, stopped)) < micros, stopped + " is near " + gap);
      Object all = result.get("latencyMicros");
      Object outside = result.get("latencyWithoutGapsMicros");
      assertTrue(number(all, "max") >= micros, "" + all);
      assertTrue(number(outside, "max") < number(all, "max"), "" + outside);
      double waitedInTheGap = Math.min(micros / 2_000.0 - 1, COUNT / 2);
      assertTrue(number(outside, "count") <= number(all, "count") - waitedInTheGap, "" + outside);

      Histogram logged = new Histogram(3);
      try (HistogramLogReader reader = new HistogramLogReader(log.toFile())) {
        for (Object next; (next = reader.nextIntervalHistogram()) != null; ) {
          logged.add((Histogram) next);
        }
      }
      assertEquals(COUNT * 3 / 4, logged.getTotalCount());
      assertEquals(number(all, "p99"), logged.getValueAtPercentile(99) / 1e3, 0.01);

      long length = Files.size(log);
      CommandRun.assertRefused(
          1, CommandRun.of("load", "--histogram-log=" + log), "already exists");
      assertEquals(length, Files.size(log));
    }
  }
}
