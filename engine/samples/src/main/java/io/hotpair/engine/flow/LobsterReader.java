package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.sbe.Side;
import java.io.IOException;

/**
 * Reads a LOBSTER message file, which covers one symbol. The columns are time, type, order id,
 * size, price and the direction of the resting order. Many files also have the market participant.
 *
 * <ul>
 *   <li>Type 1 becomes a new limit order, type 2 a reduce, and type 3 a cancel.
 *   <li>Type 4, the execution of a visible order, becomes an order on the opposite side that
 *       matches the executed order. The trade is skipped if the file never added the executed
 *       order. Otherwise the replayed trade would match a different order.
 *   <li>Types 5 (hidden executions) and 6 (auctions) are skipped.
 *   <li>Type 7 halts the symbol if the price is -1, and resumes it if the price is 1. Price 0 means
 *       that only quoting resumes, and is skipped.
 * </ul>
 */
final class LobsterReader extends FileSource {
  /** The symbol id used in all operations. */
  static final int SYMBOL_ID = 1;

  private static final int NEW = 1;
  private static final int PARTIAL_CANCEL = 2;
  private static final int DELETE = 3;
  private static final int EXECUTION = 4;
  private static final int HIDDEN_EXECUTION = 5;
  private static final int AUCTION = 6;
  private static final int HALT = 7;

  private final LobsterLine line;

  LobsterReader(FlowInput input, OrderEncoder orders) {
    super(input, orders);
    line = new LobsterLine(input);
  }

  @Override
  boolean readEvent() {
    try {
      if (!line.read()) {
        return false;
      }
    } catch (IOException e) {
      throw input.failure(line.where(), e);
    }
    line.checkTime();
    dispatch();
    return true;
  }

  private void dispatch() {
    final long type = line.number(LobsterLine.TYPE);
    final long size = line.number(LobsterLine.SIZE);
    final long price = line.number(LobsterLine.PRICE);
    final long direction = line.number(LobsterLine.DIRECTION);
    if (type < NEW || type > HALT) {
      throw line.wrong(LobsterLine.TYPE, "is not a type from 1 to 7");
    }
    switch ((int) type) {
      case NEW -> orders.onLimitOrder(SYMBOL_ID, orderId(), side(direction), price, size);
      case PARTIAL_CANCEL -> orders.onReduce(orderId(), size);
      case DELETE -> orders.onCancel(orderId());
      case EXECUTION -> onExecution(direction, price, size);
      case HIDDEN_EXECUTION, AUCTION -> skipped++;
      default -> onHalt(price);
    }
  }

  /**
   * Returns the validated order id. Do not call this for auctions, halts or hidden executions,
   * whose id is 0 or -1.
   */
  private long orderId() {
    final long orderId = line.number(LobsterLine.ORDER_ID);
    if (orderId < 0 || orderId > OrderEncoder.MAX_ORDER_ID) {
      throw line.wrong(LobsterLine.ORDER_ID, "is not between 0 and " + OrderEncoder.MAX_ORDER_ID);
    }
    return orderId;
  }

  private void onExecution(long direction, long price, long size) {
    side(direction); // The order's side is already known, but the column must still be valid.
    if (!orders.onExecution(orderId(), price, size)) {
      skipped++;
    }
  }

  private void onHalt(long price) {
    if (price == -1) {
      orders.onHalt(SYMBOL_ID);
    } else if (price == 1) {
      orders.onResume(SYMBOL_ID);
    } else if (price == 0) {
      skipped++;
    } else {
      throw line.wrong(LobsterLine.PRICE, "is not -1, 0 or 1, as type 7 requires");
    }
  }

  private Side side(long direction) {
    if (direction == 1) {
      return Side.BUY;
    }
    if (direction == -1) {
      return Side.SELL;
    }
    throw line.wrong(LobsterLine.DIRECTION, "is not 1 (buy) or -1 (sell)");
  }
}
