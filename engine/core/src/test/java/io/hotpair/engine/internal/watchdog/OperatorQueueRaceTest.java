package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Race;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class OperatorQueueRaceTest {
  @Test
  void shouldCompleteEveryRequestThatRacesWithClose() throws Exception {
    new Close().check(500);
  }

  public static final class Close extends Race {
    private final OperatorQueue queue = new OperatorQueue();
    private Future<?> first;
    private Future<?> second;

    public Close() {
      threads(
          () -> first = queue.move(0, 1),
          () -> {
            second = queue.move(1, 0);
            queue.close();
          });
    }

    @Override
    protected void verify() {
      assertTrue(first.isDone() && second.isDone());
    }
  }
}
