package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.system.Recipients;
import io.hotpair.benchmarks.system.ServiceCall;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each day has two orders that match, which gives two executions and one report of a fill. */
final class OutputCheckTest implements Recipients {
  private static final long INTERVAL_NS = 1_000_000;
  private static final long SECOND_NS = 1_000_000_000;

  private final CachedNanoClock clock = new CachedNanoClock();
  private final ServiceCall system = new ServiceCall(new OrderBookService(), this);
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[256]);
  private OperationSource source;
  private OutputCheck check;
  private long offered;
  private long lostAt;
  private long corruptAt;

  @BeforeEach
  void connect(@TempDir Path directory) throws IOException {
    List<String> lines = List.of("1,1,11,100,5000,1", "2,1,12,100,5000,-1");
    TradingDay day = TradingDay.read(Files.write(directory.resolve("day.csv"), lines));
    source = day.repeated();
    check = new OutputCheck(day, clock);
    system.activateLatestVersion();
  }

  @Test
  void shouldCountAndTimeOnlyTheMeasuredOperations() {
    run(100, 900_000);
    run(200, 250_000);

    Map<String, Double> figures = checkFrom(101);

    assertEquals(300, figures.get("outputs"));
    assertEquals(100, figures.get("fills"));
    assertEquals(250, figures.get("output p50 µs"), 0.5);
    assertEquals(250, figures.get("output p99 µs"), 0.5);
  }

  @Test
  void shouldContinueAfterAnEarlierCheck() {
    run(100, 900_000);
    checkFrom(1);
    run(40, 250_000);

    assertEquals(60, checkFrom(101).get("outputs"));
  }

  @Test
  void shouldWaitForOutputsThatArriveAfterTheLastAnswer() {
    run(99, 0);

    Runnable lateDelivery = () -> run(clock.nanoTime() > 10 * SECOND_NS ? 1 : 0, 0);
    Runnable poll =
        () -> {
          clock.advance(SECOND_NS);
          lateDelivery.run();
        };

    assertEquals(150, check.check(1, 100, number -> 0, poll).get("outputs"));
  }

  @Test
  void shouldFailIfAnOutputIsMissing() {
    lostAt = 100;
    run(100, 0);

    String message = assertThrows(CommandException.class, () -> checkFrom(1)).getMessage();
    assertTrue(message.contains("received 50 for the owner and 99 for the subscriber"), message);
  }

  @Test
  void shouldFailIfAnOutputDiffers() {
    corruptAt = 37;
    run(100, 0);

    String message = assertThrows(CommandException.class, () -> checkFrom(1)).getMessage();
    assertTrue(message.contains("with different content"), message);
  }

  private void run(int count, long latencyNs) {
    for (int i = 0; i < count; i++) {
      offered++;
      clock.update(offered * INTERVAL_NS + latencyNs);
      system.apply(operation, 0, source.next(operation, 0), 0);
    }
  }

  private Map<String, Double> checkFrom(long first) {
    return check.check(
        first, offered, number -> number * INTERVAL_NS, () -> clock.advance(SECOND_NS));
  }

  @Override
  public void toOwner(DirectBuffer buffer, int offset, int length) {
    check.recipients().toOwner(buffer, offset, length);
  }

  @Override
  public void toSubscriber(DirectBuffer buffer, int offset, int length) {
    byte[] copy = new byte[length];
    buffer.getBytes(offset, copy);
    if (offered == corruptAt) {
      copy[Long.BYTES]++; // The order id follows the header.
    }
    if (offered != lostAt) {
      check.recipients().toSubscriber(new UnsafeBuffer(copy), 0, length);
    }
  }
}
