package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelOrderEncoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolEncoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.NewOrderEncoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderEncoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.QueryDepthEncoder;
import io.hotpair.engine.orderbook.sbe.QueryTopEncoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderEncoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderEncoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolEncoder;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes operations for the {@link OrderBookService}. Each method writes one operation into {@code
 * buffer} at {@code offset}, and returns the encoded length in bytes. The methods do not validate
 * their arguments: the service rejects invalid values with a reason. Allocation-free and not
 * thread-safe.
 *
 * <p>Prices are in units of 1/10,000 of the currency, and quantities are in the symbol's smallest
 * unit. Prices, quantities and order ids must be at least 1. An order id must be unique among the
 * live orders of all symbols. Symbol ids range from 0 up to, but excluding, the service's {@code
 * maxSymbols}.
 */
public final class OrderCommands {
  /** The maximum length of an operation, in bytes. */
  public static final int MAX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH + NewOwnedOrderEncoder.BLOCK_LENGTH;

  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final NewOrderEncoder newOrder = new NewOrderEncoder();
  private final NewOwnedOrderEncoder newOwnedOrder = new NewOwnedOrderEncoder();
  private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
  private final ReduceOrderEncoder reduceOrder = new ReduceOrderEncoder();
  private final ReplaceOrderEncoder replaceOrder = new ReplaceOrderEncoder();
  private final HaltSymbolEncoder haltSymbol = new HaltSymbolEncoder();
  private final ResumeSymbolEncoder resumeSymbol = new ResumeSymbolEncoder();
  private final QueryTopEncoder queryTop = new QueryTopEncoder();
  private final QueryDepthEncoder queryDepth = new QueryDepthEncoder();

  /**
   * Encodes a new order without an owner, and returns the encoded length.
   *
   * @param orderId an id chosen by the client
   * @param price the limit price, which is ignored for {@link OrderType#MARKET}
   */
  public int newOrder(
      MutableDirectBuffer buffer,
      int offset,
      int symbolId,
      long orderId,
      Side side,
      OrderType orderType,
      long price,
      long quantity) {
    newOrder
        .wrapAndApplyHeader(buffer, offset, header)
        .orderId(orderId)
        .price(price)
        .quantity(quantity)
        .symbolId(symbolId)
        .side(side)
        .orderType(orderType);
    return newOrder.limit() - offset;
  }

  /**
   * Encodes a new order with an owner, and returns the encoded length. The owner receives an output
   * for each fill while the order rests, and for each change that another session makes to the
   * order. A replacement order inherits the owner.
   *
   * @param owner a non-negative id, such as an account number
   * @param orderId an id chosen by the client
   * @param price the limit price, which is ignored for {@link OrderType#MARKET}
   */
  public int newOrder(
      MutableDirectBuffer buffer,
      int offset,
      long owner,
      int symbolId,
      long orderId,
      Side side,
      OrderType orderType,
      long price,
      long quantity) {
    newOwnedOrder
        .wrapAndApplyHeader(buffer, offset, header)
        .orderId(orderId)
        .price(price)
        .quantity(quantity)
        .symbolId(symbolId)
        .side(side)
        .orderType(orderType)
        .owner(owner);
    return newOwnedOrder.limit() - offset;
  }

  /** Encodes the cancellation of a live order, and returns the encoded length. */
  public int cancelOrder(MutableDirectBuffer buffer, int offset, long orderId) {
    cancelOrder.wrapAndApplyHeader(buffer, offset, header).orderId(orderId);
    return cancelOrder.limit() - offset;
  }

  /**
   * Encodes a reduction of a live order's quantity, and returns the encoded length. The order keeps
   * its time priority.
   *
   * @param quantity the quantity to subtract. If it is at least the remaining quantity, the order
   *     is cancelled.
   */
  public int reduceOrder(MutableDirectBuffer buffer, int offset, long orderId, long quantity) {
    reduceOrder.wrapAndApplyHeader(buffer, offset, header).orderId(orderId).quantity(quantity);
    return reduceOrder.limit() - offset;
  }

  /**
   * Encodes an atomic cancel-and-replace, and returns the encoded length. The new order is a limit
   * order with the same symbol and side. It does not inherit the old order's time priority, and it
   * may match immediately.
   *
   * @param orderId the id of the order to replace
   * @param newOrderId the id of the new order, which may equal {@code orderId}
   */
  public int replaceOrder(
      MutableDirectBuffer buffer,
      int offset,
      long orderId,
      long newOrderId,
      long price,
      long quantity) {
    replaceOrder
        .wrapAndApplyHeader(buffer, offset, header)
        .orderId(orderId)
        .newOrderId(newOrderId)
        .price(price)
        .quantity(quantity);
    return replaceOrder.limit() - offset;
  }

  /**
   * Encodes a trading halt, and returns the encoded length. The orders of a halted symbol can only
   * be cancelled or reduced. Halting a halted symbol has no effect.
   */
  public int haltSymbol(MutableDirectBuffer buffer, int offset, int symbolId) {
    haltSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId(symbolId);
    return haltSymbol.limit() - offset;
  }

  /**
   * Encodes the end of a trading halt, and returns the encoded length. The operation has no effect
   * if the symbol is not halted.
   */
  public int resumeSymbol(MutableDirectBuffer buffer, int offset, int symbolId) {
    resumeSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId(symbolId);
    return resumeSymbol.limit() - offset;
  }

  /**
   * Encodes a request for a symbol's best prices and their quantities, and returns the encoded
   * length. The operation changes no state.
   */
  public int queryTop(MutableDirectBuffer buffer, int offset, int symbolId) {
    queryTop.wrapAndApplyHeader(buffer, offset, header).symbolId(symbolId);
    return queryTop.limit() - offset;
  }

  /**
   * Encodes a query for one page of a symbol's price levels, and returns the encoded length.
   *
   * @param side BUY for the first page, and otherwise the side of the previous page's last level
   * @param afterPrice 0 for the first page, and otherwise the price of that level
   */
  public int queryDepth(
      MutableDirectBuffer buffer, int offset, int symbolId, Side side, long afterPrice) {
    queryDepth
        .wrapAndApplyHeader(buffer, offset, header)
        .symbolId(symbolId)
        .side(side)
        .afterPrice(afterPrice);
    return queryDepth.limit() - offset;
  }
}
