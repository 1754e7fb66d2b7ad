package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.fix.FixOperation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a loss of history means for orders and identifiers. {@link LossWalkTest} has the reports.
 */
class LostOperationsTest {
  private static final String RESET = "108=30|141=Y|";
  private static final String BID = "|55=5|54=1|38=1|40=2|44=10|";
  private static final String OFFER = "|55=5|54=2|38=1|40=2|44=10|60=x|";

  private FixServiceDriver served = FixServiceDriver.ready();
  private LogonAnswer alice;

  @BeforeEach
  void logOn() {
    served.policy = SessionPolicy.INITIAL;
    served.sleep(TimeUnit.HOURS.toNanos(9));
    alice = served.logOn("ALICE", Kind.LOGON, 1);
  }

  private List<String> say(char type, String fields) {
    served = served.restored();
    served.say(alice, "ALICE", type, served.next(alice), fields);
    return served.take();
  }

  private List<String> comeBack() {
    served = served.restored();
    alice = served.logOn("ALICE", Kind.LOGON, 1, RESET);
    return served.take();
  }

  private static List<String> select(List<String> messages, int... tags) {
    return messages.stream().map(text -> FixText.select(text, tags)).toList();
  }

  /** Her clock's difference from the cluster's must not matter. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100, -100})
  void shouldRejectEveryKindOfResentOrder(int skewS) {
    FixServiceDriver kept = served.restored();
    String sent = served.time(skewS);
    served = kept.afterLosing(served);
    served.sleep(TimeUnit.SECONDS.toNanos(1));
    String now = served.time(skewS);
    served.offer(
        Kind.LOGON, served.policy.encodeForLogon(), 0, "35=A|49=ALICE|34=2|108=30|52=" + now + "|");
    alice = served.answer();
    List<String> answers = new ArrayList<>();
    for (String fields :
        List.of(
            "43=Y|122=" + sent + "|60=" + now,
            "97=Y|60=" + sent,
            "97=Y|60=" + now,
            "60=" + sent,
            "60=" + now)) {
      served = served.restored();
      String header = "35=D|49=ALICE|56=HOTPAIR|34=" + served.next(alice) + "|52=" + now + "|";
      served.offer(
          Kind.MESSAGE, alice.owner(), alice.connection(), header + fields + "|11=lost" + BID);
      answers.addAll(select(served.take(), 150, 103));
    }
    String stale = "150=8|103=8";
    assertEquals(List.of(stale, stale, stale, stale, "150=0"), answers);
  }

  /** Her clock was ahead, and is corrected during the outage. */
  @Test
  void shouldRejectAResentOrderByItsNumberIfItsTimeIsAfterTheLogon() {
    String sent = served.time(30);
    served = served.afterLosing(served);
    served.logOn("ALICE", Kind.LOGON, 3);
    alice = served.logOn("ALICE", Kind.LOGON, 4); // a reconnect must not end the protection
    served.sleep(TimeUnit.SECONDS.toNanos(30));
    String lost = "43=Y|122=" + sent + "|11=lost" + BID + "60=" + sent + "|";
    assertEquals(List.of("150=8|103=8"), select(say('D', lost), 150, 103));

    comeBack();
    assertEquals(2, served.next(alice), "the reset reuses the number");
    assertEquals(List.of("150=0"), select(say('D', "11=new" + BID + "60=x|"), 150));
  }

  @Test
  void shouldAcceptOrdersOnceTooHighALogonNumberIsCorrected() {
    served = served.afterLosing(served);
    served.logOn("ALICE", Kind.LOGON, 9999);
    alice = served.logOn("ALICE", Kind.LOGON, 2);
    assertEquals(List.of("150=0"), select(say('D', "11=new" + BID + "60=x|"), 150));
  }

  @Test
  void shouldAcceptAResendOfAnOrderFromAfterTheReturn() {
    served = served.afterLosing(served);
    comeBack();
    assertEquals(List.of("150=0"), select(say('D', "43=Y|122=x|11=new" + BID + "60=x|"), 150));
    served.sleep(TimeUnit.DAYS.toNanos(1));
    assertEquals(List.of("150=0"), select(say('D', "97=Y|11=later" + BID + "60=x|"), 150));
  }

  @Test
  void shouldAcceptResendsOfOrdersFromTheMillisecondOfTheReturn() {
    served = served.afterLosing(served);
    served.sleep(TimeUnit.DAYS.toNanos(1));
    String sent = served.time(0);
    comeBack();
    String terms = BID + "60=" + sent + "|";
    assertEquals(List.of("150=0"), select(say('D', "43=Y|122=" + sent + "|11=1" + terms), 150));
    assertEquals(List.of("150=0"), select(say('D', "97=Y|11=2" + terms), 150));
  }

  @Test
  void shouldCancelEachDayOrderOnceAndLetLaterOnesExpire() {
    served.policy = new SessionPolicy(false, true, 120);
    comeBack();
    for (int i = 0; i < 10; i++) {
      say('D', "11=" + i + OFFER);
    }
    served = served.afterLosing(served);
    List<String> said = select(served.take(), 150, 60);
    assertEquals(
        Collections.nCopies(10, "150=4|60=" + served.time(0)), said.subList(1, said.size()));

    comeBack();
    say('D', "11=first" + OFFER);
    served.sleep(TimeUnit.DAYS.toNanos(1));
    assertTrue(served.fireTimer());
    assertEquals(List.of("150=C"), select(served.take(), 150));
  }

  @Test
  void shouldTellTwoLossesApartWhileTheClockStandsStill() {
    say('D', "11=1" + OFFER);
    served = served.afterLosing(served);
    long cancel = Long.parseLong(FixText.value(served.take().get(1), 17));
    comeBack();
    served.sleep(-TimeUnit.MILLISECONDS.toNanos(1_001));
    served = served.afterLosing(served);

    List<String> said = comeBack();
    assertEquals(List.of("35=A", "35=B", "35=1"), select(said, 35));
    assertContains(said.get(1), "ExecID from " + (cancel + 1) + " to " + (cancel + 1) + " ");
  }

  @Test
  void shouldRenumberEachLogonUntilTheCounterpartyConfirms() {
    served = served.afterLosing(served);
    alice = served.logOn("ALICE", Kind.LOGON, 2, "108=30|789=50|");
    assertEquals(50, alice.history().numbering().first());
    assertTrue(alice.history().kept().exist());

    alice = served.logOn("ALICE", Kind.LOGON, 1, RESET + "789=60|");
    Numbering proposed = alice.history().numbering();
    assertEquals(1, proposed.first());
    assertEquals(KeptMessages.NONE, alice.history().kept());

    List<String> said = served.take();
    say('0', FixText.select(said.get(said.size() - 1), 112) + "|");
    assertEquals(proposed, served.logOn("ALICE", Kind.LOGON, 3).history().numbering());
  }

  @Test
  void shouldFlagAWaitingReportThatALostLogonMayHaveFetched() {
    say('D', "11=1" + OFFER);
    served.offer(Kind.CLOSED, alice.owner(), alice.connection(), "");
    served.say(served.logOn("BOB", Kind.LOGON, 1), "BOB", 'D', 2, "11=1" + BID + "60=x|");
    long fill = served.known(alice).lastOutput;
    served = served.afterLosing(served);
    comeBack();
    assertTrue(alice.history().numbering().lastSent() >= fill);
  }

  @Test
  void shouldCancelAllRestingOrdersBeforeAnythingTrades() {
    int resting = 3 * FixOrders.MAX_EXPIRIES + 1;
    for (int i = 0; i < resting; i++) {
      served.say(alice, "ALICE", 'D', served.next(alice), "11=" + i + BID + "59=1|60=x|");
    }
    served = served.afterLosing(served);
    List<String> said = new ArrayList<>(served.take());
    said.addAll(comeBack());
    List<String> duringCancels = say('D', "11=early" + OFFER);
    assertContains(duringCancels.get(duringCancels.size() - 1), "|150=8|", "SYMBOL_HALTED");
    said.addAll(duringCancels);
    assertTrue(served.fireTimer());
    said.addAll(served.take());
    assertEquals(resting, said.stream().filter(text -> text.contains("|150=4|")).count());
    assertEquals(List.of("150=0"), select(say('D', "11=late" + OFFER), 150));
  }

  @Test
  void shouldReuseNoIdentifierEvenIfTheFirstCallIsLost() {
    FixServiceDriver kept = served.restored();
    List<String> identifiers = new ArrayList<>();
    for (int history = 0; history < 3; history++) {
      for (int i = 0; i < 3; i++) {
        String report = say('D', "11=" + i + OFFER).get(0);
        identifiers.add(FixText.select(report, 17));
        identifiers.add(FixText.select(report, 37));
      }
      served = kept.afterLosing(served);
      identifiers.add(FixText.select(comeBack().get(2), 112));
    }
    assertEquals(identifiers.size(), Set.copyOf(identifiers).size(), identifiers::toString);
  }

  @Test
  void shouldIgnoreAConnectionThatHasOutlivedTheLoss() {
    say('D', "11=1" + OFFER);
    served = served.afterLosing(served);
    assertEquals(List.of("35=5", "35=8|150=4"), select(served.take(), 35, 150));
    assertEquals(List.of(), say('D', "11=2" + OFFER));
    say('0', "112=reports-9|");
    assertEquals(2, served.known(alice).receipts.firstUnconfirmed, "it names lost outputs");
  }

  @Test
  void shouldTellOnlyThoseNewSessionsThatTheLostHistoryMayHaveKnown() {
    served = served.afterLosing(served);
    served.take();
    served.logOn("BOB", Kind.LOGON, 1);
    assertEquals(List.of("35=A"), select(served.take(), 35));
    SessionHistory audit = served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 4).history();
    assertEquals(new KeptMessages(Numbering.NEVER_RESET, 1), audit.kept());
    List<String> said = served.take();
    assertEquals(List.of("35=A", "35=2", "35=B|33=3", "35=1"), select(said, 35, 33));
    assertContains(said.get(2), "|148=HISTORY_LOST|", "You get no copy of an earlier report");
  }

  /** She lacks only a Heartbeat that has expired. Without the loss, a gap fill would replace it. */
  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void shouldNeedNoOperatorForExpiredSessionMessages(boolean isFilledWhileAway, boolean staysLive) {
    say('D', "11=1" + OFFER.replace("38=1", "38=2") + (isFilledWhileAway ? "" : "59=3|"));
    if (staysLive) {
      say('D', "11=2" + OFFER.replace("44=10", "44=11"));
    }
    served.offer(Kind.HEARTBEAT_DUE, alice.owner(), alice.connection(), "");
    long heartbeat = served.known(alice).lastOutput;
    served.offer(Kind.CLOSED, alice.owner(), alice.connection(), "");
    if (isFilledWhileAway) {
      LogonAnswer bob = served.logOn("BOB", Kind.LOGON, 1);
      served.say(bob, "BOB", 'D', 2, "11=1" + BID.replace("38=1", "38=2") + "60=x|");
    }
    served = served.afterLosing(served).restored();
    alice = served.logOn("ALICE", Kind.LOGON, served.next(alice));

    Deliveries deliveries = new Deliveries(new FixSender("HOTPAIR", "ALICE"), alice, notice -> {});
    deliveries.onOutput(DeliveriesTest.Said.of(alice.connection(), "35=A|"));
    deliveries.again(heartbeat, 0);
    assertEquals(heartbeat - 1, deliveries.next());
    deliveries.onGone(heartbeat, heartbeat);
    assertNull(deliveries.gone());
    assertTrue(deliveries.next() >= heartbeat);
    assertFalse(alice.history().hasNoReportIn(heartbeat - 1, heartbeat));
    assertEquals(
        !isFilledWhileAway && !staysLive,
        alice.history().hasNoReportIn(heartbeat, alice.connection() - 1));
  }

  @Test
  void shouldWithdrawOnlyTheNewsOfALostHistory() {
    FixServiceDriver older = served.restored();
    assertEquals(List.of("17=1"), select(say('D', "11=1" + OFFER), 17));
    FixServiceDriver newer = served.restored();

    served = older.afterLosing(served);
    assertContains(news(), "ExecID from 1 to", "operations before 1970-01-01T09:00:01.002Z. ");
    served = newer.afterLosing(served);
    String second = news();
    assertContains(second, "ExecID from 2 to", "withdraws any earlier HISTORY_LOST News. ");

    served = served.afterLosing(served);
    String named = second.replaceAll(".* operations before (\\S+)\\. .*", "$1");
    assertContains(news(), "News that names a time after " + named + ". ");
  }

  private String news() {
    return comeBack().stream().filter(text -> text.contains(" 35=B|")).findFirst().orElseThrow();
  }

  @Test
  void shouldBoundTheNewsAfterManyLosses() {
    for (int i = 0; i < Losses.MAX_LOSSES + 2; i++) {
      served = served.afterLosing(served);
    }
    assertEquals(
        Losses.MAX_LOSSES, comeBack().stream().filter(text -> text.contains(" 35=B|")).count());
    assertEquals(List.of("35=A", "35=1"), select(comeBack(), 35));
  }

  @Test
  void shouldRefuseAGatewayThatWouldMisnumberTheMessages() {
    served = served.afterLosing(served);
    served.offer(Kind.LOGON, served.policy.encode(), 0, "35=A|49=ALICE|34=2|52=x|108=30|");
    assertContains(served.answer().refusal(), "use an upgraded gateway");
  }

  @Test
  void shouldChangeNothingBeforeItsServiceVersion() {
    served = FixServiceDriver.ready(6);
    logOn();
    say('D', "11=1" + OFFER);
    FixServiceDriver after = served.afterLosing(served);
    assertEquals(List.of(), after.take());
    assertEquals(served.snapshotHash(), after.snapshotHash());
  }
}
