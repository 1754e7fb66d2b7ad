package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.OrderReportEncoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.TopOfBookEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Writes the answer to one operation. Every field is written every time, because before Hotpair's
 * rules version 8 the buffer holds an earlier answer.
 */
final class ReportWriter {
  /** The symbol id that means "unknown". */
  static final int NO_SYMBOL = -1;

  private final int maxFills;
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final OrderReportEncoder report = new OrderReportEncoder();
  private final TopOfBookEncoder top = new TopOfBookEncoder();
  private MutableDirectBuffer answer;
  private OrderReportEncoder.FillsEncoder fills;

  ReportWriter(int maxFills) {
    this.maxFills = maxFills;
  }

  /** Sets the buffer for the next answer. */
  void wrap(MutableDirectBuffer answer) {
    this.answer = answer;
  }

  /** Begins a report that may have fills. */
  void begin() {
    report.wrapAndApplyHeader(answer, 0, header);
    fills = report.fillsCount(maxFills);
  }

  void fill(long makerOrderId, long price, long quantity, long makerRemaining) {
    fills
        .next()
        .makerOrderId(makerOrderId)
        .price(price)
        .quantity(quantity)
        .makerRemaining(makerRemaining);
  }

  /** Completes the current report, and returns its length. */
  int entered(
      ReportStatus status,
      int symbolId,
      long orderId,
      long remaining,
      long cancelled,
      CancelReason reason) {
    report
        .orderId(orderId)
        .originalOrderId(0)
        .remaining(remaining)
        .cancelled(cancelled)
        .originalRemaining(0)
        .symbolId(symbolId)
        .status(status)
        .rejectReason(RejectReason.NONE)
        .cancelReason(reason);
    fills.resetCountToIndex();
    return report.limit();
  }

  /** Adds the replaced order's id and remaining quantity to a completed report. */
  void original(long orderId, long remaining) {
    report.originalOrderId(orderId).originalRemaining(remaining);
  }

  int rejected(int symbolId, long orderId, RejectReason reason) {
    begin();
    int length = entered(ReportStatus.REJECTED, symbolId, orderId, 0, 0, CancelReason.NONE);
    report.rejectReason(reason);
    return length;
  }

  /** Writes the report for a cancel or reduce operation, and returns its length. */
  int reduced(int symbolId, long orderId, long remaining, long cancelled, ReportStatus status) {
    begin();
    return entered(status, symbolId, orderId, remaining, cancelled, CancelReason.REQUESTED);
  }

  int symbolState(int symbolId, ReportStatus status) {
    begin();
    return entered(status, symbolId, 0, 0, 0, CancelReason.NONE);
  }

  /**
   * Writes the answer to a top-of-book request, and returns its length. The symbol id must be
   * valid.
   */
  int topOfBook(Book book, int symbolId) {
    SymbolBook symbol = book.symbolOrNull(symbolId);
    Levels levels = book.levels();
    int bid = symbol == null ? Levels.NONE : symbol.side(Side.BUY).best();
    int ask = symbol == null ? Levels.NONE : symbol.side(Side.SELL).best();
    boolean halted = symbol != null && symbol.halted();
    top.wrapAndApplyHeader(answer, 0, header)
        .bidPrice(bid == Levels.NONE ? 0 : levels.price(bid))
        .bidQuantity(bid == Levels.NONE ? 0 : levels.total(bid))
        .askPrice(ask == Levels.NONE ? 0 : levels.price(ask))
        .askQuantity(ask == Levels.NONE ? 0 : levels.total(ask))
        .symbolId(symbolId)
        .halted(halted ? BooleanType.YES : BooleanType.NO);
    return top.limit();
  }
}
