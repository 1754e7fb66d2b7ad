package io.hotpair.engine.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.orderbook.Component;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.ExecutionEncoder;
import io.hotpair.engine.orderbook.sbe.MessageHeaderEncoder;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.ReportStatus;
import io.hotpair.engine.orderbook.sbe.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ClearingServiceTest {
  private static final long ALICE = 7;
  private static final long BOB = 8;

  private final Component matching = new Component("matching", OrderBookService::new);
  private final Component clearing = new Component("clearing", ClearingService::new);
  private final OrderCommands orders = new OrderCommands();
  private final ClearingCommands commands = new ClearingCommands();
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);

  ClearingServiceTest() {
    matching.feed("executions", clearing);
  }

  private void enter(long account, int symbolId, long id, Side side, long price, long quantity) {
    matching.apply(
        1,
        buffer,
        orders.newOrder(buffer, 0, account, symbolId, id, side, OrderType.LIMIT, price, quantity));
    boolean isMore = true;
    while (isMore) {
      isMore = clearing.take(0);
    }
  }

  private String ask(int length) {
    int answerLength = clearing.apply(1, buffer, length);
    StringBuilder json = new StringBuilder();
    new ClearingCodec().describeAnswer(clearing.answer(), 0, answerLength, json);
    return json.toString();
  }

  private String account(long account) {
    return ask(commands.queryAccount(buffer, 0, account, 0));
  }

  @Test
  void shouldBookPositionsAndMoneyOfBothSidesAtTheMakersPrice() {
    enter(ALICE, 3, 1, Side.SELL, 1_000_001, 10);
    enter(ALICE, 3, 2, Side.SELL, 1_000_003, 10);
    enter(BOB, 3, 3, Side.BUY, 1_100_000, 13);
    enter(BOB, 1, 4, Side.BUY, 50, 2);
    enter(ALICE, 1, 5, Side.SELL, 40, 2);
    // 10 * 1,000,001 + 3 * 1,000,003 + 2 * 50
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":7,\"money\":13000119,"
            + "\"positions\":{\"1\":-2,\"3\":-13}}",
        account(ALICE));
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":8,\"money\":-13000119,"
            + "\"positions\":{\"1\":2,\"3\":13}}",
        account(BOB));
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":9,\"money\":0,\"positions\":{}}", account(9));
  }

  @Test
  void shouldKeepMoneyThatNeedsMoreThan64Bits() {
    for (int i = 0; i < 2; i++) {
      enter(ALICE, 0, 1, Side.SELL, Long.MAX_VALUE, Long.MAX_VALUE);
      enter(BOB, 0, 2, Side.BUY, Long.MAX_VALUE, Long.MAX_VALUE);
    }
    // 2 * (2^63 - 1) and 2 * (2^63 - 1)^2
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":8,"
            + "\"money\":-170141183460469231694793815568465002498,"
            + "\"positions\":{\"0\":18446744073709551614}}",
        account(BOB));
    clearing.restart();
    enter(BOB, 0, 1, Side.SELL, Long.MAX_VALUE, Long.MAX_VALUE);
    enter(ALICE, 0, 2, Side.BUY, Long.MAX_VALUE, Long.MAX_VALUE);
    enter(BOB, 0, 1, Side.SELL, Long.MAX_VALUE, Long.MAX_VALUE);
    enter(ALICE, 0, 2, Side.BUY, Long.MAX_VALUE, Long.MAX_VALUE);
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":8,\"money\":0,\"positions\":{}}", account(BOB));
    assertEquals(0, clearing.service().digest());
  }

  @Test
  void shouldBookOrdersWithoutOwnerOnAnAccountOfTheirOwn() {
    enter(ClearingCommands.NO_ACCOUNT, 0, 1, Side.SELL, 5, 3);
    enter(BOB, 0, 2, Side.BUY, 5, 3);
    enter(BOB, 0, 3, Side.SELL, 5, 1);
    enter(BOB, 0, 4, Side.BUY, 5, 1);
    assertEquals(
        "{\"status\":\"STATEMENT\",\"money\":15,\"positions\":{\"0\":-3}}",
        account(ClearingCommands.NO_ACCOUNT));
    assertEquals(
        "{\"status\":\"STATEMENT\",\"account\":8,\"money\":-15,\"positions\":{\"0\":3}}",
        account(BOB));
  }

  @Test
  void shouldRefuseAClientsAttemptToBook() {
    ExecutionEncoder execution =
        new ExecutionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    execution.owner(ALICE).side(Side.BUY).status(ReportStatus.ACCEPTED).orderId(1);
    execution.fillsCount(1).next().makerOwner(BOB).price(1).quantity(1);
    assertEquals("{\"status\":\"REFUSED\",\"reason\":\"NOT_A_CLIENTS\"}", ask(execution.limit()));
    assertEquals("{\"status\":\"REFUSED\",\"reason\":\"MALFORMED\"}", ask(5));
    assertEquals(0, clearing.service().digest());
  }

  @Test
  void shouldPaginateAStatementWithManyPositions() {
    for (int symbolId = 0; symbolId < 1500; symbolId++) {
      enter(ALICE, symbolId, 1, Side.SELL, 5, 3);
      enter(BOB, symbolId, 2, Side.BUY, 5, 3);
    }
    String first = account(BOB);
    assertTrue(first.endsWith(",\"999\":3},\"nextSymbol\":1000}"), first);
    String second = ask(commands.queryAccount(buffer, 0, BOB, 1000));
    assertTrue(second.contains("\"positions\":{\"1000\":3,"), second);
    assertTrue(second.endsWith(",\"1499\":3}}"), second);
  }
}
