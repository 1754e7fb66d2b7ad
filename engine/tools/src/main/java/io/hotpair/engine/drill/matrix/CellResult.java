package io.hotpair.engine.drill.matrix;

import io.hotpair.engine.drill.Verdict;
import io.hotpair.engine.drill.proof.AnswerGap;
import io.hotpair.engine.drill.proof.ClientEvidence;
import io.hotpair.engine.harness.load.Latencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Accumulates the results of the drills for one combination of a fault and a service. Not
 * thread-safe.
 */
final class CellResult {
  private final MatrixCell cell;
  private final List<Verdict> verdicts = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  CellResult(MatrixCell cell) {
    this.cell = cell;
  }

  void add(Verdict verdict) {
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

  List<String> problems() {
    return problems;
  }

  static List<String> header() {
    return List.of(
        "| cell | runs | lost | repeated | mismatched | linearizable | gap median / max ms |"
            + " verdict |",
        "|---|---:|---:|---:|---:|---|---:|---|");
  }

  /** Formats the result as a row of a Markdown table. */
  String row() {
    List<Double> gapsMs = verdicts.stream().flatMap(CellResult::gapsMs).sorted().toList();
    boolean isInOrder = verdicts.stream().allMatch(it -> it.misplaced().isEmpty());
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d | %d | %d | %s | %s | %s |",
        cell.name(),
        gapsMs.size(),
        sum(ClientEvidence::lost),
        sum(ClientEvidence::repeated),
        sum(ClientEvidence::mismatched),
        isInOrder ? "yes" : "NO",
        gapsMs.isEmpty()
            ? ""
            : String.format(
                Locale.ROOT,
                "%.1f / %.1f",
                Latencies.median(gapsMs),
                gapsMs.get(gapsMs.size() - 1)),
        isOk() ? "ok" : "NOT ok");
  }

  private static Stream<Double> gapsMs(Verdict verdict) {
    return Stream.concat(
        verdict.faults().stream().map(AnswerGap::lengthMs),
        verdict.failovers().stream()
            .filter(each -> !each.failover().kill().isExternal() && each.gap().isKnown())
            .map(each -> each.gap().lengthMs()));
  }

  private long sum(ToLongFunction<ClientEvidence> count) {
    return verdicts.stream().map(Verdict::counts).mapToLong(count).sum();
  }
}
