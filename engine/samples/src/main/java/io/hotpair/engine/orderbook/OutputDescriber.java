package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OwnerEvent;
import io.hotpair.engine.orderbook.sbe.OwnerReportDecoder;
import io.hotpair.engine.orderbook.sbe.PriceLevelDecoder;
import io.hotpair.engine.orderbook.sbe.TradeDecoder;
import org.agrona.DirectBuffer;

/** Renders the book's outputs as JSON objects. */
final class OutputDescriber {
  private static final MessageForm OUTPUTS =
      new MessageForm(TradeDecoder.SCHEMA_ID, TradeDecoder.SCHEMA_VERSION)
          .with(TradeDecoder.TEMPLATE_ID, TradeDecoder.BLOCK_LENGTH)
          .with(PriceLevelDecoder.TEMPLATE_ID, PriceLevelDecoder.BLOCK_LENGTH)
          .with(OwnerReportDecoder.TEMPLATE_ID, OwnerReportDecoder.BLOCK_LENGTH);

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final ExecutionReader executions = new ExecutionReader();

  /**
   * Appends an output as JSON.
   *
   * @return false if the bytes are not a valid output, in which case partial JSON may have been
   *     appended
   */
  boolean describe(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    JsonObject object = new JsonObject(json);
    return switch (OUTPUTS.templateId(buffer, offset, length)) {
      case TradeDecoder.TEMPLATE_ID ->
          trade(new TradeDecoder().wrapAndApplyHeader(buffer, offset, header), object);
      case PriceLevelDecoder.TEMPLATE_ID ->
          level(new PriceLevelDecoder().wrapAndApplyHeader(buffer, offset, header), object);
      case OwnerReportDecoder.TEMPLATE_ID ->
          report(new OwnerReportDecoder().wrapAndApplyHeader(buffer, offset, header), object);
      default -> execution(executions.read(buffer, offset, length), object);
    };
  }

  private static boolean trade(TradeDecoder trade, JsonObject object) {
    if (OperationForm.sideOrNull(trade.takerSideRaw()) == null) {
      return false;
    }
    object
        .text("output", "trade")
        .number("symbol", trade.symbolId())
        .number("price", trade.price())
        .number("quantity", trade.quantity())
        .number("maker", trade.makerOrderId())
        .number("taker", trade.takerOrderId())
        .text("takerSide", trade.takerSide().name())
        .end();
    return true;
  }

  private static boolean level(PriceLevelDecoder level, JsonObject object) {
    if (OperationForm.sideOrNull(level.sideRaw()) == null) {
      return false;
    }
    object
        .text("output", "level")
        .number("symbol", level.symbolId())
        .text("side", level.side().name())
        .number("price", level.price())
        .number("quantity", level.quantity())
        .end();
    return true;
  }

  private static boolean report(OwnerReportDecoder report, JsonObject object) {
    if (OperationForm.sideOrNull(report.sideRaw()) == null
        || report.whatRaw() < OwnerEvent.FILLED.value()
        || report.whatRaw() > OwnerEvent.REJECTED.value()
        || report.cancelReasonRaw() > CancelReason.LEVEL_FULL.value()) {
      return false;
    }
    object
        .text("output", "order")
        .text("event", report.what().name())
        .number("symbol", report.symbolId())
        .number("id", report.orderId())
        .text("side", report.side().name())
        .number("price", report.price())
        .number("quantity", report.quantity())
        .number("remaining", report.remaining())
        .numberUnless(0, "other", report.otherOrderId());
    cancelReason(report.cancelReason(), object);
    object.end();
    return true;
  }

  private static boolean execution(ExecutionDecoder execution, JsonObject object) {
    if (execution == null) {
      return false;
    }
    object
        .text("output", "execution")
        .text("status", execution.status().name())
        .number("symbol", execution.symbolId())
        .number("id", execution.orderId())
        .numberUnless(0, "originalId", execution.originalOrderId())
        .numberUnless(Orders.NO_OWNER, "owner", execution.owner());
    if (OperationForm.sideOrNull(execution.sideRaw()) != null) {
      object.text("side", execution.side().name());
    }
    object
        .number("price", execution.price())
        .number("remaining", execution.remaining())
        .numberUnless(0, "cancelled", execution.cancelled());
    cancelReason(execution.cancelReason(), object);
    fills(execution.fills(), object);
    if (execution.last() == BooleanType.NO) {
      object.flag("last", false);
    }
    object.end();
    return true;
  }

  private static void fills(ExecutionDecoder.FillsDecoder fills, JsonObject object) {
    if (fills.count() == 0) {
      return;
    }
    object.beginArray("fills");
    while (fills.hasNext()) {
      fills.next();
      object
          .beginElement()
          .number("maker", fills.makerOrderId())
          .numberUnless(Orders.NO_OWNER, "makerOwner", fills.makerOwner())
          .number("price", fills.price())
          .number("quantity", fills.quantity())
          .number("makerRemaining", fills.makerRemaining())
          .end();
    }
    object.endArray();
  }

  private static void cancelReason(CancelReason reason, JsonObject object) {
    if (reason != CancelReason.NONE) {
      object.text("cancelReason", reason.name());
    }
  }
}
