package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class NextExpectedTest {
  private FixServiceDriver served = FixServiceDriver.ready();

  private LogonAnswer logOn(long number, String fields) {
    served = served.restored();
    served.policy = SessionPolicy.INITIAL;
    return served.logOn("ALICE", Kind.LOGON, number, "108=30|" + fields);
  }

  private List<String> said() {
    return served.take().stream().map(text -> FixText.select(text, 35, 7, 789)).toList();
  }

  @Test
  void shouldStateItsOwnNumberInsteadOfRequestingAResend() {
    logOn(1, "789=1|");
    assertEquals(List.of("35=A|789=2"), said());
    logOn(5, "789=2|");
    assertEquals(List.of("35=A|789=2"), said());
    logOn(6, "");
    assertEquals(List.of("35=A", "35=2|7=2"), said());
  }

  @Test
  void shouldRefuseANumberThatWasNeverSentUntilAReset() {
    logOn(1, "789=1|");
    for (int retry = 2; retry < 6; retry++) {
      assertEquals(
          "NextExpectedMsgSeqNum too high, expecting at most 2 but received 3",
          logOn(retry, "789=3|").refusal());
    }
    assertEquals("NextExpectedMsgSeqNum must be 1 or more", logOn(6, "789=x|").refusal());
    assertEquals("", logOn(1, "141=Y|789=3|").refusal());
    assertContains(logOn(2, "789=3|").refusal(), "at most 2");
    assertEquals("", logOn(2, "789=2|").refusal());
  }

  @Test
  void shouldUpgradeAlikeWithAndWithoutASnapshot() {
    served = FixServiceDriver.ready(5);
    logOn(2, "789=1|");
    assertEquals(List.of("35=A", "35=2|7=1"), said());
    FixServiceDriver restored = served.restored();
    served.activate(6);
    restored.activate(6);
    assertEquals(served.snapshotHash(), restored.snapshotHash());
    assertEquals("", logOn(3, "789=3|").refusal());
  }

  @Test
  void shouldKnowItsNumberInVersion6AndAfterTheNextUpgrade() {
    served = FixServiceDriver.ready(6);
    logOn(1, "789=1|");
    assertContains(logOn(2, "789=3|").refusal(), "at most 2");
    served.activate(7);
    assertContains(logOn(2, "789=3|").refusal(), "at most 2");
  }
}
