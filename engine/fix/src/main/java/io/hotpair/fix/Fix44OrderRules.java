package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejReasonValues.DuplicateClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejReasonValues.TooLateToCancel;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejReasonValues.UnknownOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejResponseToValues.OrderCancelReplaceRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.CxlRejResponseToValues.OrderCancelRequest;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecTypeValues.Replaced;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.ExchangeClosed;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.IncorrectQuantity;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.Other;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.StaleOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.UnknownSymbol;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.UnsupportedOrderCharacteristic;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Canceled;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.New;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdTypeValues.Limit;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SideValues.Buy;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Account;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.PossResend;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Price;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Symbol;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TransactTime;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import com.paritytrading.philadelphia.fix44.FIX44Tags;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;

/** Handles orders as specified in FIX 4.4, volumes 4 and 6, including the order state changes. */
final class Fix44OrderRules implements OrderRules {
  private static final String ID_IS_USED = "this ClOrdID was used on this trading day";
  private static final String MAY_BE_LOST =
      "this order is older than your first Logon after the venue may have lost operations. It is"
          + " not live, and any earlier report on it is void";

  private final FixOrders orders;
  private final ExecutionReports reports;
  private final Losses losses;

  /** Whether an ambiguous or incomplete request is refused, as it is from service version 5. */
  private final boolean isExact;

  private final boolean keepsBytes;

  Fix44OrderRules(FixOrders orders, ExecutionReports reports, Losses losses, int version) {
    isExact = version >= FixService.RESETS;
    keepsBytes = version >= FixService.LOSSES;
    this.losses = losses;
    this.orders = orders;
    this.reports = reports;
  }

  @Override
  public void onNewOrder(FixSession session, FIXMessage message, Operation source) throws Refusal {
    Fields.required(message, TransactTime);
    String id = text(Fields.required(message, ClOrdID));
    boolean isResend = Fields.isYes(message, PossResend);
    FixOrder used = session.known(id);
    if (used != null) {
      if (isResend) {
        reports.state(used, id);
      } else {
        reports.duplicate(used, id, ID_IS_USED);
      }
      return;
    }
    String symbol = text(Fields.required(message, Symbol));
    char side = Fields.character(message, FIX44Tags.Side);
    boolean isLimit = Fields.character(message, OrdType) == Limit;
    long quantity = Fields.integer(message, OrderQty);
    long price = isLimit ? Fields.decimal(message, Price) : 0;
    FixOrder order = new FixOrder(orders.newId(), session, id, symbol, side);
    order.quantity = quantity;
    order.price = price;
    FIXValue account = message.valueOf(Account);
    order.account = account == null ? null : text(account);
    String problem = OrderTerms.whyUnsupported(message);
    if (problem == null && isExact) {
      problem = OrderTerms.whyAmbiguous(message);
    }
    if (problem != null) {
      reports.refused(order, UnsupportedOrderCharacteristic, problem);
    } else if (!OrderTerms.isSymbol(symbol)) {
      reports.refused(order, UnknownSymbol, "no symbol " + symbol + ": they are numbers here");
    } else if (losses.mayInclude(session, message)) {
      reports.refused(order, StaleOrder, MAY_BE_LOST);
    } else if (isResend && mayBeForgotten(session, message)) {
      reports.refused(order, StaleOrder, "too old to tell whether it was taken: see its reports");
    } else {
      if (isExact) {
        session.ids.latestMs =
            Math.max(session.ids.latestMs, Timestamps.epochMs(message, TransactTime));
      }
      long worst = side == Buy ? Long.MAX_VALUE : 1;
      enter(source, order, OrderTerms.type(message), isLimit ? price : worst);
      if (!order.isDone()) {
        orders.expireAt(order, expiryNs(session, message));
      }
    }
  }

  private String text(FIXValue value) {
    return keepsBytes ? Fields.text(value) : value.toString();
  }

  /** Returns whether an order may have been accepted although its ClOrdID is unknown. */
  private boolean mayBeForgotten(FixSession session, FIXMessage message) throws Refusal {

    return !session.ids.isComplete()
        || (isExact && session.ids.mayBeOfEarlierDay(Timestamps.epochMs(message, TransactTime)));
  }

  private static long expiryNs(FixSession session, FIXMessage message) throws Refusal {
    return session.policy.dayOrdersExpire() && OrderTerms.isDay(message)
        ? session.ids.dayEndNs()
        : 0;
  }

  private void enter(Operation source, FixOrder order, OrderType type, long limit) {
    Side side = order.side == Buy ? Side.BUY : Side.SELL;
    RejectReason reason = orders.enter(source, order, side, type, limit);
    boolean isKilled = reason == RejectReason.CANNOT_FILL;
    if (reason != RejectReason.NONE && !isKilled) {
      reports.refused(order, code(reason), reason.name());
      return;
    }
    order.session.ids.put(order.clOrdId, order);
    reports.status(order, New, null, null);
    if (isKilled) {
      reports.status(order, Canceled, null, reason.name());
    } else {
      orders.add(order);
      orders.follow(order);
    }
  }

  private static int code(RejectReason reason) {
    return switch (reason) {
      case TOO_MANY_SYMBOLS -> UnknownSymbol;
      case SYMBOL_HALTED -> ExchangeClosed;
      case BAD_QUANTITY -> IncorrectQuantity;
      default -> Other;
    };
  }

  @Override
  public void onCancel(FixSession session, FIXMessage message, Operation source) throws Refusal {
    FixOrder order = orderToChange(session, message, OrderCancelRequest);
    if (order != null) {
      String originalId = order.clOrdId;
      orders.cancel(source, order);
      order.clOrdId = text(message.valueOf(ClOrdID));
      session.ids.put(order.clOrdId, order);
      reports.status(order, Canceled, originalId, null);
    }
  }

  @Override
  public void onReplace(FixSession session, FIXMessage message, Operation source) throws Refusal {
    long quantity = Fields.integer(message, OrderQty);
    long price = Fields.decimal(message, Price);
    if (isExact) {
      Fields.required(message, Symbol);
      Fields.required(message, FIX44Tags.Side);
      Fields.required(message, OrdType);
    }
    FixOrder order = orderToChange(session, message, OrderCancelReplaceRequest);
    if (order == null) {
      return;
    }
    String id = text(message.valueOf(ClOrdID));
    String originalId = order.clOrdId;
    boolean keepsPriority = price == order.price && quantity <= order.quantity;
    String problem = null;
    if (order.expiryNs != 0 && order.expiryNs <= source.timestampNs()) {
      problem = "the order has expired";
    } else if (quantity <= order.filled) {
      problem = "OrderQty must be above CumQty, which is " + order.filled;
    } else if (!keepsPriority) {
      RejectReason reason = orders.replace(source, order, price, quantity - order.filled);
      problem = reason == RejectReason.NONE ? null : reason.name();
    } else if (quantity < order.quantity) {
      orders.reduce(source, order, order.quantity - quantity);
    }
    if (problem != null) {
      reports.cancelRejected(
          session, order, id, originalId, OrderCancelReplaceRequest, Other, problem);
      return;
    }
    orders.change(order, id, price, quantity);
    orders.expireAt(order, expiryNs(session, message));
    session.ids.put(id, order);
    reports.status(order, Replaced, originalId, null);
    if (!keepsPriority) {
      orders.follow(order);
    }
  }

  /**
   * Returns the live order that a cancel or replace request refers to.
   *
   * @param to the CxlRejResponseTo, which identifies the type of the request
   * @return null if this method has already responded, because the request is invalid or was
   *     processed before
   */
  private FixOrder orderToChange(FixSession session, FIXMessage message, char to) throws Refusal {
    Fields.required(message, TransactTime);
    String id = text(Fields.required(message, ClOrdID));
    String originalId = text(Fields.required(message, OrigClOrdID));
    FixOrder used = session.known(id);
    if (used != null && Fields.isYes(message, PossResend)) {
      reports.state(used, id);
      return null;
    }
    FixOrder order = session.known(originalId);
    int reason = Other;
    String problem;
    if (order == null || !(order.isDone() || order.isNamed(originalId))) {
      order = null;
      reason = UnknownOrder;
      problem = "no live order has this OrigClOrdID";
    } else if (used != null) {
      reason = DuplicateClOrdID;
      problem = ID_IS_USED;
    } else if (order.isDone()) {
      reason = TooLateToCancel;
      problem = "the order is done";
    } else if (isExact && OrderTerms.namesAnotherOrder(message, order)) {
      problem = "OrderID and OrigClOrdID name different orders";
    } else {
      problem = OrderTerms.whyInvalidChange(message, order, to == OrderCancelReplaceRequest);
      if (problem == null && isExact && to == OrderCancelReplaceRequest) {
        problem = OrderTerms.whyAmbiguous(message);
      }
    }
    if (problem == null) {
      return order;
    }
    reports.cancelRejected(session, order, id, originalId, to, reason, problem);
    return null;
  }
}
