package io.hotpair.benchmarks.micro;

import io.hotpair.benchmarks.system.ServiceCall;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures order book operations on a book with ten orders at each price level. */
@State(Scope.Thread)
public class OrderBookBenchmark extends NanosBenchmark {
  private static final int ORDERS_PER_LEVEL = 10;
  private static final long MIDDLE = 1_000_000;
  private static final long QUANTITY = 100;

  /** The number of price levels on each side. */
  @Param({"10", "1000"})
  public int depth;

  private final OrderCommands commands = new OrderCommands();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
  private OrderBookService service;
  private ServiceCall call;
  private long orderId;

  /** Fills the book. */
  @Setup
  public void setUp() {
    service = new OrderBookService();
    call = new ServiceCall(service);
    for (int level = 1; level <= depth; level++) {
      for (int i = 0; i < ORDERS_PER_LEVEL; i++) {
        order(Side.BUY, OrderType.LIMIT, MIDDLE - level, QUANTITY);
        order(Side.SELL, OrderType.LIMIT, MIDDLE + level, QUANTITY);
      }
    }
  }

  private int order(Side side, OrderType type, long price, long quantity) {
    return apply(commands.newOrder(operation, 0, 1, ++orderId, side, type, price, quantity));
  }

  private int apply(int length) {
    return call.apply(operation, 0, length, 0);
  }

  /** Enters a resting limit order and cancels it. */
  @Benchmark
  public int restAndCancel() {
    order(Side.BUY, OrderType.LIMIT, MIDDLE - 1 - orderId % depth, QUANTITY);
    return apply(commands.cancelOrder(operation, 0, orderId));
  }

  /** Enters a limit order, then reduces, replaces and cancels it. */
  @Benchmark
  public int restReduceReplaceCancel() {
    order(Side.BUY, OrderType.LIMIT, MIDDLE - 1 - orderId % depth, QUANTITY);
    apply(commands.reduceOrder(operation, 0, orderId, 1));
    long former = orderId;
    apply(
        commands.replaceOrder(
            operation, 0, former, ++orderId, MIDDLE - 1 - orderId % depth, QUANTITY));
    return apply(commands.cancelOrder(operation, 0, orderId));
  }

  /** Enters a resting order at the best price, and then an order that matches it. */
  @Benchmark
  public int restAndMatch() {
    order(Side.SELL, OrderType.LIMIT, MIDDLE, QUANTITY);
    return order(Side.BUY, OrderType.IOC, MIDDLE, QUANTITY);
  }

  @Benchmark
  public int queryTop() {
    return apply(commands.queryTop(operation, 0, 1));
  }

  @Benchmark
  public long digest() {
    return service.digest();
  }
}
