package io.hotpair.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {
  @Test
  void shouldReadUntilTheConditionHolds() throws IOException, InterruptedException {
    AtomicInteger reads = new AtomicInteger();
    Await.BUSY.state(reads::incrementAndGet, count -> count == 2);
    assertEquals(2, reads.get());
  }

  @Test
  void shouldReportTheLastStateAfterTheTimeout() {
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () -> Await.BUSY.within(Duration.ZERO).state(() -> "catching up", "hot"::equals));
    assertTrue(failure.getMessage().contains("was: catching up"), failure::getMessage);
  }
}
