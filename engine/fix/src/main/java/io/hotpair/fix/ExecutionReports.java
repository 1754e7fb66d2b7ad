package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecRestatementReasonValues.Market;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecTypeValues.OrderStatus;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecTypeValues.Restated;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.ExecTypeValues.Trade;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdRejReasonValues.DuplicateOrder;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Canceled;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Expired;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Rejected;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.ExecutionReport;
import static com.paritytrading.philadelphia.fix44.FIX44MsgTypes.OrderCancelReject;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Account;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.AvgPx;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.CopyMsgIndicator;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.CumQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.CxlRejReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.CxlRejResponseTo;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExecID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExecRestatementReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.ExecType;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.LastPx;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.LastQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.LeavesQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OnBehalfOfCompID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdRejReason;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrdStatus;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrderQty;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.OrigClOrdID;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Price;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Side;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.Symbol;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.TransactTime;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXTimestamp;
import java.util.concurrent.TimeUnit;

/** Sends execution reports to the order's session and to all drop-copy sessions. */
final class ExecutionReports {
  /**
   * The fields of a report that do not come from the order's state.
   *
   * @param type the ExecType
   * @param clOrdId the ClOrdID of the request, or null to use the order's latest ClOrdID
   * @param originalId the OrigClOrdID, or null
   * @param quantity the LastQty, or 0 if there is none
   * @param reasonTag the tag of the field that holds the reason code, or 0 if there is none
   * @param text a human-readable explanation, or null
   */
  private record Event(
      char type,
      String clOrdId,
      String originalId,
      long quantity,
      long price,
      int reasonTag,
      int reason,
      String text) {}

  private final FixOutput output;
  private final FixSessions sessions;
  private final FIXTimestamp time = new FIXTimestamp();
  private boolean isFix44;

  /** The latest ExecID. It counts the reports, and jumps after a loss of history. */
  private long count;

  ExecutionReports(FixOutput output, FixSessions sessions) {
    this.output = output;
    this.sessions = sessions;
  }

  void at(long timestampNs) {
    time.setEpochMilli(TimeUnit.NANOSECONDS.toMillis(timestampNs));
  }

  /** Sets whether reports include the reason codes that FIX 4.4 requires. */
  void fix44(boolean isInForce) {
    isFix44 = isInForce;
  }

  long count() {
    return count;
  }

  void count(long value) {
    count = value;
  }

  /** Reports that an order was accepted, replaced, cancelled or rejected, or has expired. */
  void status(FixOrder order, char status, String originalId, String text) {
    if (status == Canceled || status == Expired || status == Rejected) {
      order.end = status;
    }
    publish(order, new Event(status, null, originalId, 0, 0, 0, 0, text));
  }

  void fill(FixOrder order, long quantity, long price) {
    publish(order, new Event(Trade, null, null, quantity, price, 0, 0, null));
  }

  /** Reports that an order's quantity was reduced. */
  void restated(FixOrder order, String text) {
    int tag = isFix44 ? ExecRestatementReason : 0;
    publish(order, new Event(Restated, null, null, 0, 0, tag, Market, text));
  }

  /**
   * Reports that an order was rejected.
   *
   * @param reason the OrdRejReason
   */
  void refused(FixOrder order, int reason, String text) {
    order.end = Rejected;
    publish(order, new Event(Rejected, null, null, 0, 0, OrdRejReason, reason, text));
  }

  /** Rejects a new order because the given existing order already uses its ClOrdID. */
  void duplicate(FixOrder order, String clOrdId, String text) {
    publish(order, new Event(Rejected, clOrdId, null, 0, 0, OrdRejReason, DuplicateOrder, text));
  }

  /** Sends an order's current status to a session that has resent a request with PossResend. */
  void state(FixOrder order, String clOrdId) {
    write(order, false, new Event(OrderStatus, clOrdId, null, 0, 0, 0, 0, null));
    output.send(order.session);
  }

  private void publish(FixOrder order, Event event) {
    count++;
    write(order, false, event);
    output.send(order.session);
    for (FixSession copied : sessions.dropCopies()) {
      write(order, true, event);
      output.send(copied);
    }
  }

  private void write(FixOrder order, boolean isCopy, Event event) {
    FIXMessage report = output.begin(ExecutionReport);
    if (isCopy) {
      report.addField(OnBehalfOfCompID).setString(order.session.compId);
      report.addField(CopyMsgIndicator).setBoolean(true);
    }
    report.addField(OrderID).setInt(order.id);
    report.addField(ExecID).setInt(event.type == OrderStatus ? 0 : count);
    report.addField(ClOrdID).setString(event.clOrdId == null ? order.clOrdId : event.clOrdId);
    if (event.originalId != null) {
      report.addField(OrigClOrdID).setString(event.originalId);
    }
    report.addField(ExecType).setChar(event.type);
    report.addField(OrdStatus).setChar(order.status());
    if (event.reasonTag != 0) {
      report.addField(event.reasonTag).setInt(event.reason);
    }
    if (order.account != null) {
      report.addField(Account).setString(order.account);
    }
    report.addField(Symbol).setString(order.symbol);
    report.addField(Side).setChar(order.side);
    report.addField(OrderQty).setInt(order.quantity);
    if (order.price > 0) {
      price(report, Price, order.price);
    }
    if (event.quantity > 0) {
      report.addField(LastQty).setInt(event.quantity);
      price(report, LastPx, event.price);
    }
    report.addField(LeavesQty).setInt(order.left());
    report.addField(CumQty).setInt(order.filled);
    price(report, AvgPx, order.filled == 0 ? 0 : order.paid / order.filled);
    report.addField(TransactTime).setTimestampMillis(time);
    if (event.text != null) {
      output.text(event.text);
    }
  }

  private static void price(FIXMessage report, int tag, double price) {
    report.addField(tag).setFloat(price / Fields.ONE, Fields.DECIMALS);
  }

  /**
   * Rejects a cancel or replace request.
   *
   * @param order the order that the request refers to, or null if the order is unknown
   * @param to the CxlRejResponseTo, which identifies the type of the request
   * @param reason the CxlRejReason
   */
  void cancelRejected(
      FixSession session,
      FixOrder order,
      String id,
      String originalId,
      char to,
      int reason,
      String text) {
    FIXMessage reject = output.begin(OrderCancelReject);
    if (order == null) {
      reject.addField(OrderID).setString("NONE");
    } else {
      reject.addField(OrderID).setInt(order.id);
    }
    reject.addField(ClOrdID).setString(id);
    reject.addField(OrigClOrdID).setString(originalId);
    reject.addField(OrdStatus).setChar(order == null ? Rejected : order.status());
    reject.addField(CxlRejResponseTo).setChar(to);
    reject.addField(CxlRejReason).setInt(reason);
    output.text(text);
    output.send(session);
  }
}
