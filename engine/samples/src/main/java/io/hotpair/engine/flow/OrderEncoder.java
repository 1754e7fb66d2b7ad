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
 * Encodes the events of a file as operations. Prices are in 10000ths of the currency, quantities in
 * the file's own unit. In each further round over a file all its order ids are moved by one more
 * than the greatest id before, so that no order has the id of another.
 *
 * <p>A file says which resting order was hit, and an order book finds that out by itself. So the
 * operations are played to a book here, too: where it would match another order than the market
 * did, the quantity is taken off without a trade. Else the order that was hit would stay behind,
 * and trade later.
 */
final class OrderEncoder {
  /** Greatest order id that a file may use: those above are for orders that a file gives no id. */
  static final long MAX_ORDER_ID = (1L << 62) - 1;

  private final Path file;
  private final OrderCommands commands = new OrderCommands();
  private final PlayedBook book = new PlayedBook();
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

  /** Sets where the next event is encoded. */
  void wrap(MutableDirectBuffer into, int offset) {
    this.into = into;
    this.offset = offset;
    length = 0;
  }

  /** Length of the operation that was encoded since {@link #wrap}, 0 if none was. */
  int length() {
    return length;
  }

  /** How many operations come out otherwise than in the market of the file. */
  long altered() {
    return altered;
  }

  /**
   * Encodes what ends a day, one operation in each call: what still rests is cancelled, and trading
   * goes on where it was halted.
   *
   * @return false once nothing is left to be done.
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

  /** The same file begins again. */
  void nextRound() {
    idShift = greatestId + 1;
  }

  /** An order as it was sent: it may trade at once. */
  void onLimitOrder(int symbolId, long orderId, Side side, long price, long quantity) {
    if (book.view().isHalted(symbolId)) {
      altered++; // markets take orders during a halt, and this book does not
    }
    play(
        commands.newOrder(
            into, offset, symbolId, id(orderId), side, OrderType.LIMIT, price, quantity));
  }

  /** An order as a market shows it: what has traded at once is not in it. */
  void onRestingOrder(int symbolId, long orderId, Side side, long price, long quantity) {
    onLimitOrder(symbolId, orderId, side, price, quantity);
    if (book.view().remaining(id(orderId)) != quantity) {
      altered++;
    }
  }

  /**
   * A resting order was hit, by one that files do not name.
   *
   * @param price of the trade.
   * @return false if the file has not added that order, or nothing is left of it.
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

  /** What an order that the file has added would trade at; 0 if nothing of it rests. */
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

  /** An order took the place of another one, and rests. */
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
      return 0; // Stands for "not known" and names no order in any round.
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
