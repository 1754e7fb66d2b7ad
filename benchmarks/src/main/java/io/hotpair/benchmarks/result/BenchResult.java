package io.hotpair.benchmarks.result;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The complete result of a benchmark command, as written to JSON.
 *
 * @param settings the settings of each system
 * @param runs the individual runs, in execution order
 * @param spreads the median and range of each metric
 * @param ratios the ratios of the first system to each of the others
 */
public record BenchResult(
    String command,
    Machine machine,
    Map<String, Map<String, String>> settings,
    List<RunResult> runs,
    List<Spread> spreads,
    List<Ratio> ratios) {
  /**
   * Reads and writes all result files, as earlier releases did. It ignores keys that this build
   * does not know, and accepts files that lack newer ones.
   */
  public static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** These figures are 0 in many runs. */
  private static final Set<String> WITHOUT_RATIO =
      Set.of(RunResult.SNAPSHOT_RAN, RunResult.COMPILERS);

  /** Reads a file that was created by {@link #write}. */
  public static BenchResult read(Path file) {
    try {
      return JSON.readValue(file.toFile(), BenchResult.class);
    } catch (JacksonException e) {
      throw new CommandException(
          file + " is not a result file of 'hotpair bench': " + e.getMessage(), e);
    }
  }

  /** Writes this result as JSON, replacing the file's content. */
  public void write(Path file) {
    try {
      Files.writeString(
          file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  /** Returns a warning for each system and load whose JIT compilers were busy in most runs. */
  public List<String> compilerWarnings() {
    return spreads.stream()
        .filter(it -> it.figure().equals(RunResult.COMPILERS))
        .filter(it -> it.median() > RunResult.QUIET_COMPILERS)
        .map(it ->
            String.format(
                Locale.ROOT,
                "Not warm: the JIT compilers took %.0f%% of a core for %s, %s. The result includes their effect. Raise --warm-up or --seconds.",
                it.median(),
                it.system(),
                it.label()))
        .toList();
  }

  /** Returns a warning for each system and load whose answer caches were not full in most runs. */
  public List<String> cacheWarnings() {
    return spreads.stream()
        .filter(it -> it.figure().equals(RunResult.CACHES_FILLED) && it.median() < 100)
        .map(it ->
            String.format(
                Locale.ROOT,
                "Not full: the answer caches of %s were at %.0f%%. Raise --warm-up.",
                it.system(),
                Math.floor(it.median())))
        .toList();
  }

  /** Creates a result from runs, and compares the first system with each of the others. */
  public static BenchResult of(
      String command,
      Machine machine,
      Map<String, Map<String, String>> settings,
      List<RunResult> runs) {
    String first = settings.isEmpty() ? "" : settings.keySet().iterator().next();
    return new BenchResult(command, machine, settings, runs, spreads(runs), ratiosOf(first, runs));
  }

  private static List<Spread> spreads(List<RunResult> runs) {
    Map<List<String>, List<Double>> values = new LinkedHashMap<>();
    for (RunResult run : runs) {
      run.figures()
          .forEach((figure, value) ->
              values
                  .computeIfAbsent(
                      List.of(run.system(), run.label(), figure), key -> new ArrayList<>())
                  .add(value));
    }
    List<Spread> spreads = new ArrayList<>();
    values.forEach((key, all) -> spreads.add(Spread.of(key.get(0), key.get(1), key.get(2), all)));
    return spreads;
  }

  /** Compares one system with each of the others. */
  public static List<Ratio> ratiosOf(String first, List<RunResult> runs) {
    List<Spread> spreads = spreads(runs);
    List<Ratio> ratios = new ArrayList<>();
    for (Spread one : spreads) {
      if (!one.system().equals(first)) {
        continue;
      }
      for (Spread other : spreads) {
        boolean isPair =
            !other.system().equals(first)
                && other.label().equals(one.label())
                && other.figure().equals(one.figure());
        if (isPair && other.median() != 0 && !WITHOUT_RATIO.contains(one.figure())) {
          ratios.add(Ratio.of(one, other, byRun(one, runs), byRun(other, runs)));
        }
      }
    }
    return ratios;
  }

  private static Map<Integer, Double> byRun(Spread spread, List<RunResult> runs) {
    Map<Integer, Double> values = new TreeMap<>();
    for (RunResult run : runs) {
      boolean isOfSpread =
          run.system().equals(spread.system()) && run.label().equals(spread.label());
      if (isOfSpread && run.figures().containsKey(spread.figure())) {
        values.put(run.run(), run.figures().get(spread.figure()));
      }
    }
    return values;
  }
}
