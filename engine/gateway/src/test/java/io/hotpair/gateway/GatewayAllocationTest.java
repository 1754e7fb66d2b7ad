package io.hotpair.gateway;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("optimized")
class GatewayAllocationTest extends GatewayFixture {
  private static final int ROUND = 20_000;
  private static final int IN_FLIGHT = 10;

  private long last;

  /** The JIT compiler and growing pools allocate at first, so one clean round is the proof. */
  @Test
  void shouldAllocateNothingForEachMessage() throws IOException {
    start(Map.of());
    // The JDK allocates an address whenever a socket receives from another sender than before.
    pair.kill(1 - pair.primary());
    NassauClient trader = gateway.open("alice", 1);
    NassauClient subscriber = gateway.open("md", 1);
    Await.THREADS.state(() -> bytesPerOperation(trader, subscriber), bytes -> bytes < 0.1);
  }

  private double bytesPerOperation(NassauClient trader, NassauClient subscriber)
      throws IOException {
    long before = gateway.allocatedBytes();
    for (long end = last + ROUND; last < end; last += IN_FLIGHT) {
      count(trader, last + 1, last + IN_FLIGHT);
      expectTotals(subscriber, last + 1, last + IN_FLIGHT);
    }
    return (gateway.allocatedBytes() - before) / (double) ROUND;
  }
}
