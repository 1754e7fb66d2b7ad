package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the handling of faulty messages against the session test cases of FIX 4.4, volume 2. */
class MessageChecksTest {
  private static final String ORDER = "11=a|55=5|54=1|38=1|40=2|44=10|60=x|";

  private final FixServiceDriver served = FixServiceDriver.ready();
  private final LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);

  /** Sends a message, in which H stands for a valid header and O for a valid order. */
  private String send(String text) {
    served.take();
    String whole =
        text.replace("|H|", "|49=ALICE|56=HOTPAIR|34=" + served.next(alice) + "|52=x|")
            .replace("|O|", "|" + ORDER);
    served.offer(
        Kind.MESSAGE, alice.owner(), served.known(alice).connection, FixText.filtered(whole));
    return served.take().stream()
        .map(said -> FixText.select(said, 35, 128, 116, 371, 373, 380, 150))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "35=D|H|O|, 35=8|150=0",
    "35=D|H|9001=a|50=desk|O|453=2|448=a|9002=b|802=1|523=c|448=d|9002=e|, 35=8|150=0",
    "35=D|H|43=Y|122=19691231-21:00:00.123456789|O|, 35=8|150=0",
    "35=D|49=ALICE|56=HOTPAIR|34=2|52=19691231-23:58:01|O|, 35=8|150=0",
    "35=D|49=ALICE|56=HOTPAIR|34=2|52=19691231-23:57:59|O|, 35=3|371=52|373=10 35=5",
    "35=D|49=ALICE|56=HOTPAIR|34=2|52=19700101-00:02:01|O|, 35=3|371=52|373=10 35=5",
    "35=D|49=ALICE|56=HOTPAIR|34=2|52=teatime|O|, 35=3|371=52|373=6",
    "35=D|49=ALICE|56=HOTPAIR|34=2|52=19700230-00:00:00|O|, 35=3|371=52|373=6",
    "35=D|49=ALICE|34=2|52=x|O|, 35=3|371=56|373=1",
    "35=D|49=BOB|56=HOTPAIR|34=2|52=x|O|, 35=3|373=9 35=5",
    "35=D|H|43=Y|O|, 35=3|371=122|373=1",
    "35=D|H|43=Y|122=19700101-00:00:09|O|, 35=3|371=122|373=10 35=5",
    "35=D|H|97=y|O|, 35=3|371=97|373=5",
    "35=D|H|O|38=9|, 35=3|371=38|373=13",
    "35=D|H|O|34=2|, 35=3|373=13",
    "35=D|H|O|x=1|, 35=3|373=0",
    "35=D|H|O|97=Y|, 35=3|371=97|373=14",
    "35=D|H|O|58=|, 35=3|371=58|373=4",
    "35=D|H|O|12=1e3|, 35=3|371=12|373=6",
    "35=D|H|O|75=1970-1-1|, 35=3|371=75|373=6",
    "35=D|H|O|453=1|447=D|448=a|, 35=3|371=447|373=15",
    "35=D|H|O|453=2|448=a|, 35=3|371=453|373=16",
    "35=D|H|O|453=-|, 35=3|371=453|373=6",
    "35=D|H|115=FUND|129=DESK|O|59=9|, 35=3|128=FUND|116=DESK|371=59|373=5",
    "35=D|H|O|432=19700102|, 35=8|150=8",
    "35=D|H|O|423=9|, 35=8|150=8",
    "35=D|H|11=a|55=5|54=1|38=1|40=1|44=10|60=x|, 35=8|150=8",
    "35=G|H|11=b|41=a|38=1|44=10|60=x|, 35=3|371=55|373=1",
    "35=D|H|O|1138=1|, 35=3|371=1138|373=0",
    "35=0|H|44=1|, 35=3|371=44|373=2",
    "35=0|H|4321=1|, 35=3|371=4321|373=0",
    "35=0|H|9001=1|, ''",
    "35=ZZ|H|, 35=3|371=35|373=11",
    "35=U7|H|, 35=j|380=3",
    "35=3|H|43=Y|, ''",
    "35=4|H|43=Y|123=Y|36=3|, ''",
    "35=4|49=ALICE|56=HOTPAIR|34=0|52=x|36=3|, ''"
  })
  void shouldRespondToAMessageAndCountIt(String message, String response) {
    assertEquals(response, send(message));
    assertEquals(3, served.next(alice));
  }

  @Test
  void shouldNotRejectAMessageAfterAGapThatMayTradeLater() {
    assertEquals("35=2", send("35=D|49=ALICE|56=HOTPAIR|34=3|52=19600101-00:00:00|O|"));
  }

  @Test
  void shouldCheckADuplicateWithoutCountingIt() {
    assertEquals("35=3|371=122|373=1", send("35=D|49=ALICE|56=HOTPAIR|34=1|52=x|43=Y|O|"));
    assertEquals(2, served.next(alice));
  }

  @Test
  void shouldRefuseACancelThatNamesTwoOrders() {
    send("35=D|H|O|");
    assertEquals("35=9", send("35=F|H|11=b|41=a|60=x|37=" + (FixOrders.FIRST_ID + 1) + "|"));
    assertEquals("35=8|150=4", send("35=F|H|11=b|41=a|60=x|37=NONE|"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"35=5|H|", "35=0|49=ALICE|56=HOTPAIR|34=1|52=x|", "35=0|49=ALICE|"})
  void shouldTakeNothingAfterALogoutOrARefusedLogon(String last) {
    assertEquals("35=5", send(last));
    assertEquals("", send("35=D|H|O|"));
    served.offer(
        Kind.RESET, alice.owner(), alice.connection(), "35=A|49=ALICE|34=1|52=x|108=30|141=Y|");
    assertEquals("this connection has been logged out", served.answer().refusal());
    served.logOn("ALICE", Kind.LOGON, 1);
    assertEquals("", send("35=D|H|O|"));
    served.logOn("ALICE", Kind.LOGON, served.next(alice));
    assertEquals("35=8|150=0", send("35=D|H|O|"));
  }

  @Test
  void shouldAcceptAnyClockWithoutATolerance() {
    String logon = "35=A|49=ALICE|34=2|52=19600101-00:00:00|108=30|";
    served.offer(Kind.LOGON, SessionPolicy.INITIAL.encode(), 0, logon);
    assertContains(served.answer().refusal(), "SendingTime must be within 120 s");
    served.offer(Kind.LOGON, new SessionPolicy(false, false, 0).encode(), 0, logon);
    assertEquals("35=8|150=0", send("35=D|49=ALICE|56=HOTPAIR|34=3|52=19600101-00:00:00|O|"));
  }
}
