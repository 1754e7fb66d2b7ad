package io.hotpair.engine.flow;

/**
 * The generator's model of one symbol's live orders, which lets it mostly cancel orders that still
 * exist. The model matches by price-time priority. It uses linear scans, because its capacity is
 * small.
 */
final class GeneratedBook {
  private final long[] ids;
  private final long[] prices;
  private final long[] quantities;
  private final boolean[] buys;
  private int size;

  GeneratedBook(int capacity) {
    ids = new long[capacity];
    prices = new long[capacity];
    quantities = new long[capacity];
    buys = new boolean[capacity];
  }

  int size() {
    return size;
  }

  boolean isFull() {
    return size == ids.length;
  }

  long id(int index) {
    return ids[index];
  }

  long quantity(int index) {
    return quantities[index];
  }

  boolean buys(int index) {
    return buys[index];
  }

  /** Adds an order to a book that is not full; ids must be ascending. */
  void add(long id, boolean buy, long price, long quantity) {
    ids[size] = id;
    buys[size] = buy;
    prices[size] = price;
    quantities[size] = quantity;
    size++;
  }

  void remove(int index) {
    size--;
    ids[index] = ids[size];
    buys[index] = buys[size];
    prices[index] = prices[size];
    quantities[index] = quantities[size];
  }

  /** Reduces an order's quantity, and removes the order if nothing remains. */
  void reduce(int index, long quantity) {
    quantities[index] -= quantity;
    if (quantities[index] <= 0) {
      remove(index);
    }
  }

  /** Returns whether an order with this limit price would match any resting order. */
  boolean crosses(boolean buy, long limit) {
    return best(buy, limit) >= 0;
  }

  /** Returns the resting quantity that an order with this limit price could match. */
  long available(boolean buy, long limit) {
    long sum = 0;
    for (int i = 0; i < size; i++) {
      if (matches(i, buy, limit)) {
        sum += quantities[i];
      }
    }
    return sum;
  }

  /** Matches an order, and returns its unfilled quantity. */
  long match(boolean buy, long limit, long quantity) {
    long left = quantity;
    int index = best(buy, limit);
    while (left > 0 && index >= 0) {
      final long fill = Math.min(left, quantities[index]);
      left -= fill;
      reduce(index, fill);
      index = left > 0 ? best(buy, limit) : -1;
    }
    return left;
  }

  private int best(boolean buy, long limit) {
    int best = -1;
    for (int i = 0; i < size; i++) {
      if (matches(i, buy, limit) && (best < 0 || isBefore(i, best, buy))) {
        best = i;
      }
    }
    return best;
  }

  private boolean matches(int index, boolean buy, long limit) {
    return buys[index] != buy && (buy ? prices[index] <= limit : prices[index] >= limit);
  }

  private boolean isBefore(int index, int other, boolean takerBuys) {
    if (prices[index] == prices[other]) {
      return ids[index] < ids[other];
    }
    return takerBuys ? prices[index] < prices[other] : prices[index] > prices[other];
  }
}
