package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.QueryTopDecoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.DirectBuffer;

/** Renders operations as JSON objects. */
final class OperationDescriber {
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();

  /**
   * Appends an operation as JSON.
   *
   * @return false if the bytes are not a valid operation, in which case partial JSON may have been
   *     appended
   */
  boolean describe(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    JsonObject object = new JsonObject(json);
    switch (OperationForm.OPERATIONS.templateId(buffer, offset, length)) {
      case NewOrderDecoder.TEMPLATE_ID -> {
        return newOrder(buffer, offset, Orders.NO_OWNER, object);
      }
      case NewOwnedOrderDecoder.TEMPLATE_ID -> {
        var owned = new NewOwnedOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        return newOrder(buffer, offset, owned.owner(), object);
      }
      case CancelOrderDecoder.TEMPLATE_ID -> {
        var cancel = new CancelOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        object.text("op", "cancel").number("id", cancel.orderId());
      }
      case ReduceOrderDecoder.TEMPLATE_ID -> {
        var reduce = new ReduceOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        object
            .text("op", "reduce")
            .number("id", reduce.orderId())
            .number("quantity", reduce.quantity());
      }
      case ReplaceOrderDecoder.TEMPLATE_ID -> {
        var replace = new ReplaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        object
            .text("op", "replace")
            .number("id", replace.orderId())
            .number("newId", replace.newOrderId())
            .number("price", replace.price())
            .number("quantity", replace.quantity());
      }
      case HaltSymbolDecoder.TEMPLATE_ID -> {
        var halt = new HaltSymbolDecoder().wrapAndApplyHeader(buffer, offset, header);
        object.text("op", "halt").number("symbol", halt.symbolId());
      }
      case ResumeSymbolDecoder.TEMPLATE_ID -> {
        var resume = new ResumeSymbolDecoder().wrapAndApplyHeader(buffer, offset, header);
        object.text("op", "resume").number("symbol", resume.symbolId());
      }
      case QueryTopDecoder.TEMPLATE_ID -> {
        var query = new QueryTopDecoder().wrapAndApplyHeader(buffer, offset, header);
        object.text("op", "top").number("symbol", query.symbolId());
      }
      default -> {
        return false;
      }
    }
    object.end();
    return true;
  }

  private static boolean newOrder(DirectBuffer buffer, int offset, long owner, JsonObject object) {
    NewOrderDecoder order = new NewOrderDecoder();
    order.wrap(
        buffer,
        offset + MessageHeaderDecoder.ENCODED_LENGTH,
        NewOrderDecoder.BLOCK_LENGTH,
        NewOrderDecoder.SCHEMA_VERSION);
    Side side = OperationForm.sideOrNull(order.sideRaw());
    OrderType orderType = OperationForm.orderTypeOrNull(order.orderTypeRaw());
    if (side == null || orderType == null) {
      return false;
    }
    object
        .text("op", "new")
        .number("symbol", order.symbolId())
        .number("id", order.orderId())
        .text("side", side.name())
        .text("type", orderType.name());
    if (orderType != OrderType.MARKET) {
      object.number("price", order.price());
    }
    object.number("quantity", order.quantity()).numberUnless(Orders.NO_OWNER, "owner", owner).end();
    return true;
  }
}
