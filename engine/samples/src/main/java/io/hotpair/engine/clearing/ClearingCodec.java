package io.hotpair.engine.clearing;

import io.hotpair.engine.clearing.sbe.Int128Decoder;
import io.hotpair.engine.clearing.sbe.MessageHeaderDecoder;
import io.hotpair.engine.clearing.sbe.QueryAccountDecoder;
import io.hotpair.engine.clearing.sbe.RefusalDecoder;
import io.hotpair.engine.clearing.sbe.StatementDecoder;
import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.orderbook.OrderBookCodec;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Renders the clearing service's operations and answers as JSON objects. Executions are rendered by
 * {@link OrderBookCodec}. Cash balances and positions are integers of up to 128 bits.
 */
public final class ClearingCodec implements ServiceCodec {
  private final OrderBookCodec orders = new OrderBookCodec();
  private final MessageHeaderDecoder header = new MessageHeaderDecoder();

  @Override
  public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    if (ClearingService.MESSAGES.templateId(buffer, offset, length)
        != QueryAccountDecoder.TEMPLATE_ID) {
      orders.describeOutput(buffer, offset, length, json);
      return;
    }
    var query = new QueryAccountDecoder().wrapAndApplyHeader(buffer, offset, header);
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("op", "account");
    account(query.account(), members);
    if (query.fromSymbolId() != 0) {
      members.put("fromSymbol", query.fromSymbolId());
    }
    JsonText.append(json, members);
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    Map<String, Object> members = new LinkedHashMap<>();
    switch (ClearingService.MESSAGES.templateId(buffer, offset, length)) {
      case StatementDecoder.TEMPLATE_ID ->
          describe(new StatementDecoder().wrapAndApplyHeader(buffer, offset, header), members);
      case RefusalDecoder.TEMPLATE_ID -> {
        members.put("status", "REFUSED");
        members.put(
            "reason",
            switch (new RefusalDecoder().wrapAndApplyHeader(buffer, offset, header).reasonRaw()) {
              case 1 -> "MALFORMED";
              case 2 -> "NOT_A_CLIENTS";
              default -> "UNKNOWN";
            });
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

  private static void describe(StatementDecoder statement, Map<String, Object> members) {
    members.put("status", "STATEMENT");
    account(statement.account(), members);
    members.put("money", number(statement.money()));
    Map<Integer, BigInteger> positions = new LinkedHashMap<>();
    int next = statement.nextSymbolId();
    for (StatementDecoder.PositionsDecoder position : statement.positions()) {
      positions.put(position.symbolId(), number(position.position()));
    }
    members.put("positions", positions);
    if (next >= 0) {
      members.put("nextSymbol", next);
    }
  }

  private static void account(long account, Map<String, Object> members) {
    if (account != ClearingCommands.NO_ACCOUNT) {
      members.put("account", account);
    }
  }

  /** Converts a cash balance or a position from a statement to a {@link BigInteger}. */
  public static BigInteger number(Int128Decoder number) {
    BigInteger low = new BigInteger(Long.toUnsignedString(number.low()));
    return BigInteger.valueOf(number.high()).shiftLeft(Long.SIZE).add(low);
  }
}
