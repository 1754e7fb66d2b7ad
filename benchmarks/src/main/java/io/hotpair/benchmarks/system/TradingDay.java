package io.hotpair.benchmarks.system;

import io.hotpair.engine.flow.FlowException;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.orderbook.BookView;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.Side;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The operations of the headline workload. They are encoded in advance, so that a load neither
 * parses nor allocates. The day ends by cancelling all resting orders and resuming all halted
 * symbols. Every repetition therefore starts with an empty book and produces the same fills.
 */
public final class TradingDay {
  /** The maximum number of operations that are read from a file. They take about 50 MB. */
  private static final int MAX_OPERATIONS = 1_000_000;

  private static final int GENERATED_OPERATIONS = 250_000;

  private final String origin;
  private final ExpandableArrayBuffer operations = new ExpandableArrayBuffer();
  private final IntArrayList lengths = new IntArrayList();
  private int end;

  private TradingDay(String origin, OperationSource orders) {
    this.origin = origin;
    OrderBookService book = new OrderBookService();
    ServiceCall call = new ServiceCall(book);
    call.activateLatestVersion();
    UnsafeBuffer operation = new UnsafeBuffer(new byte[orders.longest()]);
    try (OperationSource owned = FlowSources.owned(orders, 1)) {
      while (lengths.size() < MAX_OPERATIONS) {
        int length = owned.next(operation, 0);
        if (length == OperationSource.END) {
          break;
        }
        call.apply(operation, 0, length, 0);
        add(operation, length);
      }
    }
    if (lengths.isEmpty()) {
      throw new FlowException(origin + " has no orders. Name a file with orders in it");
    }
    addEndOfDay(book.view(), operation);
  }

  /**
   * Reads the first million operations of a LOBSTER or ITCH 5.0 file.
   *
   * @throws FlowException if the file cannot be used
   */
  public static TradingDay read(Path file) {
    return new TradingDay(String.valueOf(file.getFileName()), FlowSources.orders(file));
  }

  /** Generates a day. The same seed produces the same operations. */
  public static TradingDay generate(long seed) {
    return new TradingDay(
        "generated orders (seed " + seed + ")",
        FlowSources.quotedOrders(seed, GENERATED_OPERATIONS));
  }

  private void addEndOfDay(BookView book, UnsafeBuffer operation) {
    OrderCommands commands = new OrderCommands();
    LongArrayList resting = new LongArrayList();
    for (int symbolId = 0; symbolId < book.symbolsEnd(); symbolId++) {
      for (Side side : List.of(Side.BUY, Side.SELL)) {
        book.forEachOrder(symbolId, side, (orderId, price, remaining) -> resting.addLong(orderId));
      }
      if (book.isHalted(symbolId)) {
        add(operation, commands.resumeSymbol(operation, 0, symbolId));
      }
    }
    resting.forEachOrderedLong(id -> add(operation, commands.cancelOrder(operation, 0, id)));
  }

  private void add(UnsafeBuffer operation, int length) {
    operations.putBytes(end, operation, 0, length);
    lengths.addInt(length);
    end += length;
  }

  /** Returns the number of operations in the day. */
  public int size() {
    return lengths.size();
  }

  /** Returns a source that repeats the day endlessly. */
  public OperationSource repeated() {
    return new OperationSource() {
      private int index;
      private int position;

      @Override
      public int next(MutableDirectBuffer into, int offset) {
        if (index == lengths.size()) {
          index = 0;
          position = 0;
        }
        int length = lengths.getInt(index++);
        into.putBytes(offset, operations, position, length);
        position += length;
        return length;
      }
    };
  }

  /** Describes where the operations came from, for the report. */
  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s, %,d operations, repeated", origin, size());
  }
}
