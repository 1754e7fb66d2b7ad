package io.hotpair.engine.clearing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.orderbook.OrderBookSettings;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.RandomFlow;
import java.lang.management.ManagementFactory;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("optimized")
class TradingSystemAllocationTest {
  private static final int OPERATIONS = 200_000;

  private final TradingSystem system = new TradingSystem(OrderBookSettings.DEFAULT);
  private final RandomFlow flow = new RandomFlow(1, 3, 5_000).withOwners();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);

  @Test
  void shouldAllocateNothingPerOperationInTheSteadyState() {
    apply(2 * OPERATIONS);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    threads.getCurrentThreadAllocatedBytes();

    long told = system.matching.toOwners();
    long before = threads.getCurrentThreadAllocatedBytes();
    long digest = apply(OPERATIONS);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    System.out.println(allocated + " bytes for " + OPERATIONS + " operations, digest " + digest);
    assertTrue(system.matching.toOwners() - told > OPERATIONS / 10, "hardly any trades");
    assertTrue(allocated < OPERATIONS, () -> allocated + " bytes allocated");
  }

  private long apply(int operations) {
    long digests = 0;
    for (int i = 0; i < operations; i++) {
      system.risk.apply(1, buffer, flow.next(buffer));
      system.settle();
      digests += system.risk.service().digest() + system.clearing.service().digest();
    }
    return digests;
  }
}
