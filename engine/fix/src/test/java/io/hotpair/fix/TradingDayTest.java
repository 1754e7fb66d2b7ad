package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.fix.FixOperation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resets and the expiry of orders in the service. */
class TradingDayTest {
  private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
  private static final String RESET = "98=0|108=30|141=Y|";
  private static final SessionPolicy DAILY = new SessionPolicy(true, false, 120);
  private static final SessionPolicy EXPIRING = new SessionPolicy(false, true, 120);

  private FixServiceDriver served = FixServiceDriver.ready();
  private LogonAnswer alice;

  private LogonAnswer logOn(SessionPolicy policy, long number, String fields) {
    served = served.restored();
    served.policy = policy;
    LogonAnswer answer = served.logOn("ALICE", Kind.LOGON, number, fields);
    alice = answer.refusal().isEmpty() ? answer : alice;
    return answer;
  }

  private LogonAnswer logOn(SessionPolicy policy, long number) {
    return logOn(policy, number, "108=30|");
  }

  private static String order(String id, int side) {
    return "11=" + id + "|55=5|54=" + side + "|38=1|40=2|44=10|60=x|";
  }

  private List<String> say(char type, String fields) {
    served.take();
    served.say(alice, "ALICE", type, served.next(alice), fields);
    return said();
  }

  private List<String> said() {
    return served.take().stream()
        .map(text -> FixText.select(text, 35, 7, 141, 11, 150, 103))
        .toList();
  }

  @Test
  void shouldResetOnceADayAndRequestWhatWasSentBeforeTheLogon() {
    logOn(DAILY, 1);
    say('5', "");
    served.sleep(DAY_NS);
    assertEquals(new Numbering(3, 0, 0, 0), logOn(DAILY, 3).history().numbering());
    assertEquals(List.of("35=A", "35=2|7=1"), said());
    assertEquals(List.of("35=8|11=a|150=0"), say('D', "43=Y|122=x|" + order("a", 1)));
    assertContains(logOn(DAILY, 1).refusal(), "too low");
  }

  @Test
  void shouldNotTradeYesterdaysOrderAgain() {
    logOn(DAILY, 1);
    String yesterday = served.time(0);
    String order = order("a", 1).replace("=x", "=" + yesterday);
    say('D', order);
    say('D', order("b", 2));
    served.sleep(DAY_NS);
    logOn(DAILY, 4);
    served = served.restored();
    assertEquals(List.of("35=j"), say('D', "43=Y|122=" + yesterday + "|" + order));
    assertEquals(List.of("35=8|11=a|150=8|103=8"), say('D', "97=Y|" + order));
    assertEquals(List.of("35=8|11=a|150=0"), say('D', order("a", 1)));
  }

  @Test
  void shouldReportALogonThatHasCountedUp() {
    logOn(SessionPolicy.INITIAL, 1);
    say('5', "");
    served.sleep(DAY_NS);
    List<Long> refusals = new ArrayList<>();
    for (int number = 1; number <= 4; number++) {
      refusals.add(logOn(SessionPolicy.INITIAL, number).history().lowLogons());
    }
    assertEquals(List.of(0L, 0L, 2L, 0L), refusals);
  }

  @Test
  void shouldCarryEverythingOverTheFirstResetAfterAnUpgradeAndThenRefuseAnOlderGateway() {
    served = FixServiceDriver.ready(4);
    assertFalse(logOn(DAILY, 1).hasHistory());
    say('D', order("a", 1));
    FixServiceDriver restored = served.restored();
    served.activate(5);
    restored.activate(5);
    assertEquals(served.snapshotHash(), restored.snapshotHash());
    assertEquals(new LogonAnswer(alice.owner(), 3, 4), logOn(null, 3));

    assertEquals(
        new Numbering(4, 1, 2, 2), logOn(SessionPolicy.INITIAL, 1, RESET).history().numbering());
    assertEquals(List.of("35=A|141=Y"), said());
    say('5', "");
    assertContains(logOn(null, 3).refusal(), "use an upgraded gateway");
    assertEquals(List.of(), said());
  }

  @Test
  void shouldRefuseAResetThatIsInvalidOrOvertaken() {
    String early = served.time(0);
    served.sleep(TimeUnit.SECONDS.toNanos(5));
    logOn(DAILY, 1, RESET);
    assertEquals("MsgSeqNum must be 1 with ResetSeqNumFlag", logOn(DAILY, 2, RESET).refusal());
    served.offer(Kind.LOGON, DAILY.encode(), 0, "35=A|49=ALICE|34=1|52=" + early + "|" + RESET);
    assertEquals("a Logon with a later SendingTime has been accepted", served.answer().refusal());
    logOn(DAILY, 1, RESET);
    served.offer(Kind.LOGON, DAILY.encode(), 0, "35=A|49=ALICE|34=50|108=30|52=" + early + "|");
    assertContains(served.answer().refusal(), "later SendingTime");
  }

  @Test
  void shouldSendCopiesInTheSameOrderAsARestoredReplica() {
    logOn(null, 1);
    served.logOn("BOB", Kind.LOGON, 1);
    served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1);
    served.logOn("BOB", Kind.DROP_COPY_LOGON, 2);
    served.take();
    FixServiceDriver restored = served.restored();
    served.say(alice, "ALICE", 'D', 2, order("a", 1));
    restored.say(alice, "ALICE", 'D', 2, order("a", 1));
    assertEquals(served.take(), restored.take());
  }

  @Test
  void shouldExpireOnlyDayOrdersThatWereEnteredWithTheOption() {
    logOn(SessionPolicy.INITIAL, 1);
    say('D', order("before", 1));
    logOn(EXPIRING, 3);
    say('D', order("day", 1));
    say('D', order("good", 1) + "59=1|");
    say('D', order("x", 1));
    say('G', order("now-good", 1) + "41=x|59=1|");
    say('D', order("y", 1) + "59=1|");
    say('G', order("now-day", 1) + "41=y|59=0|");
    assertFalse(served.fireTimer());
    served = served.restored();
    served.sleep(DAY_NS);
    assertTrue(served.fireTimer());
    assertEquals(List.of("35=8|11=day|150=C", "35=8|11=now-day|150=C"), said());
    assertFalse(served.fireTimer());
  }

  @Test
  void shouldExpireAFullBookInBatchesAndLetNothingTradeMeanwhile() {
    logOn(EXPIRING, 1);
    for (int i = 0; i <= 3 * FixOrders.MAX_EXPIRIES; i++) {
      say('D', order("bid" + i, 1));
    }
    served.sleep(DAY_NS);
    List<String> said = say('D', order("early", 2));
    assertEquals(
        List.of("35=8|11=early|150=8|103=2"), said.subList(FixOrders.MAX_EXPIRIES, said.size()));
    UnsafeBuffer command = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    served.apply(
        command, new OrderCommands().newOrder(command, 0, 5, 77, Side.SELL, OrderType.LIMIT, 1, 1));
    assertEquals(FixOrders.MAX_EXPIRIES, said().size());
    served = served.restored();
    assertTrue(served.fireTimer());
    assertTrue(served.fireTimer());
    assertEquals(FixOrders.MAX_EXPIRIES + 1, said().size());
    assertEquals(List.of("35=8|11=late|150=0"), say('D', order("late", 2)));
  }

  @Test
  void shouldNotTradeAnOrderAgainWhoseSendersClockWasAlreadyInTheNextDay() {
    served.sleep(TimeUnit.SECONDS.toNanos(FixServiceDriver.DAY_END_S - 3));
    logOn(DAILY, 1);
    String order = order("a", 1).replace("=x", "=" + served.time(5));
    say('D', order);
    say('D', order("b", 2));
    served.sleep(TimeUnit.SECONDS.toNanos(10));
    logOn(DAILY, 1);
    served = served.restored();
    assertEquals(List.of("35=8|11=a|150=8|103=8"), say('D', "97=Y|" + order));
    assertEquals(List.of("35=8|11=c|150=0"), say('D', "97=Y|" + order("c", 1)));
  }

  @Test
  void shouldNotTakeAnUpgradeForANewDay() {
    served = FixServiceDriver.ready(4);
    served.sleep(DAY_NS);
    logOn(DAILY, 1);
    served.activate(5);
    assertEquals(Numbering.NEVER_RESET, logOn(DAILY, 2).history().numbering());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKnowThatOnlyASessionMessagePrecedesAWeekendsReport(boolean hasLoggedOut) {
    logOn(EXPIRING, 1);
    say('D', order("a", 1));
    if (hasLoggedOut) {
      say('5', "");
    } else {
      say('0', "112=reports-2|");
      served.offer(Kind.HEARTBEAT_DUE, alice.owner(), alice.connection(), "");
    }
    served.sleep(DAY_NS);
    served.fireTimer();
    SessionHistory history = logOn(EXPIRING, 4).history();
    assertTrue(history.hasNoReportIn(3, 3));
    assertFalse(history.hasNoReportIn(2, 3));
    assertFalse(history.hasNoReportIn(3, 4));
  }

  @Test
  void shouldNotLetAReplaceRenewAnOrderThatWaitsToExpire() {
    logOn(EXPIRING, 1);
    for (int i = 0; i <= FixOrders.MAX_EXPIRIES; i++) {
      say('D', order("bid" + i, 1));
    }
    served.sleep(DAY_NS);
    List<String> said = say('G', order("renewed", 1) + "41=bid" + FixOrders.MAX_EXPIRIES + "|");
    assertEquals("35=9|11=renewed", said.get(FixOrders.MAX_EXPIRIES));
  }
}
