package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderReportDecoder;
import io.hotpair.engine.orderbook.sbe.RejectReason;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.TopOfBookDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
   * Adds an answer's fields to the members of a JSON object.
   *
   * @return false if the bytes are not a valid answer
   */
  boolean describe(DirectBuffer buffer, int offset, int length, Map<String, Object> members) {
    return switch (ANSWERS.templateId(buffer, offset, length)) {
      case OrderReportDecoder.TEMPLATE_ID ->
          report(new OrderReportDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      case TopOfBookDecoder.TEMPLATE_ID ->
          topOfBook(new TopOfBookDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      default -> false;
    };
  }

  private static boolean hasKnownValues(OrderReportDecoder report) {
    return report.statusRaw() >= ReportStatus.ACCEPTED.value()
        && report.statusRaw() <= ReportStatus.RESUMED.value()
        && report.rejectReasonRaw() <= RejectReason.BAD_OWNER.value()
        && report.cancelReasonRaw() <= CancelReason.LEVEL_FULL.value();
  }

  private static boolean report(OrderReportDecoder report, Map<String, Object> members) {
    if (!hasKnownValues(report)) {
      return false;
    }
    ReportStatus status = report.status();
    RejectReason rejectReason = report.rejectReason();
    CancelReason cancelReason = report.cancelReason();
    members.put("status", status);
    if (rejectReason != RejectReason.NONE) {
      members.put("reason", rejectReason);
    }
    OrderBookCodec.putUnless(ReportWriter.NO_SYMBOL, "symbol", report.symbolId(), members);
    OrderBookCodec.putUnless(0, "id", report.orderId(), members);
    if (status == ReportStatus.REPLACED) {
      members.put("originalId", report.originalOrderId());
      members.put("originalRemaining", report.originalRemaining());
    }
    if (status != ReportStatus.REJECTED && report.orderId() != 0) {
      members.put("remaining", report.remaining());
    }
    if (cancelReason != CancelReason.NONE) {
      members.put("cancelled", report.cancelled());
      members.put("cancelReason", cancelReason);
    }
    OrderReportDecoder.FillsDecoder fills = report.fills();
    if (fills.count() > 0) {
      List<Map<String, Object>> all = new ArrayList<>();
      while (fills.hasNext()) {
        fills.next();
        Map<String, Object> fill = new LinkedHashMap<>();
        fill.put("maker", fills.makerOrderId());
        fill.put("taker", report.orderId());
        fill.put("price", fills.price());
        fill.put("quantity", fills.quantity());
        fill.put("makerRemaining", fills.makerRemaining());
        all.add(fill);
      }
      members.put("fills", all);
    }
    return true;
  }

  private static boolean topOfBook(TopOfBookDecoder top, Map<String, Object> members) {
    if (top.haltedRaw() > 1) {
      return false;
    }
    members.put("status", "TOP");
    members.put("symbol", top.symbolId());
    if (top.bidPrice() != 0) {
      members.put("bidPrice", top.bidPrice());
      members.put("bidQuantity", top.bidQuantity());
    }
    if (top.askPrice() != 0) {
      members.put("askPrice", top.askPrice());
      members.put("askQuantity", top.askQuantity());
    }
    members.put("halted", top.halted() == BooleanType.YES);
    return true;
  }
}
