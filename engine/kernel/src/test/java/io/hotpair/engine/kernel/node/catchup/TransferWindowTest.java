package io.hotpair.engine.kernel.node.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a transfer over a modelled path that carries 100 units in each millisecond. */
class TransferWindowTest {
  private static final long MS = 1_000_000;
  private static final int RATE = 100;
  private static final int MOST = 8_000;
  private static final int RUN_MS = 10_000;

  private record Request(int dueMs, long from, long to) {}

  private final TransferWindow window = new TransferWindow(256, MOST);
  private final Queue<Request> requests = new ArrayDeque<>();
  private Runnable onData = window::onData;
  private long received;
  private long next;
  private long end;
  private long wasted;

  @ParameterizedTest
  @ValueSource(ints = {10, 30, 60})
  void shouldFillALongPathWithFewDuplicates(int roundTripMs) {
    run(roundTripMs, 0);
    assertTrue(received > 0.9 * RATE * RUN_MS, received + " received");
    assertTrue(wasted < received / 100, wasted + " wasted");
  }

  @ParameterizedTest
  @ValueSource(ints = {150, 250})
  void shouldTimeARoundTripOfManyFirstTimeouts(int roundTripMs) {
    onData = () -> {}; // as for outputs, whose duplicates the window does not see
    run(roundTripMs, 0);
    assertTrue(received > 0.5 * MOST * RUN_MS / roundTripMs, received + " received");
    assertTrue(wasted < received / 10, wasted + " wasted of " + received);
  }

  @Test
  void shouldResumeAfterAnOutage() {
    run(30, 1_000);
    assertTrue(received > 0.75 * RATE * RUN_MS, received + " received");
  }

  @Test
  void shouldNotOverlapRequestsOnAShortPath() {
    for (long position = 0; position < 10_000; position += 128) {
      assertEquals(position % 256 == 0, window.isDue(position, position * 1_000));
    }
  }

  @Test
  void shouldEndTheBackoffOnceNothingArrivesAnyMore() {
    window.isDue(0, 0);
    window.isDue(1, MS);
    List<Integer> requestsMs =
        IntStream.rangeClosed(2, 1_070).filter(ms -> window.isDue(1, ms * MS)).boxed().toList();
    assertEquals(List.of(21, 61, 101), requestsMs.subList(0, 3));
    assertEquals(List.of(981, 1_021, 1_041, 1_061), requestsMs.subList(24, requestsMs.size()));
  }

  private void run(int roundTripMs, int outageMs) {
    for (int ms = 0; ms < RUN_MS; ms++) {
      if (window.isDue(received, ms * MS)) {
        assertTrue(window.to() - received <= MOST);
        requests.add(new Request(ms + roundTripMs, window.from(), window.to()));
      }
      if (!requests.isEmpty() && requests.peek().dueMs() == ms) {
        Request request = requests.remove();
        next = request.from() >= end ? next : request.from();
        end = request.to();
      }
      send(ms >= RUN_MS / 2 && ms < RUN_MS / 2 + outageMs);
    }
  }

  private void send(boolean isLost) {
    for (int i = 0; i < RATE && next < end; i++, next++) {
      if (!isLost) {
        onData.run();
        if (next == received) {
          received++;
        } else {
          wasted++;
        }
      }
    }
  }
}
