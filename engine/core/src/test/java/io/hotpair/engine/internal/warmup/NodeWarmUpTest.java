package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.node.membership.Durability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.EpochNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeWarmUpTest {
  @TempDir private Path directory;

  @Test
  void shouldAnswerAllThroughTenPromotionsAndLeaveNothingBehind() {
    Path stage = directory.resolve("rehearsal");
    try (NodeWarmUp rehearsal = rehearsal(stage, new HostClocks(0))) {
      assertEquals(10 * 700, rehearsal.rehearse());
    }
    assertFalse(Files.exists(stage), "journals of the rehearsal");
  }

  @Test
  void shouldFillSegmentsOfItsJournals() {
    Path stage = directory.resolve("rehearsal");
    try (NodeWarmUp rehearsal = rehearsal(stage, new HostClocks(0))) {
      rehearsal.rehearse();
      String[] segments = stage.resolve("node-0").resolve("segments").toFile().list();
      // such as 00000002-e1-s501
      long[] firsts =
          Stream.of(segments)
              .filter(name -> name.matches("\\d+-e\\d+-s\\d+"))
              .mapToLong(name -> Long.parseLong(name.substring(name.lastIndexOf('s') + 1)))
              .sorted()
              .toArray();
      long full =
          IntStream.range(1, firsts.length).filter(i -> firsts[i] - firsts[i - 1] == 500).count();
      assertTrue(full > 3, () -> "segments begin with " + Arrays.toString(firsts));
    }
  }

  @Test
  void shouldEndInTheMiddleWhenItsThreadIsInterrupted() {
    Path stage = directory.resolve("rehearsal");
    AtomicInteger readings = new AtomicInteger();
    EpochNanoClock interrupting =
        () -> {
          if (readings.incrementAndGet() == 100) {
            Thread.currentThread().interrupt();
          }
          return readings.get();
        };
    try (NodeWarmUp rehearsal = rehearsal(stage, interrupting)) {
      assertThrows(IllegalStateException.class, rehearsal::rehearse);
    }
    assertTrue(Thread.interrupted(), "the interrupt is passed on");
    assertFalse(Files.exists(stage), "journals of the rehearsal");
  }

  private NodeWarmUp rehearsal(Path stage, EpochNanoClock epochClock) {
    return new NodeWarmUp(stage, Durability.FORCED, epochClock, new QuietEvents(), () -> {});
  }
}
