package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.BooleanType;
import io.hotpair.engine.orderbook.sbe.DepthEncoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.QueryDepthDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Answers {@code QueryDepth}. It changes no book, and does not allocate. Not thread-safe. */
final class DepthPages {
  /** Keeps the callback short, and the answer within one packet of the gateway. */
  static final int MAX_LEVELS = 1000;

  private final MessageHeaderDecoder queryHeader = new MessageHeaderDecoder();
  private final MessageHeaderEncoder answerHeader = new MessageHeaderEncoder();
  private final QueryDepthDecoder query = new QueryDepthDecoder();
  private final DepthEncoder depth = new DepthEncoder();
  private int room;

  /** Writes a page, and returns its length. The exception for other bytes raises no notice. */
  int answer(Book book, DirectBuffer buffer, int offset, int length, MutableDirectBuffer answer) {
    if (OperationForm.QUERIES.templateId(buffer, offset, length) != QueryDepthDecoder.TEMPLATE_ID) {
      throw new UnsupportedOperationException("the order book answers only the query QueryDepth");
    }
    query.wrapAndApplyHeader(buffer, offset, queryHeader);
    Side side = OperationForm.sideOrNull(query.sideRaw());
    if (side == null || query.symbolId() < 0 || query.afterPrice() < 0) {
      throw new UnsupportedOperationException(
          "QueryDepth needs the side BUY or SELL, and a symbol and a price of 0 or more");
    }
    depth
        .wrapAndApplyHeader(answer, 0, answerHeader)
        .symbolId(query.symbolId())
        .last(BooleanType.YES);
    DepthEncoder.LevelsEncoder page = depth.levelsCount(MAX_LEVELS);
    room = MAX_LEVELS;
    SymbolBook symbol = book.symbolOrNull(query.symbolId());
    if (symbol != null) {
      write(book.levels(), symbol, side, query.afterPrice(), page);
      if (side == Side.BUY) {
        write(book.levels(), symbol, Side.SELL, 0, page);
      }
    }
    page.resetCountToIndex();
    return depth.limit();
  }

  private void write(
      Levels levels,
      SymbolBook symbol,
      Side side,
      long afterPrice,
      DepthEncoder.LevelsEncoder page) {
    PriceLadder ladder = symbol.side(side);
    long cursor = afterPrice == 0 ? ladder.first() : ladder.after(afterPrice);
    for (; cursor != PriceLadder.END && room > 0; cursor = ladder.next(cursor), room--) {
      int level = ladder.levelAt(cursor);
      page.next().price(levels.price(level)).quantity(levels.total(level)).side(side);
    }
    if (cursor != PriceLadder.END) {
      depth.last(BooleanType.NO);
    }
  }
}
