package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.Side;

/**
 * A read-only view of an {@link OrderBookService}'s books, for replays and tests. Use it between
 * operations, on the thread that applies them. Allocation-free.
 */
public final class BookView {
  private final OrderBookService service;

  BookView(OrderBookService service) {
    this.service = service;
  }

  /** A callback for {@link BookView#forEachLevel}. */
  @FunctionalInterface
  public interface LevelVisitor {
    /**
     * Visits a price level.
     *
     * @param price the price, in units of 1/10,000 of the currency
     * @param quantity the total quantity of the orders at this price
     * @param orders the number of orders at this price
     */
    void onLevel(long price, long quantity, int orders);
  }

  /** A callback for {@link BookView#forEachOrder}. */
  @FunctionalInterface
  public interface OrderVisitor {
    /**
     * Visits a resting order.
     *
     * @param price the price, in units of 1/10,000 of the currency
     * @param remaining the unfilled quantity
     */
    void onOrder(long orderId, long price, long remaining);
  }

  /**
   * Visits the price levels on one side of a symbol, best price first. An unused symbol has no
   * levels.
   *
   * @param depth the maximum number of levels to visit
   */
  public void forEachLevel(int symbolId, Side side, int depth, LevelVisitor visitor) {
    Book book = service.book();
    SymbolBook symbol = symbol(symbolId);
    if (symbol == null) {
      return;
    }
    Levels levels = book.levels();
    PriceLadder ladder = symbol.side(side);
    long cursor = ladder.first();
    for (int i = 0; i < depth && cursor != PriceLadder.END; i++) {
      int level = ladder.levelAt(cursor);
      visitor.onLevel(levels.price(level), levels.total(level), levels.count(level));
      cursor = ladder.next(cursor);
    }
  }

  /**
   * Visits the resting orders on one side of a symbol, in price-time priority. An unused symbol has
   * no orders.
   */
  public void forEachOrder(int symbolId, Side side, OrderVisitor visitor) {
    Book book = service.book();
    SymbolBook symbol = symbol(symbolId);
    if (symbol == null) {
      return;
    }
    Orders orders = book.orders();
    PriceLadder ladder = symbol.side(side);
    for (long at = ladder.first(); at != PriceLadder.END; at = ladder.next(at)) {
      int order = book.levels().head(ladder.levelAt(at));
      while (order != Orders.NONE) {
        visitor.onOrder(orders.id(order), orders.price(order), orders.remaining(order));
        order = orders.next(order);
      }
    }
  }

  /** Returns an order's remaining quantity, or 0 if the order is not in the book. */
  public long remaining(long orderId) {
    int order = service.book().find(orderId);
    return order == Orders.NONE ? 0 : service.book().orders().remaining(order);
  }

  /**
   * Returns whether an order is next to trade on its side, as the oldest order at the best price.
   *
   * @throws IllegalArgumentException if the order is not in the book
   */
  public boolean isFirst(long orderId) {
    Book book = service.book();
    int order = resting(orderId);
    SymbolBook symbol = book.symbol(symbolId(orderId));
    return book.levels().head(symbol.side(side(orderId)).best()) == order;
  }

  /**
   * Returns a resting order's price, in units of 1/10,000 of the currency.
   *
   * @throws IllegalArgumentException if the order is not in the book
   */
  public long price(long orderId) {
    return service.book().orders().price(resting(orderId));
  }

  /**
   * Returns a resting order's side.
   *
   * @throws IllegalArgumentException if the order is not in the book
   */
  public Side side(long orderId) {
    return service.book().orders().side(resting(orderId));
  }

  /**
   * Returns a resting order's symbol id.
   *
   * @throws IllegalArgumentException if the order is not in the book
   */
  public int symbolId(long orderId) {
    return service.book().orders().symbolId(resting(orderId));
  }

  private int resting(long orderId) {
    int order = service.book().find(orderId);
    if (order == Orders.NONE) {
      throw new IllegalArgumentException("no order rests with the id " + orderId);
    }
    return order;
  }

  /** Returns whether a symbol is halted. An unused symbol is not halted. */
  public boolean isHalted(int symbolId) {
    SymbolBook symbol = symbol(symbolId);
    return symbol != null && symbol.halted();
  }

  /** Returns the number of resting orders across all symbols. */
  public int orderCount() {
    return service.book().orders().size();
  }

  /** Returns an exclusive upper bound on the symbol ids used so far. */
  public int symbolsEnd() {
    return service.book().symbolsEnd();
  }

  private SymbolBook symbol(int symbolId) {
    return symbolId < 0 ? null : service.book().symbolOrNull(symbolId);
  }
}
