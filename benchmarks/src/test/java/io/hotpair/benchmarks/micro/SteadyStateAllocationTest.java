package io.hotpair.benchmarks.micro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotpair.benchmarks.system.Recipients;
import io.hotpair.benchmarks.system.ServiceCall;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures a node's allocations with the JVM's per-thread counter. */
@Tag("slow")
@Tag("optimized")
final class SteadyStateAllocationTest {
  private static final int WINDOW = 200_000;
  private static final int BATCH = 100;
  private static final int SLOT = 128;
  private static final int MOST_WINDOWS = 12;
  private static final double MOST_BYTES_PER_OPERATION = 0.01;

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[1024]);

  @Test
  void shouldAllocateNothingPerPutOnPrimaryAndStandby() {
    requireNone(100, KeyValueService::new);
  }

  @Test
  void shouldAllocateNothingPerOrderOnPrimaryAndStandby() {
    requireNone(Workload.ORDERS, OrderBookService::new);
  }

  @Test
  void shouldAllocateNothingPerInProcessOperation() {
    int length = Workload.of(100, 1).next(operation, 0);
    long own = Thread.currentThread().getId();
    try (PipelinePair pair = new PipelinePair(List.of(new NoJournal()), KeyValueService::new)) {
      AnswerCount answers = new AnswerCount();
      InProcessIngress ingress = pair.node(0).inProcess().open(-1, answers, () -> {});
      double least = Double.MAX_VALUE;
      for (int window = 1; window <= MOST_WINDOWS && least >= MOST_BYTES_PER_OPERATION; window++) {
        long before = threads.getThreadAllocatedBytes(own);
        for (int i = 0; i < WINDOW; i++) {
          assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(length));
          ingress.buffer().putBytes(ingress.offset(), operation, 0, length);
          ingress.commit();
          pair.duty();
        }
        least = Math.min(least, (threads.getThreadAllocatedBytes(own) - before) / (double) WINDOW);
      }
      assertTrue(answers.count >= WINDOW - BATCH, "answers: " + answers.count);
      assertTrue(least < MOST_BYTES_PER_OPERATION, "bytes per operation: " + least);
    }
  }

  @Test
  void shouldAllocateNothingPerOrderWhileSendingAllOutputsOfTheHeadlineWorkload() {
    TradingDay day = TradingDay.generate(1);
    long own = Thread.currentThread().getId();
    try (HeadlinePipeline pipeline = new HeadlinePipeline(day)) {
      double least = Double.MAX_VALUE;
      int windows = 0;
      for (; windows < MOST_WINDOWS && least >= MOST_BYTES_PER_OPERATION; windows++) {
        long bytes = 0;
        for (int done = 0; done < WINDOW; done += BATCH) {
          // Keep-alives allocate per second. Counting them would make a slow machine fail.
          pipeline.keepAlive();
          long before = threads.getThreadAllocatedBytes(own);
          for (int i = 0; i < BATCH; i++) {
            pipeline.trade();
          }
          bytes += threads.getThreadAllocatedBytes(own) - before;
        }
        least = Math.min(least, bytes / (double) WINDOW);
      }
      assertTrue(least < MOST_BYTES_PER_OPERATION, "bytes per operation: " + least);
      ExpectedOutputs expected = new ExpectedOutputs(day, windows * WINDOW);
      assertTrue(expected.owner > 0, "the workload has fills");
      assertEquals(expected.owner, pipeline.ownerOutputs());
      assertEquals(expected.subscriber, pipeline.subscriberOutputs());
    }
  }

  /**
   * Repeats measurement windows until one is allocation-free. Code may allocate until it is
   * compiled, which can take long on a busy machine. A real per-operation allocation would show in
   * every window.
   */
  private void requireNone(int size, Supplier<ReplicatedService> services) {
    OperationSource workload = Workload.of(size, 1);
    UnsafeBuffer operations = new UnsafeBuffer(new byte[WINDOW * SLOT]);
    int[] lengths = new int[WINDOW];
    try (TemporaryJournal first = new TemporaryJournal(0);
        TemporaryJournal second = new TemporaryJournal(1);
        PipelinePair pair =
            new PipelinePair(List.of(first.journal(), second.journal()), services)) {
      double least = Double.MAX_VALUE;
      for (int window = 1; window <= MOST_WINDOWS && least >= MOST_BYTES_PER_OPERATION; window++) {
        // The order generator may allocate, so generate the operations in advance.
        for (int i = 0; i < WINDOW; i++) {
          lengths[i] = workload.next(operation, 0);
          operations.putBytes(i * SLOT, operation, 0, lengths[i]);
        }
        least = Math.min(least, bytesPerOperation(pair, operations, lengths));
        assertEquals(2L * window * WINDOW, pair.answers(), "answers of both nodes");
      }
      assertTrue(least < MOST_BYTES_PER_OPERATION, "bytes per operation: " + least);
    }
  }

  private double bytesPerOperation(PipelinePair pair, UnsafeBuffer operations, int[] lengths) {
    long own = Thread.currentThread().getId();
    long expected = pair.answers() + 2L * WINDOW;
    long before = threads.getThreadAllocatedBytes(own);
    for (int i = 0; i < WINDOW; i++) {
      while (!pair.offer(operations, i * SLOT, lengths[i])) {
        pair.duty();
      }
      pair.duty();
    }
    pair.awaitAnswers(expected);
    return (threads.getThreadAllocatedBytes(own) - before) / (double) WINDOW;
  }

  private static final class AnswerCount implements InProcessAnswers {
    private long count;

    @Override
    public void onAnswer(long number, long sequence, DirectBuffer buffer, int offset, int length) {
      count++;
    }

    @Override
    public void onDropped(long number) {
      throw new IllegalStateException("dropped " + number);
    }
  }

  /** Counts the outputs of an order book that runs without a node. */
  private static final class ExpectedOutputs implements Recipients {
    private long owner;
    private long subscriber;

    ExpectedOutputs(TradingDay day, int count) {
      ServiceCall book = new ServiceCall(new OrderBookService(), this);
      book.activateLatestVersion();
      OperationSource orders = day.repeated();
      UnsafeBuffer order = new UnsafeBuffer(new byte[orders.longest()]);
      for (int i = 0; i < count; i++) {
        book.apply(order, 0, orders.next(order, 0), 0);
      }
    }

    @Override
    public void toOwner(DirectBuffer buffer, int offset, int length) {
      owner++;
    }

    @Override
    public void toSubscriber(DirectBuffer buffer, int offset, int length) {
      subscriber++;
    }
  }
}
