package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.CancelReason;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OwnerEvent;
import io.hotpair.engine.orderbook.sbe.OwnerReportDecoder;
import io.hotpair.engine.orderbook.sbe.PriceLevelDecoder;
import io.hotpair.engine.orderbook.sbe.TradeDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
   * Adds an output's fields to the members of a JSON object.
   *
   * @return false if the bytes are not a valid output
   */
  boolean describe(DirectBuffer buffer, int offset, int length, Map<String, Object> members) {
    return switch (OUTPUTS.templateId(buffer, offset, length)) {
      case TradeDecoder.TEMPLATE_ID ->
          trade(new TradeDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      case PriceLevelDecoder.TEMPLATE_ID ->
          level(new PriceLevelDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      case OwnerReportDecoder.TEMPLATE_ID ->
          report(new OwnerReportDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      default -> execution(executions.read(buffer, offset, length), members);
    };
  }

  private static boolean trade(TradeDecoder trade, Map<String, Object> members) {
    if (OperationForm.sideOrNull(trade.takerSideRaw()) == null) {
      return false;
    }
    members.put("output", "trade");
    members.put("symbol", trade.symbolId());
    members.put("price", trade.price());
    members.put("quantity", trade.quantity());
    members.put("maker", trade.makerOrderId());
    members.put("taker", trade.takerOrderId());
    members.put("takerSide", trade.takerSide());
    return true;
  }

  private static boolean level(PriceLevelDecoder level, Map<String, Object> members) {
    if (OperationForm.sideOrNull(level.sideRaw()) == null) {
      return false;
    }
    members.put("output", "level");
    members.put("symbol", level.symbolId());
    members.put("side", level.side());
    members.put("price", level.price());
    members.put("quantity", level.quantity());
    return true;
  }

  private static boolean report(OwnerReportDecoder report, Map<String, Object> members) {
    if (OperationForm.sideOrNull(report.sideRaw()) == null
        || report.whatRaw() < OwnerEvent.FILLED.value()
        || report.whatRaw() > OwnerEvent.REJECTED.value()
        || report.cancelReasonRaw() > CancelReason.LEVEL_FULL.value()) {
      return false;
    }
    members.put("output", "order");
    members.put("event", report.what());
    members.put("symbol", report.symbolId());
    members.put("id", report.orderId());
    members.put("side", report.side());
    members.put("price", report.price());
    members.put("quantity", report.quantity());
    members.put("remaining", report.remaining());
    OrderBookCodec.putUnless(0, "other", report.otherOrderId(), members);
    cancelReason(report.cancelReason(), members);
    return true;
  }

  private static boolean execution(ExecutionDecoder execution, Map<String, Object> members) {
    if (execution == null) {
      return false;
    }
    members.put("output", "execution");
    members.put("status", execution.status());
    members.put("symbol", execution.symbolId());
    members.put("id", execution.orderId());
    OrderBookCodec.putUnless(0, "originalId", execution.originalOrderId(), members);
    OrderBookCodec.putUnless(Orders.NO_OWNER, "owner", execution.owner(), members);
    if (OperationForm.sideOrNull(execution.sideRaw()) != null) {
      members.put("side", execution.side());
    }
    members.put("price", execution.price());
    members.put("remaining", execution.remaining());
    OrderBookCodec.putUnless(0, "cancelled", execution.cancelled(), members);
    cancelReason(execution.cancelReason(), members);
    fills(execution.fills(), members);
    if (execution.last() == BooleanType.NO) {
      members.put("last", false);
    }
    return true;
  }

  private static void fills(ExecutionDecoder.FillsDecoder fills, Map<String, Object> members) {
    if (fills.count() == 0) {
      return;
    }
    List<Map<String, Object>> all = new ArrayList<>();
    while (fills.hasNext()) {
      fills.next();
      Map<String, Object> fill = new LinkedHashMap<>();
      fill.put("maker", fills.makerOrderId());
      OrderBookCodec.putUnless(Orders.NO_OWNER, "makerOwner", fills.makerOwner(), fill);
      fill.put("price", fills.price());
      fill.put("quantity", fills.quantity());
      fill.put("makerRemaining", fills.makerRemaining());
      all.add(fill);
    }
    members.put("fills", all);
  }

  private static void cancelReason(CancelReason reason, Map<String, Object> members) {
    if (reason != CancelReason.NONE) {
      members.put("cancelReason", reason);
    }
  }
}
