package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.BookView;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import java.nio.file.Path;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * Encodes a file's events as operations. Prices are in units of 1/10,000 of the currency, and
 * quantities are in the file's own unit. Each further pass over the file shifts all order ids above
 * the highest id used so far, so ids are never reused.
 *
 * <p>A file states which resting order was executed, whereas an order book chooses that order
 * itself. The encoder therefore also applies the operations to a local book. If that book would
 * match a different order than the market did, the encoder reduces the executed order without a
 * trade. Otherwise the executed order would stay in the book and trade later.
 */
final class OrderEncoder {
  /**
   * The highest order id that a file may use. Higher ids are reserved for the generated taker
   * orders.
   */
  static final long MAX_ORDER_ID = (1L << 62) - 1;

  private final Path file;
  private final OrderCommands commands = new OrderCommands();
  private final LocalBook book = new LocalBook();
  private final LongArrayList restingOrders = new LongArrayList();
  private final IntArrayList haltedSymbols = new IntArrayList();
  private MutableDirectBuffer into;
  private int offset;
  private int length;
  private long idShift;
  private long greatestId;
  private long takers;
  private long altered;
  private boolean isEnding;

  OrderEncoder(Path file) {
    this.file = file;
  }

  /** Sets the destination for the next operation. */
  void wrap(MutableDirectBuffer into, int offset) {
    this.into = into;
    this.offset = offset;
    length = 0;
  }

  /** Returns the length of the operation encoded since {@link #wrap}, or 0 if there is none. */
  int length() {
    return length;
  }

  /** Returns the number of operations whose outcome differs from the recorded market. */
  long altered() {
    return altered;
  }

  /**
   * Encodes the next end-of-day operation. These operations cancel all resting orders and resume
   * all halted symbols.
   *
   * @return false if no such operation remains
   */
  boolean endDay() {
    if (!isEnding) {
      book.collect(restingOrders, haltedSymbols);
      isEnding = true;
    }
    if (!restingOrders.isEmpty()) {
      play(commands.cancelOrder(into, offset, restingOrders.popLong()));
    } else if (!haltedSymbols.isEmpty()) {
      onResume(haltedSymbols.popInt());
    } else {
      isEnding = false;
    }
    return isEnding;
  }

  /** Prepares for another pass over the same file. */
  void nextRound() {
    idShift = greatestId + 1;
  }

  /** Encodes a limit order as it was submitted, so the order may trade immediately. */
  void onLimitOrder(int symbolId, long orderId, Side side, long price, long quantity) {
    if (book.view().isHalted(symbolId)) {
      altered++; // Real markets accept orders during a halt, but this book does not.
    }
    play(
        commands.newOrder(
            into, offset, symbolId, id(orderId), side, OrderType.LIMIT, price, quantity));
  }

  /**
   * Encodes a limit order as the market published it, without the quantity that traded on entry.
   */
  void onRestingOrder(int symbolId, long orderId, Side side, long price, long quantity) {
    onLimitOrder(symbolId, orderId, side, price, quantity);
    if (book.view().remaining(id(orderId)) != quantity) {
      altered++;
    }
  }

  /**
   * Encodes the execution of a resting order. The files do not identify the taker.
   *
   * @param price the trade price
   * @return false if the file never added the order, or the order is no longer in the book
   */
  boolean onExecution(long orderId, long price, long quantity) {
    final BookView view = book.view();
    final long id = id(orderId);
    final long remaining = view.remaining(id);
    if (remaining == 0) {
      return false;
    }
    final int symbolId = view.symbolId(id);
    if (quantity <= remaining
        && price == view.price(id)
        && view.isFirst(id)
        && !view.isHalted(symbolId)) {
      takers++;
      final Side side = view.side(id) == Side.BUY ? Side.SELL : Side.BUY;
      final long takerId = MAX_ORDER_ID + takers;
      play(
          commands.newOrder(into, offset, symbolId, takerId, side, OrderType.IOC, price, quantity));
    } else {
      altered++;
      play(commands.reduceOrder(into, offset, id, quantity));
    }
    return true;
  }

  /** Returns the price of an order from the file, or 0 if the order is not in the book. */
  long price(long orderId) {
    final long id = id(orderId);
    return book.view().remaining(id) == 0 ? 0 : book.view().price(id);
  }

  void onReduce(long orderId, long quantity) {
    play(commands.reduceOrder(into, offset, id(orderId), quantity));
  }

  void onCancel(long orderId) {
    play(commands.cancelOrder(into, offset, id(orderId)));
  }

  /** Encodes the replacement of an order by a new resting order. */
  void onReplace(long orderId, long newOrderId, long price, long quantity) {
    final boolean isKnown = book.view().remaining(id(orderId)) > 0;
    play(commands.replaceOrder(into, offset, id(orderId), id(newOrderId), price, quantity));
    if (isKnown && book.view().remaining(id(newOrderId)) != quantity) {
      altered++;
    }
  }

  void onHalt(int symbolId) {
    play(commands.haltSymbol(into, offset, symbolId));
  }

  void onResume(int symbolId) {
    play(commands.resumeSymbol(into, offset, symbolId));
  }

  private void play(int encoded) {
    length = encoded;
    book.play(into, offset, length);
  }

  private long id(long orderId) {
    if (orderId == 0) {
      return 0; // Id 0 means "unknown" and must not refer to an order in any pass.
    }
    if (orderId > MAX_ORDER_ID - idShift) {
      throw new FlowException(
          file
              + ": order id "
              + orderId
              + " is too large to repeat the file again; ask for fewer operations");
    }
    final long id = orderId + idShift;
    greatestId = Math.max(greatestId, id);
    return id;
  }
}
