package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.Arrays;

/**
 * Stores all live orders in one array. An order occupies 8 longs, the size of a cache line, and is
 * identified by a handle. This class allocates only when the array doubles.
 *
 * <p>Handles are reused, so do not keep a handle after its order is removed. The service's behavior
 * must never depend on the value of a handle.
 */
final class Orders {
  /** The handle value that means "no order". */
  static final int NONE = -1;

  /** The owner value that means "no owner", as defined by the schema. */
  static final long NO_OWNER = NewOwnedOrderDecoder.ownerNullValue();

  private static final int STRIDE_SHIFT = 3;
  private static final int ID = 0;
  private static final int REMAINING = 1;
  private static final int PRICE = 2;
  private static final int ARRIVAL = 3;
  private static final int IDENTITY = 4;
  private static final int LEVEL_SYMBOL_AND_SIDE = 5;
  private static final int NEXT = 6;
  private static final int PREVIOUS = 7;

  /**
   * The flag for an order that has an owner. It is stored in the same field as the symbol and side.
   */
  private static final int IS_OWNED = 1 << 30;

  private long[] fields;

  /** The owner and session id of each order that has an owner. */
  private long[] owners = {};

  private int used;
  private int freeHead = NONE;
  private int size;
  private int ownedCount;

  Orders(int capacity) {
    fields = new long[capacity << STRIDE_SHIFT];
  }

  /** Packs a symbol id and a side into one integer. */
  static int symbolAndSide(int symbolId, Side side) {
    return symbolId << 1 | (side == Side.SELL ? 1 : 0);
  }

  int size() {
    return size;
  }

  /** Creates an order that is not yet linked into a level, and returns its handle. */
  int add(long id, int symbolAndSide, long price, long remaining, long arrival, int level) {
    int order = freeHead;
    if (order == NONE) {
      order = used++;
      if (used << STRIDE_SHIFT > fields.length) {
        fields = Arrays.copyOf(fields, Math.max(fields.length << 1, used << STRIDE_SHIFT));
      }
    } else {
      freeHead = next(order);
    }
    int at = order << STRIDE_SHIFT;
    fields[at + ID] = id;
    fields[at + REMAINING] = remaining;
    fields[at + PRICE] = price;
    fields[at + ARRIVAL] = arrival;
    fields[at + IDENTITY] = Hash.identity(id, symbolAndSide, price, arrival);
    fields[at + LEVEL_SYMBOL_AND_SIDE] = (long) level << 32 | symbolAndSide;
    fields[at + NEXT] = NONE;
    fields[at + PREVIOUS] = NONE;
    size++;
    return order;
  }

  /**
   * Sets an order's owner.
   *
   * @param sessionId the session that entered the order
   */
  void own(int order, long owner, long sessionId) {
    int at = order << 1;
    if (at >= owners.length) {
      owners = Arrays.copyOf(owners, fields.length >> (STRIDE_SHIFT - 1));
    }
    owners[at] = owner;
    owners[at + 1] = sessionId;
    fields[(order << STRIDE_SHIFT) + LEVEL_SYMBOL_AND_SIDE] |= IS_OWNED;
    fields[(order << STRIDE_SHIFT) + IDENTITY] = Hash.owned(identity(order), owner, sessionId);
    ownedCount++;
  }

  void free(int order) {
    if (isOwned(order)) {
      ownedCount--;
    }
    next(order, freeHead);
    freeHead = order;
    size--;
  }

  long id(int order) {
    return fields[(order << STRIDE_SHIFT) + ID];
  }

  long remaining(int order) {
    return fields[(order << STRIDE_SHIFT) + REMAINING];
  }

  void remaining(int order, long remaining) {
    fields[(order << STRIDE_SHIFT) + REMAINING] = remaining;
  }

  long price(int order) {
    return fields[(order << STRIDE_SHIFT) + PRICE];
  }

  long arrival(int order) {
    return fields[(order << STRIDE_SHIFT) + ARRIVAL];
  }

  long identity(int order) {
    return fields[(order << STRIDE_SHIFT) + IDENTITY];
  }

  int level(int order) {
    return (int) (fields[(order << STRIDE_SHIFT) + LEVEL_SYMBOL_AND_SIDE] >> 32);
  }

  int symbolId(int order) {
    return ((int) fields[(order << STRIDE_SHIFT) + LEVEL_SYMBOL_AND_SIDE] & ~IS_OWNED) >>> 1;
  }

  Side side(int order) {
    return (fields[(order << STRIDE_SHIFT) + LEVEL_SYMBOL_AND_SIDE] & 1) == 0
        ? Side.BUY
        : Side.SELL;
  }

  private boolean isOwned(int order) {
    return (fields[(order << STRIDE_SHIFT) + LEVEL_SYMBOL_AND_SIDE] & IS_OWNED) != 0;
  }

  /** Returns an order's owner, or {@link #NO_OWNER}. */
  long owner(int order) {
    return isOwned(order) ? owners[order << 1] : NO_OWNER;
  }

  /** Returns the session that entered an order. Valid only if the order has an owner. */
  long sessionId(int order) {
    return owners[(order << 1) + 1];
  }

  /** Returns the number of live orders that have an owner. */
  int ownedCount() {
    return ownedCount;
  }

  int next(int order) {
    return (int) fields[(order << STRIDE_SHIFT) + NEXT];
  }

  void next(int order, int next) {
    fields[(order << STRIDE_SHIFT) + NEXT] = next;
  }

  int previous(int order) {
    return (int) fields[(order << STRIDE_SHIFT) + PREVIOUS];
  }

  void previous(int order, int previous) {
    fields[(order << STRIDE_SHIFT) + PREVIOUS] = previous;
  }
}
