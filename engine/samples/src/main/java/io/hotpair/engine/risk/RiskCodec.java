package io.hotpair.engine.risk;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.orderbook.ExecutionReader;
import io.hotpair.engine.orderbook.OrderBookCodec;
import io.hotpair.engine.risk.sbe.ExposureDecoder;
import io.hotpair.engine.risk.sbe.MessageHeaderDecoder;
import io.hotpair.engine.risk.sbe.QueryExposureDecoder;
import io.hotpair.engine.risk.sbe.Reason;
import io.hotpair.engine.risk.sbe.RiskReportDecoder;
import io.hotpair.engine.risk.sbe.SetLimitsDecoder;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Renders the risk service's operations, answers and outputs as JSON objects. Order book messages
 * are rendered by {@link OrderBookCodec}.
 */
public final class RiskCodec implements ServiceCodec {
  private final OrderBookCodec orders = new OrderBookCodec();
  private final ExecutionReader executions = new ExecutionReader();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();

  @Override
  public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    Map<String, Object> members = new LinkedHashMap<>();
    switch (RiskService.MESSAGES.templateId(buffer, offset, length)) {
      case SetLimitsDecoder.TEMPLATE_ID -> {
        var limits = new SetLimitsDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "limits");
        members.put("account", limits.account());
        members.put("maxPosition", limits.maxPosition());
        members.put("maxOpenValue", limits.maxOpenValue());
        JsonText.append(json, members);
      }
      case QueryExposureDecoder.TEMPLATE_ID -> {
        var query = new QueryExposureDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("op", "exposure");
        members.put("account", query.account());
        members.put("symbol", query.symbolId());
        JsonText.append(json, members);
      }
      default -> {
        if (executions.read(buffer, offset, length) == null) {
          orders.describeOperation(buffer, offset, length, json);
        } else {
          orders.describeOutput(buffer, offset, length, json);
        }
      }
    }
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    Map<String, Object> members = new LinkedHashMap<>();
    switch (RiskService.MESSAGES.templateId(buffer, offset, length)) {
      case RiskReportDecoder.TEMPLATE_ID -> {
        var report = new RiskReportDecoder().wrapAndApplyHeader(buffer, offset, header);
        int reason = report.reasonRaw();
        members.put("status", reason == Reason.NONE.value() ? "ACCEPTED" : "REFUSED");
        if (reason > Reason.NOT_READY.value()) {
          members.put("reason", reason);
        } else if (reason != Reason.NONE.value()) {
          members.put("reason", report.reason());
        }
        if (report.orderId() != 0) {
          members.put("id", report.orderId());
        }
      }
      case ExposureDecoder.TEMPLATE_ID -> {
        var exposure = new ExposureDecoder().wrapAndApplyHeader(buffer, offset, header);
        members.put("status", "EXPOSURE");
        members.put("account", exposure.account());
        members.put("maxPosition", exposure.maxPosition());
        members.put("maxOpenValue", exposure.maxOpenValue());
        members.put("openValue", exposure.openValue());
        members.put("symbol", exposure.symbolId());
        members.put("position", exposure.position());
        members.put("openBuys", exposure.openBuys());
        members.put("openSells", exposure.openSells());
      }
      default -> {
        members.put("status", length == 0 ? "BOOKED" : "UNREADABLE");
        if (length > 0) {
          members.put("length", length);
        }
      }
    }
    JsonText.append(json, members);
  }

  @Override
  public void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    orders.describeOperation(buffer, offset, length, json);
  }
}
