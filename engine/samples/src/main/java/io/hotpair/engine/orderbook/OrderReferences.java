package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.QueryTopDecoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Finds the order and the symbol that an operation refers to, for tools that filter operations.
 * Cancel, reduce and replace operations contain no symbol, so this class remembers the symbol of
 * each new order. Pass it every operation, starting with the first. Not thread-safe.
 */
public final class OrderReferences {
  /** The value that means "no order" or "no symbol". */
  public static final long NONE = -1;

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final NewOrderDecoder newOrder = new NewOrderDecoder();
  private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
  private final ReduceOrderDecoder reduceOrder = new ReduceOrderDecoder();
  private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
  private final HaltSymbolDecoder haltSymbol = new HaltSymbolDecoder();
  private final ResumeSymbolDecoder resumeSymbol = new ResumeSymbolDecoder();
  private final QueryTopDecoder queryTop = new QueryTopDecoder();
  private final Long2LongHashMap symbolOf = new Long2LongHashMap(NONE);
  private long orderId;
  private long newOrderId;
  private long symbolId;

  /** Reads the next operation. Invalid bytes refer to no order and no symbol. */
  public void wrap(DirectBuffer buffer, int offset, int length) {
    orderId = NONE;
    newOrderId = NONE;
    symbolId = NONE;
    switch (OperationForm.OPERATIONS.templateId(buffer, offset, length)) {
      case NewOrderDecoder.TEMPLATE_ID, NewOwnedOrderDecoder.TEMPLATE_ID -> {
        newOrder.wrap(
            buffer,
            offset + MessageHeaderDecoder.ENCODED_LENGTH,
            NewOrderDecoder.BLOCK_LENGTH,
            NewOrderDecoder.SCHEMA_VERSION);
        orderId = newOrder.orderId();
        symbolId = newOrder.symbolId();
        symbolOf.put(orderId, symbolId);
      }
      case CancelOrderDecoder.TEMPLATE_ID ->
          known(cancelOrder.wrapAndApplyHeader(buffer, offset, header).orderId());
      case ReduceOrderDecoder.TEMPLATE_ID ->
          known(reduceOrder.wrapAndApplyHeader(buffer, offset, header).orderId());
      case ReplaceOrderDecoder.TEMPLATE_ID -> {
        replaceOrder.wrapAndApplyHeader(buffer, offset, header);
        known(replaceOrder.orderId());
        newOrderId = replaceOrder.newOrderId();
        if (symbolId != NONE) {
          symbolOf.put(newOrderId, symbolId);
        }
      }
      case HaltSymbolDecoder.TEMPLATE_ID ->
          symbolId = haltSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId();
      case ResumeSymbolDecoder.TEMPLATE_ID ->
          symbolId = resumeSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId();
      case QueryTopDecoder.TEMPLATE_ID ->
          symbolId = queryTop.wrapAndApplyHeader(buffer, offset, header).symbolId();
      default -> {
        // Invalid bytes refer to no order and no symbol.
      }
    }
  }

  private void known(long id) {
    orderId = id;
    symbolId = symbolOf.get(id);
  }

  /** Returns whether the current operation enters or changes the order with the given id. */
  public boolean names(long id) {
    return id != NONE && (orderId == id || newOrderId == id);
  }

  /**
   * Returns the current operation's symbol id, or {@link #NONE} if it is unknown. If the operation
   * contains no symbol, the result is the symbol of the latest new order with the same order id.
   */
  public long symbolId() {
    return symbolId;
  }
}
