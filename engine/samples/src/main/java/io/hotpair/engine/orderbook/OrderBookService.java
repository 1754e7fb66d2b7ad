package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.QueryTopDecoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The reference trading engine: order books with price-time priority for many symbols.
 *
 * <p>An operation is one message of {@code orderbook.xml}, encoded by {@link OrderCommands}. The
 * answer is a {@code TopOfBook}, or an {@code OrderReport} that lists every fill. Invalid bytes are
 * rejected with the reason MALFORMED. A rejected operation changes neither the state nor the
 * digest.
 *
 * <p>The service checks an operation in this order: encoding, existence of the order (for cancel,
 * reduce and replace), symbol, order id, price, quantity, halt, duplicate id, capacity for orders,
 * and finally the conditions of the order type.
 *
 * <p>Not thread-safe. The service allocates nothing per operation once its tables have grown to fit
 * the live orders, levels and symbols.
 */
public final class OrderBookService implements ReplicatedService {
  /** The first service version in which orders can have owners and the book publishes outputs. */
  private static final int OUTPUTS_VERSION = 2;

  private final OrderBookSettings settings;
  private final NewOrderDecoder newOrder = new NewOrderDecoder();
  private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
  private final ReduceOrderDecoder reduceOrder = new ReduceOrderDecoder();
  private final ReplaceOrderDecoder replaceOrder = new ReplaceOrderDecoder();
  private final HaltSymbolDecoder haltSymbol = new HaltSymbolDecoder();
  private final ResumeSymbolDecoder resumeSymbol = new ResumeSymbolDecoder();
  private final QueryTopDecoder queryTop = new QueryTopDecoder();
  private final NewOwnedOrderDecoder newOwnedOrder = new NewOwnedOrderDecoder();
  private final ReportWriter report;
  private final BookOutputs outputs = new BookOutputs();
  private final DepthPages depth = new DepthPages();
  private int rules = 1;
  private MatchingEngine engine;

  /** Creates an empty service with {@link OrderBookSettings#DEFAULT}. */
  public OrderBookService() {
    this(OrderBookSettings.DEFAULT);
  }

  /** Creates an empty service with the given limits. */
  public OrderBookService(OrderBookSettings settings) {
    this.settings = settings;
    report = new ReportWriter(settings.maxFills());
    engine = new MatchingEngine(new Book(settings), report, outputs);
  }

  /** Returns a read-only view that always reflects the current state of this service. */
  public BookView view() {
    return new BookView(this);
  }

  Book book() {
    return engine.book();
  }

  @Override
  public int rulesVersion() {
    return OUTPUTS_VERSION;
  }

  @Override
  public void onRulesVersion(int version) {
    rules = version;
    outputs.enable(rules >= OUTPUTS_VERSION);
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs.start(context);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    report.wrap(answer);
    DirectBuffer buffer = operation.buffer();
    int offset = operation.offset();
    int templateId = OperationForm.OPERATIONS.templateId(buffer, offset, operation.length());
    if (templateId == MessageForm.NONE
        || (rules < OUTPUTS_VERSION && templateId == NewOwnedOrderDecoder.TEMPLATE_ID)) {
      return report.rejected(ReportWriter.NO_SYMBOL, 0, RejectReason.MALFORMED);
    }
    engine.by(operation.sessionId());
    return dispatch(templateId, buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
  }

  /**
   * Applies an operation like {@link #onOperation}, but rejects an order or a replace as if its
   * symbol were halted. This is for a service that wraps the book.
   */
  public int onOperationWithoutTrading(Operation operation, MutableDirectBuffer answer) {
    engine.haltAll(true);
    try {
      return onOperation(operation, answer);
    } finally {
      engine.haltAll(false);
    }
  }

  private int dispatch(int templateId, DirectBuffer buffer, int offset) {
    switch (templateId) {
      case NewOrderDecoder.TEMPLATE_ID:
        return onNewOrder(buffer, offset, Orders.NO_OWNER);
      case NewOwnedOrderDecoder.TEMPLATE_ID:
        newOwnedOrder.wrap(
            buffer, offset, NewOwnedOrderDecoder.BLOCK_LENGTH, NewOwnedOrderDecoder.SCHEMA_VERSION);
        return onNewOrder(buffer, offset, newOwnedOrder.owner());
      case CancelOrderDecoder.TEMPLATE_ID:
        cancelOrder.wrap(
            buffer, offset, CancelOrderDecoder.BLOCK_LENGTH, CancelOrderDecoder.SCHEMA_VERSION);
        return engine.cancelOrder(cancelOrder.orderId());
      case ReduceOrderDecoder.TEMPLATE_ID:
        reduceOrder.wrap(
            buffer, offset, ReduceOrderDecoder.BLOCK_LENGTH, ReduceOrderDecoder.SCHEMA_VERSION);
        return engine.reduceOrder(reduceOrder.orderId(), reduceOrder.quantity());
      case ReplaceOrderDecoder.TEMPLATE_ID:
        replaceOrder.wrap(
            buffer, offset, ReplaceOrderDecoder.BLOCK_LENGTH, ReplaceOrderDecoder.SCHEMA_VERSION);
        return engine.replaceOrder(
            replaceOrder.orderId(),
            replaceOrder.newOrderId(),
            replaceOrder.price(),
            replaceOrder.quantity());
      case HaltSymbolDecoder.TEMPLATE_ID:
        haltSymbol.wrap(
            buffer, offset, HaltSymbolDecoder.BLOCK_LENGTH, HaltSymbolDecoder.SCHEMA_VERSION);
        return engine.halt(haltSymbol.symbolId(), true);
      case ResumeSymbolDecoder.TEMPLATE_ID:
        resumeSymbol.wrap(
            buffer, offset, ResumeSymbolDecoder.BLOCK_LENGTH, ResumeSymbolDecoder.SCHEMA_VERSION);
        return engine.halt(resumeSymbol.symbolId(), false);
      case QueryTopDecoder.TEMPLATE_ID:
        queryTop.wrap(buffer, offset, QueryTopDecoder.BLOCK_LENGTH, QueryTopDecoder.SCHEMA_VERSION);
        return engine.queryTop(queryTop.symbolId());
      default:
        throw new IllegalStateException("template " + templateId + " is decoded but not handled");
    }
  }

  /**
   * Handles a new order. {@code NewOwnedOrder} starts with the same fields as {@code NewOrder}, so
   * one decoder reads both.
   */
  private int onNewOrder(DirectBuffer buffer, int offset, long owner) {
    newOrder.wrap(buffer, offset, NewOrderDecoder.BLOCK_LENGTH, NewOrderDecoder.SCHEMA_VERSION);
    Side side = OperationForm.sideOrNull(newOrder.sideRaw());
    OrderType orderType = OperationForm.orderTypeOrNull(newOrder.orderTypeRaw());
    if (side == null || orderType == null) {
      return report.rejected(ReportWriter.NO_SYMBOL, 0, RejectReason.MALFORMED);
    }
    return engine.newOrder(
        newOrder.symbolId(),
        newOrder.orderId(),
        side,
        orderType,
        newOrder.price(),
        newOrder.quantity(),
        owner);
  }

  /** Answers {@code QueryDepth}, for any sender. */
  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    return depth.answer(book(), query, offset, length, answer);
  }

  @Override
  public long digest() {
    return engine.book().digest();
  }

  @Override
  public void writeSnapshot(SnapshotOutput output) {
    new BookSnapshotWriter(engine.book(), output).write();
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the snapshot is rejected, the state remains unchanged. A snapshot taken with different
   * limits is also rejected, because the service would then answer differently.
   */
  @Override
  public void readSnapshot(SnapshotInput input) {
    BookSnapshotReader reader = new BookSnapshotReader(settings);
    while (input.poll(reader)) {
      // Each poll passes one frame to the reader.
    }
    engine = new MatchingEngine(reader.finish(), report, outputs);
  }
}
