package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class JitActivityTest {
  private static final long SECOND_NS = 1_000_000_000;

  @Test
  void shouldNeverBeQuietIfTheThreadsCannotBeRead() {
    JitActivity jit = new JitActivity(Stream.of(-1L));
    for (int s = 1; s < 10; s++) {
      assertFalse(jit.isQuiet(System.nanoTime() + s * SECOND_NS));
    }
  }
}
