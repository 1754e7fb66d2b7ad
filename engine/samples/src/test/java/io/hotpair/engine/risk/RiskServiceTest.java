package io.hotpair.engine.risk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.orderbook.Component;
import io.hotpair.engine.orderbook.Frames;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderBookSettings;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import java.util.Locale;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RiskServiceTest {
  private static final long ALICE = 7;
  private static final long BOB = 8;
  private static final int SYMBOL = 5;
  private static final String ACCEPTED = "{\"status\":\"ACCEPTED\",\"id\":%d}";

  private final Component risk = new Component("risk", RiskService::new);
  private final Component matching =
      new Component(
          "matching", () -> new OrderBookService(new OrderBookSettings(8, 4000, 3000, 16)));
  private final OrderCommands orders = new OrderCommands();
  private final RiskCommands commands = new RiskCommands();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);

  RiskServiceTest() {
    risk.feed("orders", matching);
    matching.feed("executions", risk);
  }

  private String ask(int length) {
    int answerLength = risk.apply(1, buffer, length);
    StringBuilder json = new StringBuilder();
    new RiskCodec().describeAnswer(risk.answer(), 0, answerLength, json);
    return json.toString();
  }

  private String enter(long account, long id, Side side, OrderType type, long price, long size) {
    return ask(orders.newOrder(buffer, 0, account, SYMBOL, id, side, type, price, size));
  }

  private String limit(long account, long id, Side side, long price, long quantity) {
    return enter(account, id, side, OrderType.LIMIT, price, quantity);
  }

  private static String refused(String reason, long id) {
    return "{\"status\":\"REFUSED\",\"reason\":\"" + reason + "\",\"id\":" + id + "}";
  }

  /** Asserts an account's open value, position, open buys and open sells. */
  private void assertExposure(long account, long value, long position, long buys, long sells) {
    String json = ask(commands.queryExposure(buffer, 0, account, SYMBOL));
    assertEquals(
        String.format(
            Locale.ROOT,
            "\"openValue\":%d,\"symbol\":5,\"position\":%d,\"openBuys\":%d,\"openSells\":%d}",
            value,
            position,
            buys,
            sells),
        json.substring(json.indexOf("\"openValue\"")));
  }

  private void settle() {
    boolean isMoving = true;
    while (isMoving) {
      isMoving = matching.take(0) | risk.take(0);
    }
  }

  @Test
  void shouldCountAnOrderFromWhenItIsPassedOnUntilItIsFilled() {
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 1), limit(ALICE, 1, Side.SELL, 100, 10));
    assertExposure(ALICE, 1000, 0, 0, 10);
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 2), limit(BOB, 2, Side.BUY, 101, 14));
    assertExposure(BOB, 1414, 0, 14, 0);
    settle();
    assertExposure(ALICE, 0, -10, 0, 0);
    assertExposure(BOB, 404, 10, 4, 0);
    ask(orders.reduceOrder(buffer, 0, 2, 1));
    assertExposure(BOB, 404, 10, 4, 0);
    settle();
    assertExposure(BOB, 303, 10, 3, 0);
    ask(orders.cancelOrder(buffer, 0, 2));
    settle();
    assertExposure(BOB, 0, 10, 0, 0);
  }

  @Test
  void shouldRejectOrdersThatCouldExceedALimit() {
    assertEquals("{\"status\":\"ACCEPTED\"}", ask(commands.setLimits(buffer, 0, ALICE, 100, 5000)));
    limit(ALICE, 1, Side.BUY, 10, 60);
    assertEquals(refused("POSITION_LIMIT", 2), limit(ALICE, 2, Side.BUY, 10, 41));
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 2), limit(ALICE, 2, Side.BUY, 10, 40));
    assertEquals(refused("VALUE_LIMIT", 3), limit(ALICE, 3, Side.SELL, 41, 100));
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 3), limit(ALICE, 3, Side.SELL, 40, 100));
    assertExposure(ALICE, 5000, 0, 100, 100);
    limit(BOB, 4, Side.SELL, 10, 100);
    settle();
    assertExposure(ALICE, 4000, 100, 0, 100);
    assertEquals(refused("POSITION_LIMIT", 5), enter(ALICE, 5, Side.BUY, OrderType.MARKET, 0, 1));
    assertEquals(
        String.format(Locale.ROOT, ACCEPTED, 5),
        enter(ALICE, 5, Side.SELL, OrderType.MARKET, 0, 100));
  }

  @Test
  void shouldCountAnOrderAndItsReplacementWhileTheReplaceIsPending() {
    limit(ALICE, 1, Side.BUY, 10, 60);
    assertEquals(
        String.format(Locale.ROOT, ACCEPTED, 1), ask(orders.replaceOrder(buffer, 0, 1, 2, 11, 50)));
    assertExposure(ALICE, 1150, 0, 110, 0);
    assertEquals(refused("REPLACE_PENDING", 1), ask(orders.replaceOrder(buffer, 0, 1, 3, 11, 50)));
    assertEquals(refused("REPLACE_PENDING", 2), ask(orders.replaceOrder(buffer, 0, 2, 3, 11, 50)));
    assertEquals(refused("DUPLICATE_ORDER", 2), limit(ALICE, 2, Side.BUY, 10, 60));
    settle();
    assertExposure(ALICE, 550, 0, 50, 0);
    ask(orders.replaceOrder(buffer, 0, 2, 2, 12, 5));
    assertExposure(ALICE, 610, 0, 55, 0);
    settle();
    assertExposure(ALICE, 60, 0, 5, 0);
  }

  @Test
  void shouldReleaseAReplacementThatComesTooLate() {
    limit(ALICE, 1, Side.BUY, 10, 60);
    limit(BOB, 2, Side.SELL, 10, 60);
    ask(orders.replaceOrder(buffer, 0, 1, 3, 11, 50));
    settle();
    assertExposure(ALICE, 0, 60, 0, 0);
    assertEquals(refused("UNKNOWN_ORDER", 3), ask(orders.cancelOrder(buffer, 0, 3)));
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 1), limit(ALICE, 1, Side.BUY, 10, 1));
  }

  @Test
  void shouldReleaseWhatMatchingRefuses() {
    limit(ALICE, 1, Side.SELL, 10, 5);
    assertEquals(
        String.format(Locale.ROOT, ACCEPTED, 2),
        enter(ALICE, 2, Side.BUY, OrderType.POST_ONLY, 10, 7));
    assertExposure(ALICE, 120, 0, 7, 5);
    settle();
    assertExposure(ALICE, 50, 0, 0, 5);
    ask(orders.haltSymbol(buffer, 0, SYMBOL));
    ask(orders.replaceOrder(buffer, 0, 1, 1, 11, 9));
    assertExposure(ALICE, 149, 0, 0, 14);
    settle();
    assertExposure(ALICE, 50, 0, 0, 5);
  }

  @Test
  void shouldBookAnOrderWhoseFillsTakeSeveralExecutions() {
    for (int id = 1; id <= 2500; id++) {
      limit(ALICE, id, Side.SELL, 100, 1);
    }
    limit(BOB, 9000, Side.BUY, 90, 1);
    ask(orders.replaceOrder(buffer, 0, 9000, 9001, 100, 2600));
    settle();
    assertExposure(ALICE, 0, -2500, 0, 0);
    assertExposure(BOB, 10_000, 2500, 100, 0);
  }

  @Test
  void shouldCountATradeWithItselfAsNone() {
    limit(ALICE, 1, Side.SELL, 10, 5);
    limit(ALICE, 2, Side.BUY, 10, 8);
    settle();
    assertExposure(ALICE, 30, 0, 3, 0);
  }

  @Test
  void shouldRejectOperationsThatAreNotValidOrdersOfAnAccount() {
    assertEquals(
        refused("NO_ACCOUNT", 0).replace(",\"id\":0", ""),
        ask(orders.newOrder(buffer, 0, SYMBOL, 1, Side.BUY, OrderType.LIMIT, 10, 1)));
    assertEquals(refused("NO_ACCOUNT", 1), limit(Long.MIN_VALUE, 1, Side.BUY, 10, 1));
    assertEquals(refused("BAD_PRICE", 1), limit(ALICE, 1, Side.BUY, 0, 1));
    assertEquals(refused("BAD_QUANTITY", 1), limit(ALICE, 1, Side.BUY, 10, -1));
    assertEquals(refused("UNKNOWN_ORDER", 1), ask(orders.cancelOrder(buffer, 0, 1)));
    assertEquals(
        "{\"status\":\"REFUSED\",\"reason\":\"NOT_ANSWERED_HERE\"}",
        ask(orders.queryTop(buffer, 0, SYMBOL)));
    assertEquals("{\"status\":\"REFUSED\",\"reason\":\"MALFORMED\"}", ask(3));
    assertEquals(
        "{\"status\":\"REFUSED\",\"reason\":\"BAD_LIMIT\"}",
        ask(commands.setLimits(buffer, 0, ALICE, -1, 1)));
    assertEquals(0, risk.service().digest());
  }

  @Test
  void shouldHandleMaximumValues() {
    long most = 1L << 60;
    ask(commands.setLimits(buffer, 0, ALICE, most, most));
    assertEquals(
        refused("VALUE_LIMIT", 1), limit(ALICE, 1, Side.BUY, Long.MAX_VALUE, Long.MAX_VALUE >> 3));
    assertEquals(refused("POSITION_LIMIT", 1), limit(ALICE, 1, Side.BUY, 1, Long.MAX_VALUE));
    assertEquals(String.format(Locale.ROOT, ACCEPTED, 1), limit(ALICE, 1, Side.BUY, 1, most));
    assertEquals(refused("POSITION_LIMIT", 2), limit(ALICE, 2, Side.BUY, 1, 1));
    assertExposure(ALICE, most, 0, most, 0);
  }

  /**
   * A huge position from orders that bypassed the risk check must not let a later order exceed the
   * limit.
   */
  @Test
  void shouldBookOrdersThatBypassedTheRiskCheck() {
    for (int i = 0; i < 4; i++) {
      long id = 10 + i;
      int length =
          orders.newOrder(
              buffer, 0, BOB, SYMBOL, id, Side.SELL, OrderType.LIMIT, 1, Long.MAX_VALUE);
      matching.apply(1, buffer, length);
      length =
          orders.newOrder(buffer, 0, ALICE, SYMBOL, 20, Side.BUY, OrderType.IOC, 1, Long.MAX_VALUE);
      matching.apply(1, buffer, length);
    }
    settle();
    assertExposure(ALICE, 0, 1L << 61, 0, 0);
    assertExposure(BOB, 0, -(1L << 61), 0, 0);
    assertEquals(refused("POSITION_LIMIT", 1), limit(ALICE, 1, Side.BUY, 1, 1));
    assertEquals(refused("POSITION_LIMIT", 1), limit(BOB, 1, Side.SELL, 1, 1));
  }

  @Test
  void shouldRefuseEveryChangeOfOneByteInASnapshotAndKeepTheState() {
    ask(commands.setLimits(buffer, 0, BOB, 100, 5000));
    limit(ALICE, 1, Side.SELL, 10, 5);
    limit(BOB, 2, Side.BUY, 10, 8);
    settle();
    ask(orders.replaceOrder(buffer, 0, 2, 3, 11, 2));
    Frames frames = Frames.of(risk.service());
    assertEquals(5, frames.all.size(), "begin, limits, two positions and an order");
    long digest = risk.service().digest();
    for (byte[] frame : frames.all) {
      for (int i = 0; i < frame.length; i++) {
        frame[i] ^= 4;
        assertThrows(IllegalArgumentException.class, () -> read(frames));
        frame[i] ^= 4;
      }
    }
    byte[] last = frames.all.remove(4);
    assertThrows(IllegalArgumentException.class, () -> read(frames));
    assertThrows(IllegalArgumentException.class, () -> read(new Frames()));
    frames.all.add(last);
    assertEquals(digest, risk.service().digest());
    ask(commands.setLimits(buffer, 0, BOB, 1, 1));
    assertNotEquals(digest, risk.service().digest());
    read(frames);
    assertEquals(digest, risk.service().digest());
  }

  private void read(Frames frames) {
    risk.service().readSnapshot(frames.input());
  }
}
