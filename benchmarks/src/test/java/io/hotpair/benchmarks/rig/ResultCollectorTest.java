package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BarePart;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.process.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultCollectorTest {
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private final ResultCollector findings =
      new ResultCollector(new PrintStream(said, true, StandardCharsets.UTF_8));

  @Test
  void shouldAlternateSoThatNoSystemAlwaysComesFirst() {
    List<String> order = new ArrayList<>();
    List<BenchSystem> systems = List.of(new BarePart("a", null), new BarePart("b", null));
    findings.gather((system, run, found) -> order.add(system.name() + run), systems, 3);
    assertEquals(List.of("a1", "b1", "b2", "a2", "a3", "b3"), order);
  }

  @Test
  void shouldNameTheSystemWhoseRunFails() {
    List<BenchSystem> systems = List.of(new BarePart("a", null), new BarePart("b", null));
    Rig rig =
        (system, run, found) -> {
          if (system.name().equals("b")) {
            throw new CommandException("a node left");
          }
        };

    CommandException e =
        assertThrows(CommandException.class, () -> findings.gather(rig, systems, 1));

    assertEquals("while measuring b, a node left", e.getMessage());
  }

  @Test
  void shouldRepeatADisturbedRunAtMostTwice() {
    Iterator<Double> stalls = List.of(40.0, 0.0, 50.0, 60.0, 70.0).iterator();
    Rig rig =
        (system, run, found) ->
            found.add(
                new RunResult(
                    "a",
                    "1/s",
                    run,
                    Map.of(RunResult.STALLED, stalls.next()),
                    List.of(),
                    List.of()));

    findings.gather(rig, List.of(new BarePart("a", null)), 2);

    assertEquals(
        List.of(0.0, 70.0),
        findings.results().stream().map(it -> it.figures().get(RunResult.STALLED)).toList());
  }

  @Test
  void shouldNotRepeatAStalledRunThatHasFailed() {
    Iterator<Double> stalls = List.of(40.0, 0.0).iterator();
    Rig rig =
        (system, run, found) ->
            found.attempt(
                "a",
                () -> {
                  double stall = stalls.next();
                  found.add(
                      new RunResult(
                          "a", "1/s", run, Map.of(RunResult.STALLED, stall), List.of(), List.of()));
                  if (stall > 0) {
                    throw new CommandException("a node left");
                  }
                });

    findings.gather(rig, List.of(new BarePart("a", null)), 2);

    assertEquals(List.of("a ended early: a node left"), findings.troubles());
    assertEquals(40.0, findings.results().get(0).figures().get(RunResult.STALLED));
  }

  @Test
  void shouldKeepARunWhoseAnswersAllCameAfterItsEnd() {
    for (double unanswered : new double[] {0, 1}) {
      Map<String, Double> figures =
          Map.of("p50 µs", 3e5, "answers/s", 0.0, "unanswered", unanswered);
      findings.add(new RunResult("missing " + unanswered, "1/s", 1, figures, List.of(), List.of()));
    }
    assertEquals(List.of("missing 0.0"), systems(findings.results()));
    assertEquals(1, findings.troubles().size());
  }

  @Test
  void shouldGiveAllResultsInOrder() {
    findings.attempt("hotpair run 1", () -> findings.add(result("hotpair")));
    findings.attempt("peer run 1", () -> findings.add(result("peer")));
    findings.requireComplete();
    assertEquals(List.of("hotpair", "peer"), systems(findings.results()));
  }

  @Test
  void shouldKeepPartialResultsAndContinueAfterAnAbortedRun() {
    findings.attempt(
        "peer run 1",
        () -> {
          findings.add(result("peer"));
          throw new CommandException("not within 90 s: the return of node 0");
        });
    findings.attempt("hotpair run 1", () -> findings.add(result("hotpair")));
    CommandException e = assertThrows(CommandException.class, findings::requireComplete);
    assertEquals(List.of("peer", "hotpair"), systems(findings.results()));
    String trouble = "peer run 1 ended early: not within 90 s: the return of node 0";
    assertEquals(trouble, e.getMessage());
    assertTrue(said.toString(StandardCharsets.UTF_8).contains(trouble));
  }

  @Test
  void shouldFailAndKeepNoFiguresOfARunWithoutAnswers() {
    findings.add(result("hotpair"));
    findings.add(
        new RunResult(
            "peer", "1/s", 1, Map.of("answers/s", 0.0, "p50 µs", 9e6), List.of(), List.of()));
    CommandException e = assertThrows(CommandException.class, findings::requireComplete);
    assertTrue(e.getMessage().startsWith("peer 1/s run 1 got no answers"), e.getMessage());
    assertEquals(List.of("hotpair"), systems(findings.results()));
  }

  @Test
  void shouldNotSwallowAnUnexpectedException() {
    assertThrows(
        IllegalStateException.class,
        () ->
            findings.attempt(
                "hotpair run 1",
                () -> {
                  throw new IllegalStateException("a fault");
                }));
  }

  private static RunResult result(String system) {
    return new RunResult(system, "1/s", 1, Map.of("gap µs", 1.0), List.of(), List.of());
  }

  private static List<String> systems(List<RunResult> results) {
    return results.stream().map(RunResult::system).toList();
  }
}
