package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.sbe.Side;
import java.io.IOException;

/**
 * Reads NASDAQ TotalView-ITCH 5.0 files, with or without a two-byte big-endian length before each
 * message. The stock locate code becomes the symbol id.
 *
 * <p>Types A and F become new limit orders, X a reduce, D a cancel, and U a replace. An execution
 * (E, C) becomes an order on the opposite side that matches the executed order. Other messages do
 * not change the book and are skipped.
 *
 * <p>A file that starts during the trading day refers to orders that it never added. Executions of
 * such orders are skipped, because they would match a different order. X, D and U messages are
 * still forwarded, because an engine must reject them.
 */
final class ItchReader extends FileSource {
  private static final int ORDER_REF = 11;
  private static final int SIDE = 19;
  private static final int SHARES_OF_ADD = 20;
  private static final int PRICE_OF_ADD = 32;
  private static final int SHARES_OF_CHANGE = 19;
  private static final int PRICE_OF_EXECUTION = 32;
  private static final int NEW_ORDER_REF = 19;
  private static final int SHARES_OF_REPLACE = 27;
  private static final int PRICE_OF_REPLACE = 31;

  private final ItchMessage message;

  ItchReader(FlowInput input, OrderEncoder orders, boolean hasPrefixes) {
    super(input, orders);
    message = new ItchMessage(input, hasPrefixes);
  }

  @Override
  boolean readEvent() {
    try {
      if (!message.read()) {
        return false;
      }
    } catch (IOException e) {
      throw input.failure("byte offset " + input.offset(), e);
    }
    dispatch();
    return true;
  }

  private void dispatch() {
    switch (message.type()) {
      case 'A', 'F' -> onAdd();
      case 'E' -> onExecution(orders.price(message.orderRef(ORDER_REF)));
      case 'C' -> onExecution(message.unsignedInt(PRICE_OF_EXECUTION));
      case 'X' ->
          orders.onReduce(message.orderRef(ORDER_REF), message.unsignedInt(SHARES_OF_CHANGE));
      case 'D' -> orders.onCancel(message.orderRef(ORDER_REF));
      case 'U' -> onReplace();
      default -> skipped++;
    }
  }

  private void onAdd() {
    final long orderRef = message.orderRef(ORDER_REF);
    final Side side = message.side(SIDE);
    final long price = message.unsignedInt(PRICE_OF_ADD);
    final long shares = message.unsignedInt(SHARES_OF_ADD);
    orders.onRestingOrder(message.stockLocate(), orderRef, side, price, shares);
  }

  private void onExecution(long price) {
    if (!orders.onExecution(
        message.orderRef(ORDER_REF), price, message.unsignedInt(SHARES_OF_CHANGE))) {
      skipped++;
    }
  }

  private void onReplace() {
    orders.onReplace(
        message.orderRef(ORDER_REF),
        message.orderRef(NEW_ORDER_REF),
        message.unsignedInt(PRICE_OF_REPLACE),
        message.unsignedInt(SHARES_OF_REPLACE));
  }
}
