package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.CancelOrderDecoder;
import io.hotpair.engine.orderbook.sbe.HaltSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.NewOrderDecoder;
import io.hotpair.engine.orderbook.sbe.NewOwnedOrderDecoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.QueryDepthDecoder;
import io.hotpair.engine.orderbook.sbe.QueryOrdersDecoder;
import io.hotpair.engine.orderbook.sbe.QueryTopDecoder;
import io.hotpair.engine.orderbook.sbe.ReduceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ReplaceOrderDecoder;
import io.hotpair.engine.orderbook.sbe.ResumeSymbolDecoder;
import io.hotpair.engine.orderbook.sbe.Side;

/** Validates the encoding of order book operations and queries. */
public final class OperationForm {
  /** Identifies the order book's operations. */
  public static final MessageForm OPERATIONS =
      new MessageForm(NewOrderDecoder.SCHEMA_ID, NewOrderDecoder.SCHEMA_VERSION)
          .with(NewOrderDecoder.TEMPLATE_ID, NewOrderDecoder.BLOCK_LENGTH)
          .with(NewOwnedOrderDecoder.TEMPLATE_ID, NewOwnedOrderDecoder.BLOCK_LENGTH)
          .with(CancelOrderDecoder.TEMPLATE_ID, CancelOrderDecoder.BLOCK_LENGTH)
          .with(ReduceOrderDecoder.TEMPLATE_ID, ReduceOrderDecoder.BLOCK_LENGTH)
          .with(ReplaceOrderDecoder.TEMPLATE_ID, ReplaceOrderDecoder.BLOCK_LENGTH)
          .with(HaltSymbolDecoder.TEMPLATE_ID, HaltSymbolDecoder.BLOCK_LENGTH)
          .with(ResumeSymbolDecoder.TEMPLATE_ID, ResumeSymbolDecoder.BLOCK_LENGTH)
          .with(QueryTopDecoder.TEMPLATE_ID, QueryTopDecoder.BLOCK_LENGTH);

  /** Identifies the queries. */
  public static final MessageForm QUERIES =
      new MessageForm(NewOrderDecoder.SCHEMA_ID, NewOrderDecoder.SCHEMA_VERSION)
          .with(QueryDepthDecoder.TEMPLATE_ID, QueryDepthDecoder.BLOCK_LENGTH)
          .with(QueryOrdersDecoder.TEMPLATE_ID, QueryOrdersDecoder.BLOCK_LENGTH);

  private OperationForm() {}

  /** Returns the side for an encoded value, or null if the value is invalid. */
  public static Side sideOrNull(int raw) {
    return switch (raw) {
      case 1 -> Side.BUY;
      case 2 -> Side.SELL;
      default -> null;
    };
  }

  /** Returns the order type for an encoded value, or null if the value is invalid. */
  public static OrderType orderTypeOrNull(int raw) {
    return switch (raw) {
      case 1 -> OrderType.LIMIT;
      case 2 -> OrderType.MARKET;
      case 3 -> OrderType.IOC;
      case 4 -> OrderType.FOK;
      case 5 -> OrderType.POST_ONLY;
      default -> null;
    };
  }
}
