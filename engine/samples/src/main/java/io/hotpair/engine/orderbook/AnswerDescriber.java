package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.TopOfBookDecoder;
import org.agrona.DirectBuffer;

/** Renders answers as JSON objects. */
final class AnswerDescriber {
  private static final MessageForm ANSWERS =
      new MessageForm(OrderReportDecoder.SCHEMA_ID, OrderReportDecoder.SCHEMA_VERSION)
          .with(
              OrderReportDecoder.TEMPLATE_ID,
              OrderReportDecoder.BLOCK_LENGTH,
              OrderReportDecoder.FillsDecoder.sbeBlockLength())
          .with(TopOfBookDecoder.TEMPLATE_ID, TopOfBookDecoder.BLOCK_LENGTH);

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();

  /**
   * Appends an answer as JSON.
   *
   * @return false if the bytes are not a valid answer, in which case partial JSON may have been
   *     appended
   */
  boolean describe(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    return switch (ANSWERS.templateId(buffer, offset, length)) {
      case OrderReportDecoder.TEMPLATE_ID ->
          report(new OrderReportDecoder().wrapAndApplyHeader(buffer, offset, header), json);
      case TopOfBookDecoder.TEMPLATE_ID ->
          topOfBook(new TopOfBookDecoder().wrapAndApplyHeader(buffer, offset, header), json);
      default -> false;
    };
  }

  private static boolean hasKnownValues(OrderReportDecoder report) {
    return report.statusRaw() >= ReportStatus.ACCEPTED.value()
        && report.statusRaw() <= ReportStatus.RESUMED.value()
        && report.rejectReasonRaw() <= RejectReason.BAD_OWNER.value()
        && report.cancelReasonRaw() <= CancelReason.LEVEL_FULL.value();
  }

  private static boolean report(OrderReportDecoder report, StringBuilder json) {
    if (!hasKnownValues(report)) {
      return false;
    }
    JsonObject object = new JsonObject(json);
    ReportStatus status = report.status();
    RejectReason rejectReason = report.rejectReason();
    CancelReason cancelReason = report.cancelReason();
    object.text("status", status.name());
    if (rejectReason != RejectReason.NONE) {
      object.text("reason", rejectReason.name());
    }
    object
        .numberUnless(ReportWriter.NO_SYMBOL, "symbol", report.symbolId())
        .numberUnless(0, "id", report.orderId());
    if (status == ReportStatus.REPLACED) {
      object.number("originalId", report.originalOrderId());
      object.number("originalRemaining", report.originalRemaining());
    }
    if (status != ReportStatus.REJECTED && report.orderId() != 0) {
      object.number("remaining", report.remaining());
    }
    if (cancelReason != CancelReason.NONE) {
      object.number("cancelled", report.cancelled()).text("cancelReason", cancelReason.name());
    }
    OrderReportDecoder.FillsDecoder fills = report.fills();
    if (fills.count() > 0) {
      object.beginArray("fills");
      while (fills.hasNext()) {
        fills.next();
        object
            .beginElement()
            .number("maker", fills.makerOrderId())
            .number("taker", report.orderId())
            .number("price", fills.price())
            .number("quantity", fills.quantity())
            .number("makerRemaining", fills.makerRemaining())
            .end();
      }
      object.endArray();
    }
    object.end();
    return true;
  }

  private static boolean topOfBook(TopOfBookDecoder top, StringBuilder json) {
    if (top.haltedRaw() > 1) {
      return false;
    }
    JsonObject object = new JsonObject(json);
    object.text("status", "TOP").number("symbol", top.symbolId());
    if (top.bidPrice() != 0) {
      object.number("bidPrice", top.bidPrice()).number("bidQuantity", top.bidQuantity());
    }
    if (top.askPrice() != 0) {
      object.number("askPrice", top.askPrice()).number("askQuantity", top.askQuantity());
    }
    object.flag("halted", top.halted() == BooleanType.YES).end();
    return true;
  }
}
