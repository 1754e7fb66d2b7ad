package io.hotpair.engine.lab.drill.matrix;

import io.hotpair.engine.lab.drill.Verdict;
import io.hotpair.engine.lab.drill.proof.ClientEvidence;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.process.standalone.CallbackCoverage;
import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * Accumulates the results of the drills for one combination of a fault and a service. Not
 * thread-safe.
 */
final class CellResult {
  private final MatrixCell cell;
  private final List<Verdict> verdicts = new ArrayList<>();
  private final List<Double> gapsMs = new ArrayList<>();
  private final List<Long> removals = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  CellResult(MatrixCell cell) {
    this.cell = cell;
  }

  /**
   * Adds the result of a drill that injected the faults of {@code cells} cells in turn.
   *
   * @param position the position of this cell among those cells
   */
  void add(Verdict verdict, int position, int cells) {
    for (int i = position; i < verdict.faults().size(); i += cells) {
      gapsMs.add(verdict.faults().get(i).gap().lengthMs());
      removals.add(verdict.faults().get(i).removals());
    }
    verdict.failovers().stream()
        .filter(each -> !each.failover().kill().isExternal() && each.gap().isKnown())
        .forEach(each -> gapsMs.add(each.gap().lengthMs()));
    verdicts.add(verdict);
    problems.addAll(verdict.problems());
  }

  /** Records a run that could not be completed. */
  void fail(String problem) {
    problems.add(problem);
  }

  boolean isOk() {
    return problems.isEmpty();
  }

  boolean hasRunWithoutChange() {
    return verdicts.stream().anyMatch(it -> !it.hasStateChanged());
  }

  void addTo(CallbackCoverage coverage) {
    verdicts.forEach(verdict -> coverage.add(verdict.remarks().coverage()));
  }

  List<String> problems() {
    return problems;
  }

  static List<String> header() {
    return List.of(
        "| cell | runs | lost | repeated | mismatched | linearizable | gap median / max ms |"
            + " most removals | verdict |",
        "|---|---:|---:|---:|---:|---|---:|---:|---|");
  }

  /** Formats the result as a row of a Markdown table. */
  String row() {
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d | %d | %d | %s | %s | %s | %s |",
        cell.name(),
        gapsMs.size(),
        sum(ClientEvidence::lost),
        sum(ClientEvidence::repeated),
        sum(ClientEvidence::mismatched),
        isLinearizable() ? "yes" : "NO",
        gapsMs.isEmpty()
            ? ""
            : String.format(
                Locale.ROOT, "%.1f / %.1f", Latencies.median(gapsMs), Collections.max(gapsMs)),
        removals.isEmpty() ? "" : Collections.max(removals),
        isOk() ? "ok" : "NOT ok");
  }

  Json json() {
    return new Json()
        .put("cell", cell.name())
        .put("gapsMillis", gapsMs)
        .put("removals", removals)
        .put("lost", sum(ClientEvidence::lost))
        .put("repeated", sum(ClientEvidence::repeated))
        .put("mismatched", sum(ClientEvidence::mismatched))
        .put("linearizable", isLinearizable())
        .put("ok", isOk())
        .put("problems", problems);
  }

  private boolean isLinearizable() {
    return verdicts.stream().allMatch(it -> it.misplaced().isEmpty());
  }

  private long sum(ToLongFunction<ClientEvidence> count) {
    return verdicts.stream().map(Verdict::counts).mapToLong(count).sum();
  }
}
