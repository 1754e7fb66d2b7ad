package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.MessageForm;
import io.hotpair.engine.orderbook.OperationForm;
import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.QueryTopDecoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;

/**
 * Decides who may send which operation. Whatever is not listed is forbidden, including an order
 * that states its own owner. A check returns {@link RejectReason#NONE} to allow the operation.
 */
final class Permissions {
  /** The closest reason that the book's schema has. */
  static final RejectReason FORBIDDEN = RejectReason.BAD_OWNER;

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final NewOrderDecoder newOrder = new NewOrderDecoder();
  private final CancelOrderDecoder cancel = new CancelOrderDecoder();
  private final ReduceOrderDecoder reduce = new ReduceOrderDecoder();
  private final ReplaceOrderDecoder replace = new ReplaceOrderDecoder();

  RejectReason checkTrader(Trader trader, Operation operation) {
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    return switch (templateOf(operation)) {
      case NewOrderDecoder.TEMPLATE_ID ->
          trader.openOrders().size() < Trader.MAX_OPEN_ORDERS
              ? checkOwner(trader, newOrder.wrapAndApplyHeader(buffer, offset, header).orderId())
              : RejectReason.TOO_MANY_ORDERS;
      case CancelOrderDecoder.TEMPLATE_ID ->
          checkOwner(trader, cancel.wrapAndApplyHeader(buffer, offset, header).orderId());
      case ReduceOrderDecoder.TEMPLATE_ID ->
          checkOwner(trader, reduce.wrapAndApplyHeader(buffer, offset, header).orderId());
      case ReplaceOrderDecoder.TEMPLATE_ID ->
          trader.owns(replace.wrapAndApplyHeader(buffer, offset, header).orderId())
              ? checkOwner(trader, replace.newOrderId())
              : FORBIDDEN;
      case QueryTopDecoder.TEMPLATE_ID -> RejectReason.NONE;
      case MessageForm.NONE -> RejectReason.MALFORMED;
      default -> FORBIDDEN;
    };
  }

  RejectReason checkOperator(Operation operation) {
    return switch (templateOf(operation)) {
      case HaltSymbolDecoder.TEMPLATE_ID,
          ResumeSymbolDecoder.TEMPLATE_ID,
          QueryTopDecoder.TEMPLATE_ID ->
          RejectReason.NONE;
      case MessageForm.NONE -> RejectReason.MALFORMED;
      default -> FORBIDDEN;
    };
  }

  private static RejectReason checkOwner(Trader trader, long orderId) {
    return trader.owns(orderId) ? RejectReason.NONE : FORBIDDEN;
  }

  /**
   * Uses the book's own validation, so that the check and the book cannot read an operation
   * differently. It accepts exactly one complete message.
   */
  static int templateOf(Operation operation) {
    return OperationForm.OPERATIONS.templateId(
        operation.buffer(), operation.offset(), operation.length());
  }
}
