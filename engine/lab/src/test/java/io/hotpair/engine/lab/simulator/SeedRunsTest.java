package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SeedRunsTest {
  @Test
  void shouldDeliverResultsInTheOrderOfSubmission() {
    List<String> results = new ArrayList<>();
    CompletableFuture<String> secondIsOver = new CompletableFuture<>();
    try (RunQueue queue = new RunQueue(2)) {
      queue.submit(secondIsOver::join, results::add);
      queue.submit(() -> "second", results::add);
      queue.submit(() -> secondIsOver.complete("first") ? "third" : "", results::add);
      queue.drain();
    }
    assertEquals(List.of("first", "second", "third"), results);
  }

  @Test
  void shouldCountAnEarlySeedOnceAndOnlyAfterItsRepeat() {
    SimulationOptions options =
        new SimulationOptions(RunKind.TRANSIENT, 2, 1, Set.of(Fault.CRASH), UserService.NONE);
    List<Long> seeds = new ArrayList<>();
    SeedRuns runs =
        new SeedRuns(new SeedRange(3, 2, 2, true), options, result -> seeds.add(result.seed()));
    try (RunQueue queue = new RunQueue(2)) {
      runs.startEarly(queue, 1);
      queue.drain();
      assertEquals(List.of(), seeds);
      String summary = runs.finish(queue).summary();
      assertTrue(summary.startsWith("2 runs, 0 failed"), summary);
    }
    assertEquals(List.of(3L, 4L), seeds);
  }
}
