package io.hotpair.engine.clearing;

import io.hotpair.engine.orderbook.Component;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderBookSettings;
import io.hotpair.engine.risk.RiskService;

/** The risk, matching and clearing services, linked as in production. */
final class TradingSystem {
  final Component risk = new Component("risk", RiskService::new);
  final Component matching;
  final Component clearing = new Component("clearing", ClearingService::new);

  TradingSystem(OrderBookSettings settings) {
    matching = new Component("matching", () -> new OrderBookService(settings));
    risk.feed("orders", matching);
    matching.feed("executions", risk);
    matching.feed("executions", clearing);
  }

  /** Applies the next message from one of the three links, if there is one. */
  boolean take(int link) {
    return switch (link) {
      case 0 -> matching.take(0);
      case 1 -> risk.take(0);
      default -> clearing.take(0);
    };
  }

  /** Applies messages until all links are empty. */
  void settle() {
    boolean isMoving = true;
    while (isMoving) {
      isMoving = take(0) | take(1) | take(2);
    }
  }
}
