package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.OperationForm;
import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.risk.sbe.Reason;
import io.hotpair.engine.service.Outputs;
import org.agrona.DirectBuffer;

/**
 * Checks order book operations against the account's limits, and forwards the permitted operations.
 * A forwarded order counts as open until the matching component reports otherwise. Orders in flight
 * therefore cannot take an account over its limits.
 */
final class OrderGate {
  private static final int ORDERS = 1;

  private final Exposures exposures;
  private final Outputs outputs;
  private final NewOwnedOrderDecoder newOrder = new NewOwnedOrderDecoder();
  private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
  private final ReduceOrderDecoder reduceOrder = new ReduceOrderDecoder();
  private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
  private final HaltSymbolDecoder haltSymbol = new HaltSymbolDecoder();
  private final ResumeSymbolDecoder resumeSymbol = new ResumeSymbolDecoder();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private DirectBuffer buffer;
  private int offset;
  private int length;
  private long orderId;

  OrderGate(Exposures exposures, Outputs outputs) {
    this.exposures = exposures;
    this.outputs = outputs;
  }

  /** Returns the order id of the last operation, or 0 if it had none. */
  long orderId() {
    return orderId;
  }

  /**
   * Checks an operation and forwards it if permitted. Returns the reject reason, or {@code NONE}.
   *
   * @param templateId the template id of the operation, whose encoding has already been validated
   */
  Reason pass(int templateId, DirectBuffer bytes, int start, int byteCount) {
    buffer = bytes;
    offset = start;
    length = byteCount;
    orderId = 0;
    return switch (templateId) {
      case NewOwnedOrderDecoder.TEMPLATE_ID ->
          enter(newOrder.wrapAndApplyHeader(buffer, offset, header));
      case NewOrderDecoder.TEMPLATE_ID -> Reason.NO_ACCOUNT;
      case CancelOrderDecoder.TEMPLATE_ID ->
          take(cancelOrder.wrapAndApplyHeader(buffer, offset, header).orderId(), 1);
      case ReduceOrderDecoder.TEMPLATE_ID -> {
        reduceOrder.wrapAndApplyHeader(buffer, offset, header);
        yield take(reduceOrder.orderId(), reduceOrder.quantity());
      }
      case ReplaceOrderDecoder.TEMPLATE_ID ->
          replace(replaceOrder.wrapAndApplyHeader(buffer, offset, header));
      case HaltSymbolDecoder.TEMPLATE_ID ->
          forward(haltSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId());
      case ResumeSymbolDecoder.TEMPLATE_ID ->
          forward(resumeSymbol.wrapAndApplyHeader(buffer, offset, header).symbolId());
      default -> Reason.NOT_ANSWERED_HERE;
    };
  }

  private Reason enter(NewOwnedOrderDecoder order) {
    orderId = order.orderId();
    Side side = OperationForm.sideOrNull(order.sideRaw());
    OrderType type = OperationForm.orderTypeOrNull(order.orderTypeRaw());
    if (side == null || type == null) {
      return Reason.MALFORMED;
    }
    if (order.owner() < 0) {
      return Reason.NO_ACCOUNT;
    }
    boolean isMarket = type == OrderType.MARKET;
    Reason reason = checkTerms(orderId, isMarket ? 1 : order.price(), order.quantity());
    if (reason != Reason.NONE) {
      return reason;
    }
    if (order.symbolId() < 0) {
      return Reason.BAD_SYMBOL;
    }
    if (exposures.isTaken(orderId)) {
      return Reason.DUPLICATE_ORDER;
    }
    Account account = exposures.account(order.owner());
    boolean isBuy = side == Side.BUY;
    long price = isMarket ? 0 : order.price();
    reason = account.check(account.holding(order.symbolId()), isBuy, price, order.quantity());
    if (reason == Reason.NONE) {
      reason = forward(order.symbolId());
    }
    if (reason == Reason.NONE) {
      exposures.open(orderId, account, order.symbolId(), isBuy, price, order.quantity());
    }
    return reason;
  }

  /**
   * Handles a cancel or a reduce. The quantity stays open until the matching component confirms the
   * change.
   */
  private Reason take(long id, long quantity) {
    orderId = id;
    if (!exposures.isTaken(id)) {
      return Reason.UNKNOWN_ORDER;
    }
    return quantity < 1 ? Reason.BAD_QUANTITY : forward(0);
  }

  private Reason replace(ReplaceOrderDecoder replace) {
    orderId = replace.orderId();
    if (!exposures.isTaken(orderId)) {
      return Reason.UNKNOWN_ORDER;
    }
    OpenOrder order = exposures.order(orderId);
    if (order == null || order.isBeingReplaced()) {
      return Reason.REPLACE_PENDING;
    }
    long nextId = replace.newOrderId();
    long price = replace.price();
    long quantity = replace.quantity();
    Reason reason = checkTerms(nextId, price, quantity);
    if (reason != Reason.NONE) {
      return reason;
    }
    if (nextId != orderId && exposures.isTaken(nextId)) {
      return Reason.DUPLICATE_ORDER;
    }
    reason = order.account().check(order.holding(), order.isBuy(), price, quantity);
    if (reason == Reason.NONE) {
      reason = forward(0);
    }
    if (reason == Reason.NONE) {
      exposures.replace(order, nextId, price, quantity);
    }
    return reason;
  }

  private static Reason checkTerms(long id, long price, long quantity) {
    if (id < 1) {
      return Reason.BAD_ORDER_ID;
    }
    if (price < 1) {
      return Reason.BAD_PRICE;
    }
    return quantity < 1 ? Reason.BAD_QUANTITY : Reason.NONE;
  }

  private Reason forward(int symbolId) {
    if (symbolId < 0) {
      return Reason.BAD_SYMBOL;
    }
    outputs.buffer().putBytes(0, buffer, offset, length);
    return outputs.toStream(ORDERS, length) == 0 ? Reason.NOT_READY : Reason.NONE;
  }
}
