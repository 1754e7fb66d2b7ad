package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.Side;

/** Matches an incoming order against resting orders in price-time priority. */
final class Matcher {
  private final Book book;
  private final Orders orders;
  private final Levels levels;
  private final ReportWriter report;
  private final BookOutputs outputs;
  private final int maxFills;

  Matcher(Book book, ReportWriter report, BookOutputs outputs) {
    this.book = book;
    this.orders = book.orders();
    this.levels = book.levels();
    this.report = report;
    this.outputs = outputs;
    this.maxFills = book.settings().maxFills();
  }

  /**
   * Matches an order until it is filled, no resting order satisfies its limit price, or the maximum
   * number of fills per operation is reached.
   *
   * @param makers the opposite side of the book
   * @return the unfilled quantity
   */
  long match(PriceLadder makers, long price, long quantity) {
    long left = quantity;
    int fills = 0;
    while (left > 0 && fills < maxFills && makers.isReachedBy(price)) {
      int maker = levels.head(makers.best());
      long makerQuantity = orders.remaining(maker);
      long traded = Math.min(left, makerQuantity);
      report.fill(orders.id(maker), orders.price(maker), traded, makerQuantity - traded);
      left -= traded;
      outputs.fill(maker, traded, makerQuantity - traded, left);
      book.fill(maker, traded);
      fills++;
    }
    return left;
  }

  /**
   * Returns whether {@link #match} would fill an order completely. This method changes no state.
   *
   * @param makers the opposite side of the book
   */
  boolean canFill(PriceLadder makers, Side side, long price, long quantity) {
    long left = quantity;
    int fills = 0;
    long cursor = makers.first();
    while (cursor != PriceLadder.END && fills < maxFills) {
      int level = makers.levelAt(cursor);
      long levelPrice = levels.price(level);
      if (side == Side.BUY ? levelPrice > price : levelPrice < price) {
        return false;
      }
      if (levels.total(level) >= left) {
        return canFillWithin(level, left, maxFills - fills);
      }
      left -= levels.total(level);
      fills += levels.count(level);
      cursor = makers.next(cursor);
    }
    return false;
  }

  private boolean canFillWithin(int level, long quantity, int fillsLeft) {
    long left = quantity;
    int order = levels.head(level);
    for (int fills = 0; fills < fillsLeft; fills++) {
      left -= orders.remaining(order);
      if (left <= 0) {
        return true;
      }
      order = orders.next(order);
    }
    return false;
  }
}
