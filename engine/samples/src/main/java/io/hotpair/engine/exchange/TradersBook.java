package io.hotpair.engine.exchange;

import io.hotpair.engine.orderbook.BookView;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderEncoder;
import io.hotpair.engine.orderbook.sbe.OpenOrdersEncoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportEncoder;
import io.hotpair.engine.orderbook.sbe.QueryOrdersDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Passes permitted operations to the sample order book, and tracks each trader's open orders. Those
 * sets follow from the book, so they need no place of their own in the digest or the snapshot.
 */
final class TradersBook {
  /** The book's service version that has owners and outputs. */
  private static final int BOOK_VERSION = 2;

  /** The sender of the operator's operations, and of the exchange's own cancellations. */
  private static final long EXCHANGE = 0;

  private final OrderBookService book = new OrderBookService();
  private final BookView view = book.view();
  private final BookOperation request = new BookOperation();
  private final OrderCommands commands = new OrderCommands();
  private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
  private final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
  private final NewOwnedOrderEncoder ownedOrder = new NewOwnedOrderEncoder();
  private final OrderReportEncoder rejection = new OrderReportEncoder();
  private final OrderReportDecoder report = new OrderReportDecoder();
  private final QueryOrdersDecoder ordersQuery = new QueryOrdersDecoder();
  private final OpenOrdersEncoder orders = new OpenOrdersEncoder();
  private final MutableDirectBuffer unsentAnswer = new ExpandableArrayBuffer();
  private final List<Trader> traders;

  TradersBook(List<Trader> traders) {
    this.traders = traders;
  }

  void start(ServiceContext context) {
    book.onStart(context);
    book.onRulesVersion(BOOK_VERSION);
  }

  /**
   * Applies a permitted operation, and returns the length of its answer.
   *
   * @param trader the sender, or null for the operator.
   */
  int apply(Trader trader, Operation operation, MutableDirectBuffer answer) {
    long sender = trader == null ? EXCHANGE : trader.id();
    int length = operation.length();
    operation.buffer().getBytes(operation.offset(), request.buffer(), 0, length);
    if (Permissions.templateOf(operation) == NewOrderDecoder.TEMPLATE_ID) {
      // A NewOwnedOrder is a NewOrder that is followed by the owner, who receives its fills.
      length =
          ownedOrder.wrapAndApplyHeader(request.buffer(), 0, headerEncoder).owner(sender).limit();
    }
    return submit(sender, length, answer);
  }

  /** Cancels a trader's orders. The book reports each cancellation in the trader's outputs. */
  void cancelAll(Trader trader) {
    // Sort the ids, because a set that was rebuilt from a snapshot may iterate in another order.
    for (long orderId : trader.openOrders().stream().sorted().toList()) {
      submit(EXCHANGE, commands.cancelOrder(request.buffer(), 0, orderId), unsentAnswer);
    }
  }

  private int submit(long sender, int length, MutableDirectBuffer answer) {
    int answerLength = book.onOperation(request.of(sender, length), answer);
    if (headerDecoder.wrap(answer, 0).templateId() == OrderReportDecoder.TEMPLATE_ID) {
      report.wrapAndApplyHeader(answer, 0, headerDecoder);
      track(report.orderId());
      track(report.originalOrderId());
      for (OrderReportDecoder.FillsDecoder fill : report.fills()) {
        track(fill.makerOrderId());
      }
    }
    return answerLength;
  }

  private void track(long orderId) {
    if (orderId == 0) { // a report's value for "no order"
      return;
    }
    Trader owner = traders.get((int) Trader.ownerOf(orderId) - 1);
    if (view.remaining(orderId) > 0) {
      owner.openOrders().add(orderId);
    } else {
      owner.openOrders().remove(orderId);
    }
  }

  /** Answers {@code QueryDepth}, and returns the answer's length. */
  int depth(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return book.onQuery(query, offset, length, answer);
  }

  /** Answers a trader's {@code QueryOrders}, and returns the answer's length. */
  int ordersOf(Trader trader, DirectBuffer query, int offset, MutableDirectBuffer answer) {
    int symbolId = ordersQuery.wrapAndApplyHeader(query, offset, headerDecoder).symbolId();
    List<Long> ids =
        trader.openOrders().stream().filter(id -> view.symbolId(id) == symbolId).sorted().toList();
    OpenOrdersEncoder.OrdersEncoder list =
        orders
            .wrapAndApplyHeader(answer, 0, headerEncoder)
            .symbolId(symbolId)
            .ordersCount(ids.size());
    for (long id : ids) {
      list.next()
          .orderId(id)
          .price(view.price(id))
          .remaining(view.remaining(id))
          .side(view.side(id));
    }
    return orders.limit();
  }

  /** Writes a rejection that names no order and no symbol, and returns its length. */
  int reject(RejectReason reason, MutableDirectBuffer answer) {
    rejection
        .wrapAndApplyHeader(answer, 0, headerEncoder)
        .symbolId(-1)
        .status(ReportStatus.REJECTED)
        .rejectReason(reason)
        .cancelReason(CancelReason.NONE)
        .fillsCount(0);
    return rejection.limit();
  }

  long digest() {
    return book.digest();
  }

  void writeSnapshot(SnapshotOutput output) {
    book.writeSnapshot(output);
  }

  void readSnapshot(SnapshotInput input) {
    book.readSnapshot(input);
    traders.forEach(trader -> trader.openOrders().clear());
    for (int symbolId = 0; symbolId < view.symbolsEnd(); symbolId++) {
      view.forEachOrder(symbolId, Side.BUY, (orderId, price, remaining) -> track(orderId));
      view.forEachOrder(symbolId, Side.SELL, (orderId, price, remaining) -> track(orderId));
    }
  }
}
