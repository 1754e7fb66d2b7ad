package io.hotpair.engine.clearing;

import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.TradeDecoder;
import io.hotpair.engine.service.Operation;
import io.hotpair.testing.NoSnapshots;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.agrona.MutableDirectBuffer;

/**
 * A reference model that receives all orders and the matching component's outputs, and sums them
 * naively.
 */
final class Tape implements NoSnapshots {
  record Place(long account, int symbolId) {}

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  final Map<Long, Long> owners = new HashMap<>();
  final Map<Place, Long> positions = new HashMap<>();
  final Map<Long, BigInteger> money = new HashMap<>();
  final Map<ReportStatus, Integer> executions = new EnumMap<>(ReportStatus.class);
  int trades;

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    var buffer = operation.buffer();
    int offset = operation.offset();
    switch (header.wrap(buffer, offset).templateId()) {
      case NewOwnedOrderDecoder.TEMPLATE_ID -> {
        var order = new NewOwnedOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        owners.put(order.orderId(), order.owner());
      }
      case ReplaceOrderDecoder.TEMPLATE_ID -> {
        var replace = new ReplaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
        owners.put(replace.newOrderId(), owners.get(replace.orderId()));
      }
      case TradeDecoder.TEMPLATE_ID ->
          trade(new TradeDecoder().wrapAndApplyHeader(buffer, offset, header));
      case ExecutionDecoder.TEMPLATE_ID -> {
        var execution = new ExecutionDecoder().wrapAndApplyHeader(buffer, offset, header);
        executions.merge(execution.status(), 1, Integer::sum);
      }
      default -> {
        // Other messages affect no owner and no account.
      }
    }
    return 0;
  }

  private void trade(TradeDecoder trade) {
    trades++;
    int sign = trade.takerSide() == Side.BUY ? 1 : -1;
    book(owners.get(trade.takerOrderId()), trade, sign);
    book(owners.get(trade.makerOrderId()), trade, -sign);
  }

  private void book(long account, TradeDecoder trade, int sign) {
    positions.merge(new Place(account, trade.symbolId()), sign * trade.quantity(), (a, b) -> a + b);
    money.merge(
        account, BigInteger.valueOf(-sign * trade.price() * trade.quantity()), BigInteger::add);
  }
}
