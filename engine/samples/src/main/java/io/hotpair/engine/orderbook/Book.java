package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.Side;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * The entire replicated state of an order book service. All changes go through this class, which
 * updates the digest incrementally.
 */
final class Book {
  private static final float LOAD_FACTOR = 0.55f;
  private static final int MAX_EXPECTED_LEVELS = 1 << 14;

  /**
   * The minimum average number of levels per block. Neighboring blocks are merged when together
   * they fill at most half a block.
   */
  private static final int LEVELS_PER_BLOCK = LadderBlock.CAPACITY / 4;

  private static final long HALTED_SEED = 0x48414c54;

  private final OrderBookSettings settings;
  private final long settingsHash;
  private final Orders orders;
  private final Levels levels;
  private final Long2LongHashMap orderById;
  private final LadderBlockPool blocks;
  private SymbolBook[] symbols = new SymbolBook[1];

  private long arrivals;
  private long fillCount;
  private long filledQuantity;
  private int haltedCount;
  private long haltedHash;
  private long ordersHash;

  Book(OrderBookSettings settings) {
    this.settings = settings;
    settingsHash =
        Hash.combine(
            Hash.combine(settings.maxSymbols(), settings.maxOrders()), settings.maxFills());
    orders = new Orders(settings.expectedOrders());
    int expectedLevels = Math.min(settings.expectedOrders(), MAX_EXPECTED_LEVELS);
    levels = new Levels(orders, expectedLevels);
    blocks = new LadderBlockPool(expectedLevels / LEVELS_PER_BLOCK + 1);
    int capacity = (int) (settings.expectedOrders() / LOAD_FACTOR) + 1;
    orderById = new Long2LongHashMap(capacity, LOAD_FACTOR, Orders.NONE);
  }

  OrderBookSettings settings() {
    return settings;
  }

  Orders orders() {
    return orders;
  }

  Levels levels() {
    return levels;
  }

  /** Returns the handle of the live order with the given id, or {@link Orders#NONE}. */
  int find(long orderId) {
    return (int) orderById.get(orderId);
  }

  /**
   * Returns a symbol's book, or null if the symbol has never been used. The id must not be
   * negative.
   */
  SymbolBook symbolOrNull(int symbolId) {
    return symbolId < symbols.length ? symbols[symbolId] : null;
  }

  /** Returns a symbol's book. Creating it on first use does not change the visible state. */
  SymbolBook symbol(int symbolId) {
    if (symbolId >= symbols.length) {
      int length = Math.min(settings.maxSymbols(), Math.max(symbols.length << 1, symbolId + 1));
      symbols = Arrays.copyOf(symbols, length);
    }
    SymbolBook symbol = symbols[symbolId];
    if (symbol == null) {
      symbol = new SymbolBook(symbolId, blocks);
      symbols[symbolId] = symbol;
    }
    return symbol;
  }

  /** Returns an exclusive upper bound on the symbol ids used so far. */
  int symbolsEnd() {
    return symbols.length;
  }

  void halted(SymbolBook symbol, boolean halted) {
    if (symbol.halted() != halted) {
      symbol.halted(halted);
      haltedCount += halted ? 1 : -1;
      long hash = Hash.combine(HALTED_SEED, symbol.symbolId());
      haltedHash += halted ? hash : -hash;
    }
  }

  /**
   * Adds a new resting order at the end of the queue for its price.
   *
   * @return false if the level's total quantity would overflow, in which case nothing has changed
   */
  boolean rest(SymbolBook symbol, Side side, long orderId, long price, long quantity) {
    if (!insert(symbol, side, orderId, price, quantity, arrivals + 1)) {
      return false;
    }
    arrivals++;
    return true;
  }

  /**
   * Adds a resting order like {@link #rest}, but with a given arrival number, such as one from a
   * snapshot.
   */
  boolean insert(
      SymbolBook symbol, Side side, long orderId, long price, long quantity, long arrival) {
    PriceLadder ladder = symbol.side(side);
    int level = ladder.find(price);
    if (level == Levels.NONE) {
      level = levels.add(price);
      ladder.insert(price, level);
    } else if (!levels.fits(level, quantity)) {
      return false;
    }
    int symbolAndSide = Orders.symbolAndSide(symbol.symbolId(), side);
    int order = orders.add(orderId, symbolAndSide, price, quantity, arrival, level);
    levels.append(level, order);
    orderById.put(orderId, order);
    ordersHash += Hash.order(orders.identity(order), quantity);
    return true;
  }

  /**
   * Sets the owner of a resting order. Does nothing if the order is not in the book.
   *
   * @param sessionId the session that entered the order
   */
  void own(long orderId, long owner, long sessionId) {
    int order = find(orderId);
    if (order != Orders.NONE) {
      ordersHash -= Hash.order(orders.identity(order), orders.remaining(order));
      orders.own(order, owner, sessionId);
      ordersHash += Hash.order(orders.identity(order), orders.remaining(order));
    }
  }

  /**
   * Reduces a live order by a quantity, which must not exceed the remaining quantity. Removes the
   * order if nothing remains.
   */
  void take(int order, long quantity) {
    long identity = orders.identity(order);
    long before = orders.remaining(order);
    long after = before - quantity;
    int level = orders.level(order);
    ordersHash -= Hash.order(identity, before);
    levels.reduceTotal(level, quantity);
    if (after > 0) {
      orders.remaining(order, after);
      ordersHash += Hash.order(identity, after);
    } else {
      remove(order, level);
    }
  }

  /** Reduces a live order like {@link #take}, and counts the quantity as a fill. */
  void fill(int order, long quantity) {
    fillCount++;
    filledQuantity += quantity;
    take(order, quantity);
  }

  private void remove(int order, int level) {
    levels.unlink(level, order);
    if (levels.count(level) == 0) {
      symbols[orders.symbolId(order)].side(orders.side(order)).remove(levels.price(level));
      levels.free(level);
    }
    orderById.remove(orders.id(order));
    orders.free(order);
  }

  /** Restores the counters from a snapshot. */
  void counters(long arrivals, long fillCount, long filledQuantity) {
    this.arrivals = arrivals;
    this.fillCount = fillCount;
    this.filledQuantity = filledQuantity;
  }

  /** Returns the number of orders that have ever rested in the book. */
  long arrivals() {
    return arrivals;
  }

  long fillCount() {
    return fillCount;
  }

  long filledQuantity() {
    return filledQuantity;
  }

  int haltedCount() {
    return haltedCount;
  }

  long digest() {
    long hash = Hash.combine(settingsHash, ordersHash);
    hash = Hash.combine(hash, haltedHash);
    hash = Hash.combine(hash, arrivals);
    hash = Hash.combine(hash, fillCount);
    return Hash.combine(hash, filledQuantity);
  }
}
