package io.hotpair.engine.orderbook;

/**
 * The limits of an order book service. All except {@code expectedOrders} are part of the replicated
 * state. They must be equal on all nodes, or the digests differ from the first operation.
 *
 * @param maxSymbols the exclusive upper bound on symbol ids, from 1 to {@link #SYMBOLS_LIMIT}
 * @param maxOrders the maximum number of live orders across all symbols, from 1 to {@link
 *     #ORDERS_LIMIT}
 * @param maxFills the maximum number of fills per operation, from 1 to {@link #FILLS_LIMIT}. An
 *     order that reaches this limit keeps its fills, and its remainder is cancelled. A fill-or-kill
 *     order that would need more fills is rejected.
 * @param expectedOrders the number of live orders to preallocate, from 1 to {@code maxOrders}.
 *     Preallocation avoids growing the tables under load.
 */
public record OrderBookSettings(int maxSymbols, int maxOrders, int maxFills, int expectedOrders) {
  /** The highest allowed value of {@code maxSymbols}. */
  public static final int SYMBOLS_LIMIT = 1 << 20;

  /** The highest allowed value of {@code maxOrders}. */
  public static final int ORDERS_LIMIT = 1 << 26;

  /**
   * The highest allowed value of {@code maxFills}. An answer with this many fills is just under 1
   * MiB.
   */
  public static final int FILLS_LIMIT = 32_000;

  /**
   * The defaults: 65,536 symbols, 4,194,304 orders, 16,384 fills (an answer of 0.5 MiB) and 8,192
   * expected orders.
   */
  public static final OrderBookSettings DEFAULT =
      new OrderBookSettings(1 << 16, 1 << 22, 1 << 14, 1 << 13);

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public OrderBookSettings {
    requireRange("maxSymbols", maxSymbols, SYMBOLS_LIMIT);
    requireRange("maxOrders", maxOrders, ORDERS_LIMIT);
    requireRange("maxFills", maxFills, FILLS_LIMIT);
    requireRange("expectedOrders", expectedOrders, maxOrders);
  }

  /**
   * Returns a copy that preallocates at least the given number of orders, up to {@code maxOrders}.
   */
  OrderBookSettings withRoomFor(int orders) {
    int room = Math.min(maxOrders, Math.max(expectedOrders, orders));
    return new OrderBookSettings(maxSymbols, maxOrders, maxFills, room);
  }

  private static void requireRange(String name, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(name + " must be 1 to " + max + ", but is " + value);
    }
  }
}
