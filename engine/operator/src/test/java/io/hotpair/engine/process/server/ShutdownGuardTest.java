package io.hotpair.engine.process.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.testing.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownGuardTest {
  private final AtomicInteger exits = new AtomicInteger();

  @ParameterizedTest
  @CsvSource({"true, true, 1", "true, false, 0", "false, true, 0"})
  void shouldExitIfTheShutdownThrows(boolean isArmed, boolean mayExit, int expected) {
    ShutdownGuard guard = new ShutdownGuard(Duration.ofHours(1), () -> mayExit);
    if (isArmed) {
      guard.arm();
    }
    assertThrows(
        InternalError.class,
        () ->
            guard.run(
                () -> {
                  throw new InternalError(new OutOfMemoryError());
                },
                exits::incrementAndGet));
    assertEquals(expected, exits.get());
  }

  @Test
  void shouldEndAHungShutdownOnlyOnceTheProcessMayExit() throws Exception {
    AtomicInteger checks = new AtomicInteger();
    ShutdownGuard guard =
        new ShutdownGuard(Duration.ofMillis(20), () -> checks.incrementAndGet() >= 3);
    guard.run(
        () -> {
          guard.arm();
          Await.await("the exit", () -> exits.get() > 0);
          return null;
        },
        () -> exits.compareAndSet(0, checks.get()));
    assertEquals(3, exits.get());
  }
}
