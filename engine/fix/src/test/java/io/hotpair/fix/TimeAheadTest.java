package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The cluster's time has jumped ahead, while the gateway's and the counterparty's are right. */
class TimeAheadTest {
  private static final long DAY_S = TimeUnit.DAYS.toSeconds(1);
  private static final SessionPolicy DAILY = new SessionPolicy(true, false, 120);

  private FixServiceDriver served = FixServiceDriver.ready();
  private long leadS;

  private void jump(long seconds) {
    served.sleep(TimeUnit.SECONDS.toNanos(seconds));
    leadS += seconds;
  }

  /** Logs on with a SendingTime that is right by the gateway's clock, or this much earlier. */
  private LogonAnswer logOn(long number, long lateS) {
    served.offer(
        Kind.LOGON,
        DAILY.encodeForLogon(0, TimeUnit.SECONDS.toMillis(lateS)),
        FixServiceDriver.DAY_END_S,
        "35=A|49=ALICE|34=" + number + "|52=" + served.time(-leadS - lateS) + "|98=0|108=30|");
    return served.answer();
  }

  private List<String> order(LogonAnswer session, long lateS) {
    served = served.restored();
    long number = served.next(session);
    String time = served.time(-leadS - lateS);
    served.offer(
        Kind.MESSAGE,
        session.owner(),
        session.connection(),
        "35=D|49=ALICE|56=HOTPAIR|34=%s|52=%s|11=o%s|55=5|54=1|38=1|40=2|44=10|60=%s|"
            .formatted(number, time, number, time));
    return served.take().stream().map(text -> FixText.select(text, 35, 150)).toList();
  }

  @Test
  void shouldTradeAgainAfterOneLogout() {
    LogonAnswer before = logOn(1, 0);
    jump(DAY_S);
    assertEquals(List.of("35=3", "35=5"), order(before, 0));

    LogonAnswer after = logOn(served.next(before), 0);

    assertEquals(List.of("35=8|150=0"), order(after, 0));
    served.sleep(TimeUnit.HOURS.toNanos(15));
    leadS -= TimeUnit.HOURS.toSeconds(1);
    assertEquals(List.of("35=8|150=0"), order(after, 0));
    assertEquals(List.of("35=3", "35=5"), order(after, DAY_S));
  }

  @Test
  void shouldAcceptACounterpartyWhoseClockHadJumpedToo() {
    logOn(1, 0);
    served.sleep(TimeUnit.SECONDS.toNanos(DAY_S));
    LogonAnswer before = logOn(1, 0); // with the new day's reset
    leadS = DAY_S;

    assertEquals("", logOn(served.next(before), 0).refusal());
  }

  @Test
  void shouldResetByTheCounterpartysDay() {
    jump(10 * DAY_S);
    logOn(1, 0);
    jump(DAY_S);
    assertContains(logOn(1, 0).refusal(), "too low");
    assertEquals("", logOn(2, 0).refusal());

    served.sleep(TimeUnit.DAYS.toNanos(1));
    assertEquals("", logOn(1, 0).refusal());
  }

  @Test
  void shouldRefuseAClockThatTheGatewayDoesNotConfirm() {
    logOn(1, 0);
    jump(DAY_S);
    assertContains(logOn(2, 121).refusal(), "SendingTime must be within 120 s");
  }

  @Test
  void shouldReplayAnEarlierVersionAsItWasAnswered() {
    served = FixServiceDriver.ready(FixService.ZONES);
    logOn(1, 0);
    jump(DAY_S);
    assertContains(logOn(2, 0).refusal(), "SendingTime must be within 120 s");
  }
}
