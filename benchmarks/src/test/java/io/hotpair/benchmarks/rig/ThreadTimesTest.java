package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.benchmarks.rig.ThreadTimes.Task;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadTimesTest {
  private static final Task APPLY = new Task(Path.of("1"), "apply");
  private static final Task OTHER_APPLY = new Task(Path.of("2"), "apply");
  private static final Task STARTED = new Task(Path.of("3"), "started");
  private static final Task QUIET = new Task(Path.of("4"), "quiet");

  @Test
  void shouldReportTheBusiestThreadAndTheRateThatItImplies() {
    ThreadTimes before = new ThreadTimes(Map.of(APPLY, 9_000L, OTHER_APPLY, 0L, QUIET, 90_000L));
    ThreadTimes after =
        new ThreadTimes(
            Map.of(APPLY, 24_000L, OTHER_APPLY, 20_000L, STARTED, 5_000L, QUIET, 91_000L));
    assertEquals(
        Map.of(
            "busiest thread µs/op", 2.0,
            "implied answers/s (estimate)", 500_000.0,
            "thread apply µs/op", 2.0,
            "thread started µs/op", 0.5),
        after.since(before, 10));
  }
}
