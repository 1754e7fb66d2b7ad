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
import java.util.Map;
import org.agrona.DirectBuffer;

/** Renders operations as JSON objects. */
final class OperationDescriber {
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();

  /**
   * Adds an operation's fields to the members of a JSON object.
   *
   * @return false if the bytes are not a valid operation
   */
  boolean describe(DirectBuffer buffer, int offset, int length, Map<String, Object> members) {
    switch (OperationForm.OPERATIONS.templateId(buffer, offset, length)) {
      case NewOrderDecoder.TEMPLATE_ID -> {
        return newOrder(buffer, offset, Orders.NO_OWNER, members);
      }
      case NewOwnedOrderDecoder.TEMPLATE_ID -> {
        var owned = new NewOwnedOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        return newOrder(buffer, offset, owned.owner(), members);
      }
      case CancelOrderDecoder.TEMPLATE_ID -> {
        var cancel = new CancelOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "cancel");
        members.put("id", cancel.orderId());
      }
      case ReduceOrderDecoder.TEMPLATE_ID -> {
        var reduce = new ReduceOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "reduce");
        members.put("id", reduce.orderId());
        members.put("quantity", reduce.quantity());
      }
      case ReplaceOrderDecoder.TEMPLATE_ID -> {
        var replace = new ReplaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "replace");
        members.put("id", replace.orderId());
        members.put("newId", replace.newOrderId());
        members.put("price", replace.price());
        members.put("quantity", replace.quantity());
      }
      case HaltSymbolDecoder.TEMPLATE_ID -> {
        var halt = new HaltSymbolDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "halt");
        members.put("symbol", halt.symbolId());
      }
      case ResumeSymbolDecoder.TEMPLATE_ID -> {
        var resume = new ResumeSymbolDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "resume");
        members.put("symbol", resume.symbolId());
      }
      case QueryTopDecoder.TEMPLATE_ID -> {
        var query = new QueryTopDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "top");
        members.put("symbol", query.symbolId());
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean newOrder(
      DirectBuffer buffer, int offset, long owner, Map<String, Object> members) {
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
    members.put("op", "new");
    members.put("symbol", order.symbolId());
    members.put("id", order.orderId());
    members.put("side", side);
    members.put("type", orderType);
    if (orderType != OrderType.MARKET) {
      members.put("price", order.price());
    }
    members.put("quantity", order.quantity());
    OrderBookCodec.putUnless(Orders.NO_OWNER, "owner", owner, members);
    return true;
  }
}
