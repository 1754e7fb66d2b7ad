package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejReasonValues.Other;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejReasonValues.UnknownOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejResponseToValues.OrderCancelReplaceRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejResponseToValues.OrderCancelRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecTypeValues.Replaced;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Canceled;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.New;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Rejected;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdTypeValues.Limit;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdTypeValues.Market;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.ValueIsIncorrect;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SideValues.Buy;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SideValues.Sell;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.Day;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.FillOrKill;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.GoodTillCancel;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.TimeInForceValues.ImmediateOrCancel;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Price;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Symbol;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TimeInForce;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TransactTime;

import com.paritytrading.philadelphia.FIXMessage;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;

/**
 * Handles orders as service versions 1 and 2 did. Existing journals are replayed with this class,
 * so its behavior must not change.
 */
final class LegacyOrderRules implements OrderRules {
  private final FixOrders orders;
  private final ExecutionReports reports;

  LegacyOrderRules(FixOrders orders, ExecutionReports reports) {
    this.orders = orders;
    this.reports = reports;
  }

  @Override
  public void onNewOrder(FixSession session, FIXMessage message, Operation source) throws Refusal {
    Fields.required(message, TransactTime);
    String clOrdId = Fields.required(message, ClOrdID).toString();
    Side side = side(message);
    OrderType type = type(message);
    long symbolId = Fields.integer(message, Symbol);
    long quantity = Fields.integer(message, OrderQty);
    long price = type == OrderType.MARKET ? 0 : Fields.decimal(message, Price);
    FixOrder order =
        new FixOrder(
            orders.newId(),
            session,
            clOrdId,
            Long.toString(Math.min(symbolId, Integer.MAX_VALUE)),
            side == Side.BUY ? Buy : Sell);
    order.price = price;
    order.quantity = quantity;
    if (session.orders.containsKey(clOrdId)) {
      reports.status(order, Rejected, null, "a live order has this ClOrdID");
      return;
    }
    RejectReason reason = orders.enter(source, order, side, type, price);
    if (reason != RejectReason.NONE) {
      reports.status(order, Rejected, null, reason.name());
      return;
    }
    orders.add(order);
    reports.status(order, New, null, null);
    orders.follow(order);
  }

  @Override
  public void onCancel(FixSession session, FIXMessage message, Operation source) throws Refusal {
    Fields.required(message, TransactTime);
    String id = Fields.required(message, ClOrdID).toString();
    String originalId = Fields.required(message, OrigClOrdID).toString();
    FixOrder order = session.orders.get(originalId);
    if (order == null) {
      reports.cancelRejected(
          session,
          null,
          id,
          originalId,
          OrderCancelRequest,
          UnknownOrder,
          "no live order has this OrigClOrdID");
      return;
    }
    orders.cancel(source, order);
    order.clOrdId = id;
    reports.status(order, Canceled, originalId, null);
  }

  @Override
  public void onReplace(FixSession session, FIXMessage message, Operation source) throws Refusal {
    Fields.required(message, TransactTime);
    String id = Fields.required(message, ClOrdID).toString();
    String originalId = Fields.required(message, OrigClOrdID).toString();
    long quantity = Fields.integer(message, OrderQty);
    long price = Fields.decimal(message, Price);
    FixOrder order = session.orders.get(originalId);
    String problem = null;
    if (order == null) {
      problem = "no live order has this OrigClOrdID";
    } else if (session.orders.containsKey(id)) {
      problem = "a live order has this ClOrdID";
    } else if (quantity <= order.filled) {
      problem = "OrderQty must be above CumQty, which is " + order.filled;
    } else {
      RejectReason reason = orders.replace(source, order, price, quantity - order.filled);
      problem = reason == RejectReason.NONE ? null : reason.name();
    }
    if (problem != null) {
      int reason = order == null ? UnknownOrder : Other;
      reports.cancelRejected(
          session, order, id, originalId, OrderCancelReplaceRequest, reason, problem);
      return;
    }
    orders.change(order, id, price, quantity);
    reports.status(order, Replaced, originalId, null);
    orders.follow(order);
  }

  private static Side side(FIXMessage message) throws Refusal {
    int tag = com.paritytrading.philadelphia.fix44.FIX44Tags.Side;
    return switch (Fields.character(message, tag)) {
      case Buy -> Side.BUY;
      case Sell -> Side.SELL;
      default -> throw new Refusal(tag, ValueIsIncorrect, "Side must be 1 or 2");
    };
  }

  private static OrderType type(FIXMessage message) throws Refusal {
    char type = Fields.character(message, OrdType);
    char time = message.valueOf(TimeInForce) == null ? Day : Fields.character(message, TimeInForce);
    if (type == Market) {
      return OrderType.MARKET;
    }
    if (type != Limit) {
      throw new Refusal(OrdType, ValueIsIncorrect, "OrdType must be 1 or 2");
    }
    return switch (time) {
      case Day, GoodTillCancel -> OrderType.LIMIT;
      case ImmediateOrCancel -> OrderType.IOC;
      case FillOrKill -> OrderType.FOK;
      default -> throw new Refusal(TimeInForce, ValueIsIncorrect, "TimeInForce must be 0, 1, 3, 4");
    };
  }
}
