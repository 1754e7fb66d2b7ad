package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.ExecutionEncoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.OwnerEvent;
import io.hotpair.engine.orderbook.sbe.OwnerReportEncoder;
import io.hotpair.engine.orderbook.sbe.PriceLevelEncoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.TradeEncoder;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Publishes the book's outputs to its streams and to the owners of orders. For each operation that
 * changes orders, call {@link #begin}, then report the changes, then call {@link #end}. Nothing is
 * published until the active service version supports outputs.
 */
final class BookOutputs {
  static final int TRADES = 1;
  static final int BOOK = 2;
  static final int EXECUTIONS = 3;

  /**
   * The maximum number of fills per execution message, which keeps it well below the output limit.
   */
  private static final int MAX_FILLS = 1000;

  /**
   * The maximum number of fills per execution message if the operation arrived over a link. This
   * keeps the message within the default operation length of the downstream component.
   */
  private static final int MAX_LINK_FILLS = 32;

  private static final int EXECUTION_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + ExecutionEncoder.BLOCK_LENGTH
          + ExecutionEncoder.FillsEncoder.HEADER_SIZE
          + MAX_FILLS * ExecutionEncoder.FillsEncoder.sbeBlockLength();

  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final TradeEncoder trade = new TradeEncoder();
  private final PriceLevelEncoder level = new PriceLevelEncoder();
  private final OwnerReportEncoder report = new OwnerReportEncoder();
  private final ExecutionEncoder execution = new ExecutionEncoder();
  private final UnsafeBuffer executionBuffer = new UnsafeBuffer(new byte[EXECUTION_LENGTH]);
  private ServiceContext context;
  private Outputs outputs;
  private boolean isEnabled;

  /** Whether the current operation arrived over a link, in which case its answer is discarded. */
  private boolean isLink;

  private Book book;

  private long orderId;
  private int symbolId;
  private Side side;
  private long price;
  private long owner;
  private boolean notifiesOwner;
  private long originalOrderId;
  private ExecutionEncoder.FillsEncoder fills;
  private int fillCount;

  private Side changedSide;
  private long changedPrice;

  /** Opens the output streams. Call this once, before any operation is applied. */
  void start(ServiceContext serviceContext) {
    context = serviceContext;
    outputs = serviceContext.outputs("trades", "book", "executions");
  }

  /** Sets whether the active service version supports outputs. */
  void enable(boolean isInForce) {
    isEnabled = outputs != null && isInForce;
  }

  /** Sets the session that offered the next operation. */
  void by(long session) {
    isLink = isEnabled && !context.link(session).isEmpty();
  }

  void book(Book next) {
    book = next;
  }

  /**
   * Starts the outputs for an operation that enters or changes an order.
   *
   * @param isOtherSession whether the order was entered by a different session. The owner does not
   *     see the answer in that case, or if the operation arrived over a link, and receives reports
   *     instead.
   */
  void begin(
      long id, int symbol, Side orderSide, long limit, long orderOwner, boolean isOtherSession) {
    if (!isEnabled) {
      return;
    }
    orderId = id;
    symbolId = symbol;
    side = orderSide;
    price = limit;
    owner = orderOwner;
    notifiesOwner = (isOtherSession || isLink) && orderOwner != Orders.NO_OWNER;
    originalOrderId = 0;
    changedSide = null;
    beginExecution();
  }

  /** Records that the current order replaces an order that was just removed. */
  void replaces(long original, long originalPrice, long quantity) {
    if (!isEnabled) {
      return;
    }
    originalOrderId = original;
    change(side, originalPrice);
    if (notifiesOwner) {
      ownerReport(original, side, OwnerEvent.REPLACED, CancelReason.NONE)
          .otherOrderId(orderId)
          .price(price)
          .quantity(quantity)
          .remaining(quantity);
      outputs.toOwner(owner, report.limit());
    }
  }

  /**
   * Records a fill of the current order against a resting order. Call this before changing the
   * book.
   */
  void fill(int maker, long quantity, long makerRemaining, long remaining) {
    if (!isEnabled) {
      return;
    }
    Orders orders = book.orders();
    long makerId = orders.id(maker);
    long makerOwner = orders.owner(maker);
    long makerPrice = orders.price(maker);
    Side makerSide = orders.side(maker);
    change(makerSide, makerPrice);
    trade
        .wrapAndApplyHeader(outputs.buffer(), 0, header)
        .makerOrderId(makerId)
        .takerOrderId(orderId)
        .price(makerPrice)
        .quantity(quantity)
        .symbolId(symbolId)
        .takerSide(side);
    outputs.toStream(TRADES, trade.limit());
    if (makerOwner != Orders.NO_OWNER) {
      publishFill(makerOwner, makerId, makerSide, orderId, makerPrice, quantity, makerRemaining);
    }
    if (notifiesOwner) {
      publishFill(owner, orderId, side, makerId, makerPrice, quantity, remaining);
    }
    if (fillCount == (isLink ? MAX_LINK_FILLS : MAX_FILLS)) {
      ReportStatus status = originalOrderId == 0 ? ReportStatus.ACCEPTED : ReportStatus.REPLACED;
      endExecution(status, remaining + quantity, 0, CancelReason.NONE, false);
      beginExecution();
    }
    fillCount++;
    fills
        .next()
        .makerOrderId(makerId)
        .makerOwner(makerOwner)
        .price(makerPrice)
        .quantity(quantity)
        .makerRemaining(makerRemaining);
  }

  /** Publishes the remaining outputs of the current operation. */
  void end(ReportStatus status, long remaining, long cancelled, CancelReason reason) {
    if (!isEnabled) {
      return;
    }
    if (remaining > 0 || reason == CancelReason.REQUESTED) {
      change(side, price);
    }
    publishChange();
    if (notifiesOwner && cancelled > 0) {
      OwnerEvent event = remaining == 0 ? OwnerEvent.CANCELLED : OwnerEvent.REDUCED;
      ownerReport(orderId, side, event, reason)
          .otherOrderId(0)
          .price(price)
          .quantity(cancelled)
          .remaining(remaining);
      outputs.toOwner(owner, report.limit());
    }
    endExecution(status, remaining, cancelled, reason, true);
  }

  /**
   * Publishes the rejection of an order that arrived over a link. A link discards answers, so the
   * sender and the owner need these outputs instead. Does nothing for other orders.
   *
   * @param original the id of the order that was to be replaced, or 0
   */
  void refuse(long id, long original, int symbol, Side orderSide, long limit, long orderOwner) {
    if (!isLink) {
      return;
    }
    orderId = id;
    originalOrderId = original;
    symbolId = symbol;
    side = orderSide;
    price = limit;
    owner = orderOwner;
    if (owner >= 0) {
      ownerReport(id, side, OwnerEvent.REJECTED, CancelReason.NONE)
          .otherOrderId(original)
          .price(price)
          .quantity(0)
          .remaining(0);
      outputs.toOwner(owner, report.limit());
    }
    beginExecution();
    endExecution(ReportStatus.REJECTED, 0, 0, CancelReason.NONE, true);
  }

  private void beginExecution() {
    execution.wrapAndApplyHeader(executionBuffer, 0, header);
    fills = execution.fillsCount(MAX_FILLS);
    fillCount = 0;
  }

  private void endExecution(
      ReportStatus status, long remaining, long cancelled, CancelReason reason, boolean isLast) {
    execution
        .orderId(orderId)
        .originalOrderId(originalOrderId)
        .owner(owner)
        .price(price)
        .remaining(remaining)
        .cancelled(cancelled)
        .symbolId(symbolId)
        .side(side)
        .status(status)
        .cancelReason(reason)
        .last(isLast ? BooleanType.YES : BooleanType.NO);
    fills.resetCountToIndex();
    int length = execution.limit();
    MutableDirectBuffer buffer = outputs.buffer();
    buffer.putBytes(0, executionBuffer, 0, length);
    outputs.toStream(EXECUTIONS, length);
  }

  private OwnerReportEncoder ownerReport(
      long id, Side orderSide, OwnerEvent event, CancelReason reason) {
    return report
        .wrapAndApplyHeader(outputs.buffer(), 0, header)
        .orderId(id)
        .symbolId(symbolId)
        .side(orderSide)
        .what(event)
        .cancelReason(reason);
  }

  private void publishFill(
      long to, long id, Side orderSide, long other, long at, long quantity, long remaining) {
    ownerReport(id, orderSide, OwnerEvent.FILLED, CancelReason.NONE)
        .otherOrderId(other)
        .price(at)
        .quantity(quantity)
        .remaining(remaining);
    outputs.toOwner(to, report.limit());
  }

  /**
   * Marks a price level as changed. Consecutive changes to one level are published as one update.
   */
  private void change(Side levelSide, long levelPrice) {
    if (changedSide != levelSide || changedPrice != levelPrice) {
      publishChange();
      changedSide = levelSide;
      changedPrice = levelPrice;
    }
  }

  private void publishChange() {
    if (changedSide == null) {
      return;
    }
    int found = book.symbol(symbolId).side(changedSide).find(changedPrice);
    level
        .wrapAndApplyHeader(outputs.buffer(), 0, header)
        .price(changedPrice)
        .quantity(found == Levels.NONE ? 0 : book.levels().total(found))
        .symbolId(symbolId)
        .side(changedSide);
    outputs.toStream(BOOK, level.limit());
    changedSide = null;
  }
}
