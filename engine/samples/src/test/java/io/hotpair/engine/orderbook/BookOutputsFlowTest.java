package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.orderbook.PublishingBook.Said;
import io.hotpair.engine.orderbook.sbe.ExecutionDecoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderDecoder;
import io.hotpair.engine.orderbook.sbe.OwnerEvent;
import io.hotpair.engine.orderbook.sbe.OwnerReportDecoder;
import io.hotpair.engine.orderbook.sbe.PriceLevelDecoder;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.engine.orderbook.sbe.TradeDecoder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that a subscriber that reads all outputs can reconstruct the book. */
class BookOutputsFlowTest {
  private static final OrderBookSettings SETTINGS = new OrderBookSettings(3, 10_000, 5, 16);
  private static final int OPERATIONS = 20_000;

  private record Level(int symbolId, Side side, long price) {}

  private final MessageHeaderDecoder header = new MessageHeaderDecoder();
  private final Map<Level, Long> levels = new HashMap<>();
  private final Map<Long, Long> remaining = new HashMap<>();
  private final Map<Long, Long> owners = new HashMap<>();
  private long traded;
  private long filled;
  private long toldToOwners;
  private long filledOfOwners;

  @Test
  void shouldLetASubscriberRebuildTheBookAcrossASnapshot() {
    PublishingBook book = PublishingBook.ready(SETTINGS);
    RandomFlow flow = new RandomFlow(5, 3, 300).withOwners();
    for (int i = 0; i < OPERATIONS; i++) {
      if (i == OPERATIONS / 2) {
        PublishingBook restored = book.restored(SETTINGS);
        assertEquals(book.state.digest(), restored.state.digest());
        restored.said.addAll(book.said);
        book = restored;
      }
      book.apply(1 + i % 3, flow.next(book.buffer));
    }
    book.said.forEach(this::follow);

    Map<Level, Long> expectedLevels = new HashMap<>();
    Map<Long, Long> expectedRemaining = new HashMap<>();
    for (int symbol = 0; symbol < 3; symbol++) {
      for (Side side : new Side[] {Side.BUY, Side.SELL}) {
        int symbolId = symbol;
        book.service
            .view()
            .forEachLevel(
                symbol,
                side,
                Integer.MAX_VALUE,
                (price, quantity, orders) ->
                    expectedLevels.put(new Level(symbolId, side, price), quantity));
        book.service
            .view()
            .forEachOrder(symbol, side, (id, price, left) -> expectedRemaining.put(id, left));
      }
    }
    assertTrue(expectedLevels.size() > 50, expectedLevels::toString);
    assertEquals(expectedLevels, levels);
    assertEquals(expectedRemaining, remaining);
    assertEquals(book.service.book().filledQuantity(), traded);
    assertEquals(traded, filled);
    assertEquals(filledOfOwners, toldToOwners);
    assertTrue(toldToOwners > 1000);
  }

  private void follow(Said said) {
    header.wrap(said.bytes(), 0);
    switch (header.templateId()) {
      case TradeDecoder.TEMPLATE_ID ->
          traded += new TradeDecoder().wrapAndApplyHeader(said.bytes(), 0, header).quantity();
      case PriceLevelDecoder.TEMPLATE_ID -> {
        var level = new PriceLevelDecoder().wrapAndApplyHeader(said.bytes(), 0, header);
        Level key = new Level(level.symbolId(), level.side(), level.price());
        if (level.quantity() == 0) {
          levels.remove(key);
        } else {
          levels.put(key, level.quantity());
        }
      }
      case ExecutionDecoder.TEMPLATE_ID ->
          follow(new ExecutionDecoder().wrapAndApplyHeader(said.bytes(), 0, header));
      default -> {
        var report = new OwnerReportDecoder().wrapAndApplyHeader(said.bytes(), 0, header);
        // Ids ascend, so the resting order has the lower id.
        if (report.what() == OwnerEvent.FILLED && report.orderId() < report.otherOrderId()) {
          assertEquals(owners.get(report.orderId()), said.stream());
          toldToOwners += report.quantity();
        }
      }
    }
  }

  private void follow(ExecutionDecoder execution) {
    remaining.remove(execution.originalOrderId());
    owners.put(execution.orderId(), execution.owner());
    left(execution.orderId(), execution.remaining());
    for (ExecutionDecoder.FillsDecoder fill : execution.fills()) {
      filled += fill.quantity();
      filledOfOwners += fill.makerOwner() == Orders.NO_OWNER ? 0 : fill.quantity();
      left(fill.makerOrderId(), fill.makerRemaining());
    }
  }

  private void left(long orderId, long quantity) {
    if (quantity == 0) {
      remaining.remove(orderId);
    } else {
      remaining.put(orderId, quantity);
    }
  }
}
