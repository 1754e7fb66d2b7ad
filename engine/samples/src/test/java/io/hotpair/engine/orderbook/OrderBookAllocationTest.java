package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("optimized")
class OrderBookAllocationTest {
  private static final int OPERATIONS = 200_000;

  private final Component book = new Component("book", OrderBookService::new);
  private final RandomFlow flow = new RandomFlow(1, 3, 5_000).withOwners();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);

  @Test
  void shouldAllocateNothingPerOperationInTheSteadyState() {
    apply(2 * OPERATIONS);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    threads.getCurrentThreadAllocatedBytes();

    long before = threads.getCurrentThreadAllocatedBytes();
    long digest = apply(OPERATIONS);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    System.out.println(allocated + " bytes for " + OPERATIONS + " operations, digest " + digest);
    assertTrue(book.made() > 5 * OPERATIONS, () -> "only " + book.made() + " outputs");
    assertTrue(allocated < OPERATIONS, () -> allocated + " bytes allocated");
  }

  private long apply(int operations) {
    long digests = 0;
    for (int i = 0; i < operations; i++) {
      book.apply(1, buffer, flow.next(buffer));
      digests += book.service().digest();
    }
    return digests;
  }
}
