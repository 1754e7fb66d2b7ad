package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;

/**
 * Validates each operation, applies it to the book and writes the answer. The methods for
 * operations return the answer's length. A rejected operation changes no state.
 */
final class MatchingEngine {
  private final Book book;
  private final Orders orders;
  private final ReportWriter report;
  private final BookOutputs outputs;
  private final Matcher matcher;
  private final int maxSymbols;
  private long sessionId;
  private boolean isAllHalted;

  MatchingEngine(Book book, ReportWriter report, BookOutputs outputs) {
    this.book = book;
    this.orders = book.orders();
    this.report = report;
    this.outputs = outputs;
    this.matcher = new Matcher(book, report, outputs);
    this.maxSymbols = book.settings().maxSymbols();
    outputs.book(book);
  }

  Book book() {
    return book;
  }

  /** Sets whether the next operation finds every symbol halted. This is not part of the state. */
  void haltAll(boolean value) {
    isAllHalted = value;
  }

  /** Sets the session that offered the next operation. */
  void by(long session) {
    sessionId = session;
    outputs.by(session);
  }

  int newOrder(
      int symbolId,
      long orderId,
      Side side,
      OrderType orderType,
      long givenPrice,
      long quantity,
      long owner) {
    long price = givenPrice;
    if (orderType == OrderType.MARKET) {
      price = side == Side.BUY ? Long.MAX_VALUE : 1;
    }
    RejectReason reason = checkNew(symbolId, orderId, price, quantity);
    if (reason == RejectReason.NONE && owner < 0 && owner != Orders.NO_OWNER) {
      reason = RejectReason.BAD_OWNER;
    }
    if (reason == RejectReason.NONE) {
      reason = checkType(book.symbol(symbolId), side, orderType, price, quantity);
    }
    if (reason != RejectReason.NONE) {
      outputs.refuse(orderId, 0, symbolId, side, price, owner);
      return report.rejected(symbolId, orderId, reason);
    }
    outputs.begin(orderId, symbolId, side, price, owner, false);
    int length =
        enter(
            ReportStatus.ACCEPTED,
            book.symbol(symbolId),
            orderId,
            side,
            price,
            quantity,
            orderType == OrderType.LIMIT || orderType == OrderType.POST_ONLY);
    if (owner != Orders.NO_OWNER) {
      book.own(orderId, owner, sessionId);
    }
    return length;
  }

  int cancelOrder(long orderId) {
    int order = book.find(orderId);
    if (order == Orders.NONE) {
      return report.rejected(ReportWriter.NO_SYMBOL, orderId, RejectReason.UNKNOWN_ORDER);
    }
    return reduce(order, orders.remaining(order));
  }

  int reduceOrder(long orderId, long quantity) {
    int order = book.find(orderId);
    if (order == Orders.NONE) {
      return report.rejected(ReportWriter.NO_SYMBOL, orderId, RejectReason.UNKNOWN_ORDER);
    }
    if (quantity < 1) {
      return report.rejected(orders.symbolId(order), orderId, RejectReason.BAD_QUANTITY);
    }
    return reduce(order, Math.min(quantity, orders.remaining(order)));
  }

  int replaceOrder(long orderId, long newOrderId, long price, long quantity) {
    int order = book.find(orderId);
    if (order == Orders.NONE) {
      outputs.refuse(
          newOrderId, orderId, ReportWriter.NO_SYMBOL, Side.NULL_VAL, price, Orders.NO_OWNER);
      return report.rejected(ReportWriter.NO_SYMBOL, orderId, RejectReason.UNKNOWN_ORDER);
    }
    int symbolId = orders.symbolId(order);
    RejectReason reason = checkReplace(symbolId, orderId, newOrderId, price, quantity);
    Side side = orders.side(order);
    long owner = orders.owner(order);
    if (reason != RejectReason.NONE) {
      outputs.refuse(newOrderId, orderId, symbolId, side, price, owner);
      return report.rejected(symbolId, orderId, reason);
    }
    long originalRemaining = orders.remaining(order);
    long originalPrice = orders.price(order);
    long enteredBy = owner == Orders.NO_OWNER ? sessionId : orders.sessionId(order);
    book.take(order, originalRemaining);
    outputs.begin(newOrderId, symbolId, side, price, owner, enteredBy != sessionId);
    outputs.replaces(orderId, originalPrice, quantity);
    SymbolBook symbol = book.symbol(symbolId);
    int length = enter(ReportStatus.REPLACED, symbol, newOrderId, side, price, quantity, true);
    if (owner != Orders.NO_OWNER) {
      book.own(newOrderId, owner, enteredBy);
    }
    report.original(orderId, originalRemaining);
    return length;
  }

  int halt(int symbolId, boolean halted) {
    RejectReason reason = checkSymbol(symbolId);
    if (reason != RejectReason.NONE) {
      return report.rejected(symbolId, 0, reason);
    }
    book.halted(book.symbol(symbolId), halted);
    return report.symbolState(symbolId, halted ? ReportStatus.HALTED : ReportStatus.RESUMED);
  }

  int queryTop(int symbolId) {
    RejectReason reason = checkSymbol(symbolId);
    if (reason != RejectReason.NONE) {
      return report.rejected(symbolId, 0, reason);
    }
    return report.topOfBook(book, symbolId);
  }

  private int enter(
      ReportStatus status,
      SymbolBook symbol,
      long orderId,
      Side side,
      long price,
      long quantity,
      boolean mayRest) {
    report.begin();
    PriceLadder makers = symbol.opposite(side);
    long left = matcher.match(makers, price, quantity);
    CancelReason reason = CancelReason.NONE;
    if (left > 0) {
      if (makers.isReachedBy(price)) {
        reason = CancelReason.FILL_LIMIT;
      } else if (!mayRest) {
        reason = CancelReason.NOT_FILLED;
      } else if (!book.rest(symbol, side, orderId, price, left)) {
        reason = CancelReason.LEVEL_FULL;
      }
    }
    long remaining = reason == CancelReason.NONE ? left : 0;
    outputs.end(status, remaining, left - remaining, reason);
    return report.entered(status, symbol.symbolId(), orderId, remaining, left - remaining, reason);
  }

  private int reduce(int order, long quantity) {
    long orderId = orders.id(order);
    int symbolId = orders.symbolId(order);
    long remaining = orders.remaining(order) - quantity;
    long owner = orders.owner(order);
    boolean isOtherSession = owner != Orders.NO_OWNER && orders.sessionId(order) != sessionId;
    outputs.begin(
        orderId, symbolId, orders.side(order), orders.price(order), owner, isOtherSession);
    book.take(order, quantity);
    ReportStatus status = remaining == 0 ? ReportStatus.CANCELLED : ReportStatus.REDUCED;
    outputs.end(status, remaining, quantity, CancelReason.REQUESTED);
    return report.reduced(symbolId, orderId, remaining, quantity, status);
  }

  private RejectReason checkSymbol(int symbolId) {
    if (symbolId < 0) {
      return RejectReason.BAD_SYMBOL;
    }
    return symbolId < maxSymbols ? RejectReason.NONE : RejectReason.TOO_MANY_SYMBOLS;
  }

  private RejectReason checkNew(int symbolId, long orderId, long price, long quantity) {
    RejectReason reason = checkSymbol(symbolId);
    if (reason != RejectReason.NONE) {
      return reason;
    }
    reason = checkTerms(symbolId, orderId, price, quantity);
    if (reason != RejectReason.NONE) {
      return reason;
    }
    return book.find(orderId) == Orders.NONE ? RejectReason.NONE : RejectReason.DUPLICATE_ORDER;
  }

  private RejectReason checkReplace(
      int symbolId, long orderId, long newOrderId, long price, long quantity) {
    RejectReason reason = checkTerms(symbolId, newOrderId, price, quantity);
    if (reason != RejectReason.NONE) {
      return reason;
    }
    return newOrderId == orderId || book.find(newOrderId) == Orders.NONE
        ? RejectReason.NONE
        : RejectReason.DUPLICATE_ORDER;
  }

  private RejectReason checkTerms(int symbolId, long orderId, long price, long quantity) {
    if (orderId < 1) {
      return RejectReason.BAD_ORDER_ID;
    }
    if (price < 1) {
      return RejectReason.BAD_PRICE;
    }
    if (quantity < 1) {
      return RejectReason.BAD_QUANTITY;
    }
    SymbolBook symbol = book.symbolOrNull(symbolId);
    boolean isHalted = isAllHalted || (symbol != null && symbol.halted());
    return isHalted ? RejectReason.SYMBOL_HALTED : RejectReason.NONE;
  }

  private RejectReason checkType(
      SymbolBook symbol, Side side, OrderType orderType, long price, long quantity) {
    boolean mayRest = orderType == OrderType.LIMIT || orderType == OrderType.POST_ONLY;
    if (mayRest && orders.size() >= book.settings().maxOrders()) {
      return RejectReason.TOO_MANY_ORDERS;
    }
    PriceLadder makers = symbol.opposite(side);
    if (orderType == OrderType.POST_ONLY && makers.isReachedBy(price)) {
      return RejectReason.WOULD_CROSS;
    }
    if (orderType == OrderType.FOK && !matcher.canFill(makers, side, price, quantity)) {
      return RejectReason.CANNOT_FILL;
    }
    return RejectReason.NONE;
  }
}
