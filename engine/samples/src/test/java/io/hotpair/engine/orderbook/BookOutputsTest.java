package io.hotpair.engine.orderbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.List;
import org.junit.jupiter.api.Test;

class BookOutputsTest {
  private static final OrderBookSettings SETTINGS = new OrderBookSettings(8, 1000, 2, 4);
  private static final long ALICE = 7;
  private static final long BOB = 8;
  private static final long DESK = 3;
  private static final long TRADES = -1;
  private static final long BOOK = -2;
  private static final long EXECUTIONS = -3;

  private final PublishingBook book = PublishingBook.ready(SETTINGS);

  private void limit(long session, long owner, long id, Side side, long price, long quantity) {
    book.apply(
        session,
        book.commands.newOrder(
            book.buffer, 0, owner, 5, id, side, OrderType.LIMIT, price, quantity));
  }

  @Test
  void shouldNotifyARestingOrdersOwnerOfEachFillEvenAfterItsSessionCloses() {
    limit(1, ALICE, 11, Side.SELL, 100, 10);
    book.state.onSessionClose(1, 1);
    limit(2, BOB, 12, Side.BUY, 101, 4);
    limit(2, BOB, 13, Side.BUY, 100, 9);
    assertEquals(
        List.of(
            "{\"output\":\"order\",\"event\":\"FILLED\",\"symbol\":5,\"id\":11,\"side\":\"SELL\","
                + "\"price\":100,\"quantity\":4,\"remaining\":6,\"other\":12}",
            "{\"output\":\"order\",\"event\":\"FILLED\",\"symbol\":5,\"id\":11,\"side\":\"SELL\","
                + "\"price\":100,\"quantity\":6,\"remaining\":0,\"other\":13}"),
        book.take(ALICE));
    assertEquals(List.of(), book.take(BOB), "its answers say it");
  }

  @Test
  void shouldPublishTradesLevelsAndExecutions() {
    limit(1, ALICE, 11, Side.SELL, 100, 10);
    limit(2, BOB, 12, Side.BUY, 101, 12);
    assertEquals(
        List.of(
            "{\"output\":\"trade\",\"symbol\":5,\"price\":100,\"quantity\":10,\"maker\":11,"
                + "\"taker\":12,\"takerSide\":\"BUY\"}"),
        book.take(TRADES));
    assertEquals(
        List.of(
            "{\"output\":\"level\",\"symbol\":5,\"side\":\"SELL\",\"price\":100,\"quantity\":10}",
            "{\"output\":\"level\",\"symbol\":5,\"side\":\"SELL\",\"price\":100,\"quantity\":0}",
            "{\"output\":\"level\",\"symbol\":5,\"side\":\"BUY\",\"price\":101,\"quantity\":2}"),
        book.take(BOOK));
    assertEquals(
        List.of(
            "{\"output\":\"execution\",\"status\":\"ACCEPTED\",\"symbol\":5,\"id\":11,"
                + "\"owner\":7,\"side\":\"SELL\",\"price\":100,\"remaining\":10}",
            "{\"output\":\"execution\",\"status\":\"ACCEPTED\",\"symbol\":5,\"id\":12,"
                + "\"owner\":8,\"side\":\"BUY\",\"price\":101,\"remaining\":2,"
                + "\"fills\":[{\"maker\":11,\"makerOwner\":7,\"price\":100,\"quantity\":10,"
                + "\"makerRemaining\":0}]}"),
        book.take(EXECUTIONS));
  }

  @Test
  void shouldNotifyAnOwnerOnlyOfChangesByOtherSessions() {
    limit(1, ALICE, 11, Side.SELL, 100, 10);
    book.apply(1, book.commands.reduceOrder(book.buffer, 0, 11, 1));
    assertEquals(List.of(), book.take(ALICE));
    book.apply(DESK, book.commands.reduceOrder(book.buffer, 0, 11, 2));
    book.apply(DESK, book.commands.cancelOrder(book.buffer, 0, 11));
    String order = "\"symbol\":5,\"id\":11,\"side\":\"SELL\",\"price\":100,";
    assertEquals(
        List.of(
            "{\"output\":\"order\",\"event\":\"REDUCED\","
                + order
                + "\"quantity\":2,\"remaining\":7,\"cancelReason\":\"REQUESTED\"}",
            "{\"output\":\"order\",\"event\":\"CANCELLED\","
                + order
                + "\"quantity\":7,\"remaining\":0,\"cancelReason\":\"REQUESTED\"}"),
        book.take(ALICE));
  }

  @Test
  void shouldNotifyAnOwnerOfAllEffectsOfAReplaceByAnotherSession() {
    for (int id = 1; id <= 3; id++) {
      limit(2, BOB, id, Side.BUY, 90, 1);
    }
    limit(1, ALICE, 11, Side.SELL, 100, 10);
    book.apply(DESK, book.commands.replaceOrder(book.buffer, 0, 11, 21, 90, 5));
    String order = "\"symbol\":5,\"id\":21,\"side\":\"SELL\",\"price\":90,";
    assertEquals(
        List.of(
            "{\"output\":\"order\",\"event\":\"REPLACED\",\"symbol\":5,\"id\":11,"
                + "\"side\":\"SELL\",\"price\":90,\"quantity\":5,\"remaining\":5,\"other\":21}",
            "{\"output\":\"order\",\"event\":\"FILLED\","
                + order
                + "\"quantity\":1,\"remaining\":4,\"other\":1}",
            "{\"output\":\"order\",\"event\":\"FILLED\","
                + order
                + "\"quantity\":1,\"remaining\":3,\"other\":2}",
            "{\"output\":\"order\",\"event\":\"CANCELLED\","
                + order
                + "\"quantity\":3,\"remaining\":0,\"cancelReason\":\"FILL_LIMIT\"}"),
        book.take(ALICE));
    assertEquals(2, book.take(BOB).size());
  }

  @Test
  void shouldKeepTheOwnerOfAnOrderThatIsReplaced() {
    limit(1, ALICE, 11, Side.SELL, 100, 10);
    book.apply(1, book.commands.replaceOrder(book.buffer, 0, 11, 21, 99, 5));
    limit(2, BOB, 12, Side.BUY, 99, 5);
    assertEquals(1, book.take(ALICE).size());
  }

  @Test
  void shouldPublishNoOwnerReportForAnOrderWithoutOwner() {
    book.apply(
        1, book.commands.newOrder(book.buffer, 0, 5, 11, Side.SELL, OrderType.LIMIT, 100, 1));
    limit(1, Orders.NO_OWNER, 12, Side.SELL, 100, 1);
    limit(2, BOB, 13, Side.BUY, 100, 2);
    assertTrue(book.said.stream().allMatch(said -> said.stream() < 0));
    limit(2, -1, 14, Side.BUY, 100, 2);
    assertEquals(
        "{\"status\":\"REJECTED\",\"reason\":\"BAD_OWNER\",\"symbol\":5,\"id\":14}", book.answer);
  }

  @Test
  void shouldSupportOwnersAndOutputsOnlyOnceAllNodesDo() {
    PublishingBook old = new PublishingBook(SETTINGS);
    old.state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    old.open();
    old.apply(1, old.commands.newOrder(old.buffer, 0, 5, 1, Side.SELL, OrderType.LIMIT, 100, 1));
    old.apply(
        1, old.commands.newOrder(old.buffer, 0, ALICE, 5, 2, Side.SELL, OrderType.LIMIT, 100, 1));
    assertEquals("{\"status\":\"REJECTED\",\"reason\":\"MALFORMED\"}", old.answer);
    assertEquals(List.of(), old.said);
  }

  @Test
  void shouldSplitAnExecutionOfMoreFillsThanAnOutputHolds() {
    OrderBookSettings wide = new OrderBookSettings(1, 5000, 4000, 4);
    PublishingBook many = PublishingBook.ready(wide);
    for (int id = 1; id <= 2500; id++) {
      many.apply(
          1, many.commands.newOrder(many.buffer, 0, 0, id, Side.SELL, OrderType.LIMIT, 100, 1));
    }
    many.said.clear();
    many.apply(
        1, many.commands.newOrder(many.buffer, 0, 0, 9999, Side.BUY, OrderType.IOC, 100, 2600));
    List<String> executions = many.take(EXECUTIONS);
    assertEquals(3, executions.size());
    assertTrue(executions.get(0).contains("\"remaining\":1600,"), executions.get(0));
    assertTrue(executions.get(0).endsWith("\"last\":false}"));
    assertTrue(executions.get(2).contains("\"remaining\":0,\"cancelled\":100,"));
    assertEquals(2500, many.take(TRADES).size());
    assertEquals(1, many.take(BOOK).size());
  }
}
