package io.hotpair.engine.flow;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import org.agrona.MutableDirectBuffer;

/** Assigns owners to another source's new orders in rotation. */
final class OwnedOrders extends SourceFilter {
  private final int owners;
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final NewOrderDecoder order = new NewOrderDecoder();
  private final OrderCommands commands = new OrderCommands();

  OwnedOrders(OperationSource source, int owners) {
    super(source);
    this.owners = owners;
  }

  @Override
  public int next(MutableDirectBuffer into, int offset) {
    int length = source.next(into, offset);
    if (length == END || header.wrap(into, offset).templateId() != NewOrderDecoder.TEMPLATE_ID) {
      return length;
    }
    order.wrapAndApplyHeader(into, offset, header);
    long id = order.orderId();
    return commands.newOrder(
        into,
        offset,
        1 + id % owners,
        order.symbolId(),
        id,
        order.side(),
        order.orderType(),
        order.price(),
        order.quantity());
  }
}
