package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.orderbook.BookView;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders the order book of one symbol. */
final class BookText {
  private static final String ROW = "%8s %20s %14s | %-14s %-20s %-8s";
  private static final double PRICE_UNIT = 10_000;

  private record Level(long price, long quantity, int orders) {
    Json json() {
      return new Json().put("price", price).put("quantity", quantity).put("orders", orders);
    }
  }

  private final int symbolId;
  private final boolean isHalted;
  private final List<Level> bids;
  private final List<Level> asks;

  BookText(BookView view, int symbolId, int depth) {
    this.symbolId = symbolId;
    isHalted = view.isHalted(symbolId);
    bids = levels(view, symbolId, Side.BUY, depth);
    asks = levels(view, symbolId, Side.SELL, depth);
  }

  private static List<Level> levels(BookView view, int symbolId, Side side, int depth) {
    List<Level> levels = new ArrayList<>();
    view.forEachLevel(
        symbolId,
        side,
        depth,
        (price, quantity, orders) -> levels.add(new Level(price, quantity, orders)));
    return levels;
  }

  void appendText(Lines lines) {
    String empty = bids.isEmpty() && asks.isEmpty() ? ": no orders" : "";
    lines.print("symbol " + symbolId + (isHalted ? ", halted" : "") + empty);
    int rows = Math.max(bids.size(), asks.size());
    if (rows > 0) {
      lines.format(ROW, "orders", "quantity", "bid", "ask", "quantity", "orders");
    }
    for (int i = 0; i < rows; i++) {
      Level bid = i < bids.size() ? bids.get(i) : null;
      Level ask = i < asks.size() ? asks.get(i) : null;
      lines.format(
          ROW,
          bid == null ? "" : bid.orders(),
          bid == null ? "" : bid.quantity(),
          bid == null ? "" : price(bid),
          ask == null ? "" : price(ask),
          ask == null ? "" : ask.quantity(),
          ask == null ? "" : ask.orders());
    }
  }

  private static String price(Level level) {
    return String.format(Locale.ROOT, "%.4f", level.price() / PRICE_UNIT);
  }

  Json json() {
    return new Json()
        .put("symbol", symbolId)
        .put("halted", isHalted)
        .put("bids", bids.stream().map(Level::json).toList())
        .put("asks", asks.stream().map(Level::json).toList());
  }
}
