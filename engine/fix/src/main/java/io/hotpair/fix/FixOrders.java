package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Canceled;
import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.OrdStatusValues.Expired;

import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/** Submits the orders of FIX sessions to the book, and tracks them while they are live. */
final class FixOrders {
  /** The first order id for FIX sessions. All higher ids also belong to FIX sessions. */
  static final long FIRST_ID = 1L << 52;

  /** Bounds the work of one callback, so that a full book cannot stall both nodes. */
  static final int MAX_EXPIRIES = 1024;

  private final OrderBookService book;
  private final Expiries expiries;

  private final ExecutionReports reports;
  private final OrderCommands commands = new OrderCommands();
  private final BookOperation operation = new BookOperation();
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final OrderReportDecoder report = new OrderReportDecoder();
  private final Long2ObjectHashMap<FixOrder> orders = new Long2ObjectHashMap<>();
  private long nextId = FIRST_ID;

  /** The first id after the latest loss of history, or 0. */
  private long firstIdAfterLoss;

  FixOrders(OrderBookService book, ExecutionReports reports, Expiries expiries) {
    this.expiries = expiries;
    this.book = book;
    this.reports = reports;
  }

  long newId() {
    return nextId++;
  }

  /** Submits a new order to the book. Returns the reject reason, or {@code NONE} if accepted. */
  RejectReason enter(Operation source, FixOrder order, Side side, OrderType type, long price) {
    int symbolId = Integer.parseInt(order.symbol);
    return offer(
        source,
        commands.newOrder(
            operation.command, 0, symbolId, order.id, side, type, price, order.quantity));
  }

  void cancel(Operation source, FixOrder order) {
    offer(source, commands.cancelOrder(operation.command, 0, order.id));
    remove(order);
  }

  /** Reduces an order's quantity. The order keeps its time priority. */
  void reduce(Operation source, FixOrder order, long quantity) {
    offer(source, commands.reduceOrder(operation.command, 0, order.id, quantity));
  }

  /**
   * Replaces an order, which loses its time priority. The given quantity is the new open quantity.
   */
  RejectReason replace(Operation source, FixOrder order, long price, long quantity) {
    return offer(
        source, commands.replaceOrder(operation.command, 0, order.id, order.id, price, quantity));
  }

  /** Removes a batch of the orders whose time has come. */
  void expire(long nowNs) {
    for (int i = 0; i < MAX_EXPIRIES; i++) {
      FixOrder order = expiries.due(nowNs);
      if (order == null) {
        return;
      }
      book.onOperation(
          operation.at(nowNs, commands.cancelOrder(operation.command, 0, order.id)), answer);
      remove(order);
      if (order.id < firstIdAfterLoss) {
        reports.status(order, Canceled, null, "the venue may have lost operations on this order");
      } else {
        reports.status(order, Expired, null, null);
      }
    }
  }

  /**
   * Starts a new range of ids, and cancels all live orders, because the lost history may have
   * filled or cancelled any of them. They end as if they had expired, in bounded batches.
   *
   * <p>The range follows from the time, because a lost history may have started a range too. No
   * history takes more than one order a microsecond, and the ids stay exact as doubles.
   */
  void onLoss(long nowNs) {
    nextId = Math.max(nextId, FIRST_ID + TimeUnit.NANOSECONDS.toMicros(nowNs));
    firstIdAfterLoss = nextId;
    expiries.clear();
    for (FixOrder order : orders.values()) {
      order.expiryNs = nowNs;
      expiries.add(order);
    }
    expire(nowNs);
    expiries.schedule();
  }

  /** Passes any client's operation to the book. Nothing trades while expired orders remain. */
  int apply(Operation command, MutableDirectBuffer result) {
    return expiries.due(command.timestampNs()) == null
        ? book.onOperation(command, result)
        : book.onOperationWithoutTrading(command, result);
  }

  /** Sets when a live order expires, or 0 for never. */
  void expireAt(FixOrder order, long expiryNs) {
    if (order.expiryNs != expiryNs) {
      expiries.remove(order);
      order.expiryNs = expiryNs;
      expiries.add(order);
      expiries.schedule();
    }
  }

  private RejectReason offer(Operation source, int length) {
    apply(operation.wrap(source, length), answer);
    report.wrapAndApplyHeader(answer, 0, header);
    return report.rejectReason();
  }

  /**
   * Handles the book's answer to a non-FIX client, whose operation may have affected FIX orders.
   */
  void onNonFixAnswer(DirectBuffer bytes) {
    if (orders.isEmpty() || header.wrap(bytes, 0).templateId() != OrderReportDecoder.TEMPLATE_ID) {
      return;
    }
    report.wrapAndApplyHeader(bytes, 0, header);
    long id = report.originalOrderId() == 0 ? report.orderId() : report.originalOrderId();
    FixOrder order = report.status() == ReportStatus.REJECTED ? null : orders.get(id);
    if (order != null) {
      onNonFixChange(order);
    }
    follow(null);
  }

  private void onNonFixChange(FixOrder order) {
    if (report.status() == ReportStatus.REDUCED) {
      order.quantity -= report.cancelled();
      reports.restated(order, "reduced by the operator");
    } else {
      remove(order);
      reports.status(order, Canceled, null, "taken over by the operator");
    }
  }

  /**
   * Sends execution reports for all fills in the book's last answer.
   *
   * @param taker the incoming order, or null if that order did not come from a FIX session
   */
  void follow(FixOrder taker) {
    for (OrderReportDecoder.FillsDecoder fill : report.fills()) {
      long quantity = fill.quantity();
      long price = fill.price();
      if (taker != null) {
        fill(taker, quantity, price);
      }
      FixOrder maker = orders.get(fill.makerOrderId());
      if (maker != null) {
        fill(maker, quantity, price);
      }
    }
    if (taker != null && report.cancelReason() != CancelReason.NONE) {
      remove(taker);
      reports.status(taker, Canceled, null, report.cancelReason().name());
    }
  }

  private void fill(FixOrder order, long quantity, long price) {
    order.filled += quantity;
    order.paid += (double) quantity * price;
    if (order.left() == 0) {
      remove(order);
    }
    reports.fill(order, quantity, price);
  }

  /** Starts tracking an order that may rest in the book. */
  void add(FixOrder order) {
    orders.put(order.id, order);
    expiries.add(order);
    order.session.orders.put(order.clOrdId, order);
  }

  private void remove(FixOrder order) {
    orders.remove(order.id);
    expiries.remove(order);
    order.session.orders.remove(order.clOrdId);
  }

  /** Updates an order's ClOrdID, price and quantity after a successful replace. */
  void change(FixOrder order, String clOrdId, long price, long quantity) {
    remove(order);
    order.clOrdId = clOrdId;
    order.price = price;
    order.quantity = quantity;
    add(order);
  }

  long nextId() {
    return nextId;
  }

  long firstIdAfterLoss() {
    return firstIdAfterLoss;
  }

  /** Clears all orders and sets the ids from a snapshot. The caller then adds the orders. */
  void restore(long next, long firstAfterLoss) {
    nextId = next;
    firstIdAfterLoss = firstAfterLoss;
    orders.clear();
    expiries.clear();
  }
}
