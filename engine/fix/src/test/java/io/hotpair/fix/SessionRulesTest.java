package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests Logons and sequence numbers against FIX 4.4, volume 2. */
class SessionRulesTest {
  private static final String ORDER = "11=a|55=5|54=1|38=1|40=2|44=10|60=x|";

  private FixServiceDriver served = FixServiceDriver.ready();
  private final LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);

  private static LogonAnswer refused(String why) {
    return new LogonAnswer(FixSessions.FIRST_OWNER, 1, 2, why);
  }

  @Test
  void shouldNotAffectTheCurrentConnectionWhenALogonIsRefused() {
    served.take();
    assertEquals(
        refused("this gateway cannot reset sequence numbers: use an upgraded gateway"),
        served.logOn("ALICE", Kind.LOGON, 2, "98=0|108=30|141=Y|"));
    assertEquals(
        refused("HeartBtInt must be 0 or more, in seconds"),
        served.logOn("ALICE", Kind.LOGON, 2, "98=0|"));
    served = served.restored();
    assertEquals(
        refused("MsgSeqNum too low, expecting 2 but received 1"),
        served.logOn("ALICE", Kind.LOGON, 1));
    assertEquals(List.of(), served.take());
    served.say(alice, "ALICE", 'D', 2, ORDER);
    assertEquals("0 2 35=8|", served.take().get(0).substring(0, 9), "no number is lacking");
  }

  @Test
  void shouldCountTheLogoutOfARefusedLogonIfTheSessionIsLoggedOut() {
    served.offer(Kind.CLOSED, alice.owner(), alice.connection(), "");
    served.take();
    assertEquals(
        new LogonAnswer(FixSessions.FIRST_OWNER, 2, 2), served.logOn("ALICE", Kind.LOGON, 1));
    assertEquals(
        List.of("0 2 35=5|58=MsgSeqNum too low, expecting 2 but received 1|"), served.take());
    assertEquals(3, served.logOn("ALICE", Kind.LOGON, 2).connection());
    served.offer(Kind.CLOSED, alice.owner(), alice.connection(), "");
    assertEquals(
        "MsgSeqNum too low, expecting 3 but received 1",
        served.logOn("ALICE", Kind.LOGON, 1).refusal(),
        "it was an older connection that is over");
  }

  @Test
  void shouldAcceptALogonWithoutHeartbeats() {
    served.take();
    served.logOn("BOB", Kind.LOGON, 1, "98=0|108=0|");
    assertEquals(List.of("1 1 35=A|98=0|108=0|"), served.take());
    served.logOn("CAROL", Kind.LOGON, 1, "98=2|108=30|");
    assertEquals(
        List.of("2 1 35=5|58=EncryptMethod must be 0: there is no encryption here|"),
        served.take());
  }

  @Test
  void shouldIgnoreAnEmptyGapFill() {
    served.take();
    served.say(alice, "ALICE", '4', 2, "43=Y|122=x|123=Y|36=2|");
    served.say(alice, "ALICE", '4', 9, "43=Y|122=x|123=Y|36=9|");
    assertEquals(List.of(), served.take());
    served.say(alice, "ALICE", 'D', 2, ORDER);
    assertEquals("35=8|150=0", FixText.select(served.take().get(0), 35, 150));
  }

  @Test
  void shouldRefuseToLowerTheSequenceNumber() {
    served.take();
    served.say(alice, "ALICE", '0', 2, "");
    served.say(alice, "ALICE", '4', 3, "36=2|");
    served.say(alice, "ALICE", '4', 3, "123=Y|36=2|");
    served.say(alice, "ALICE", 'D', 3, ORDER);
    List<String> said = served.take();
    assertEquals(
        List.of(
            "0 2 35=3|45=3|371=36|372=4|373=5|58=NewSeqNo is 2, but 3 is next|",
            "0 3 35=3|45=3|371=36|372=4|373=5|58=NewSeqNo is 2, but must be above MsgSeqNum,"
                + " which is 3|"),
        said.subList(0, 2));
    assertEquals("0 4 35=8|", said.get(2).substring(0, 9));
  }

  @Test
  void shouldRefuseAResendRequestThatNamesNoRange() {
    served.take();
    served.say(alice, "ALICE", '2', 2, "16=0|");
    served.say(alice, "ALICE", '2', 3, "7=0|16=0|");
    served.say(alice, "ALICE", '2', 4, "7=5|16=4|");
    served.say(alice, "ALICE", '2', 5, "7=1|16=0|");
    assertEquals(
        List.of(
            "0 2 35=3|45=2|371=7|372=2|373=1|58=tag 7 is missing|",
            "0 3 35=3|45=3|371=7|372=2|373=5|58=BeginSeqNo must be 1 or more|",
            "0 4 35=3|45=4|371=16|372=2|373=5|58=EndSeqNo must be 0, or BeginSeqNo or more|"),
        served.take());
  }
}
