package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.orderbook.OrderCommands;
import io.hotpair.engine.orderbook.sbe.OrderType;
import io.hotpair.engine.orderbook.sbe.Side;
import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FixServiceTest {
  private static final long ID = FixOrders.FIRST_ID;

  private final FixServiceDriver served = FixServiceDriver.ready();
  private final LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);

  private static String sell(String id, int quantity) {
    return "11=" + id + "|55=5|54=2|38=" + quantity + "|40=2|44=10.25|60=x|";
  }

  private static String buy(String id, int quantity) {
    return "11=" + id + "|55=5|54=1|38=" + quantity + "|40=2|44=10.5|60=x|";
  }

  private static String time(int milliseconds) {
    return "60=19700101-00:00:00.00" + milliseconds + "|";
  }

  private void alice(char type, long number, String rest) {
    served.say(alice, "ALICE", type, number, rest);
  }

  @Test
  void shouldReportAnOrderItsFillAndItsEndToBothSides() {
    LogonAnswer bob = served.logOn("BOB", Kind.LOGON, 1);
    assertEquals(new LogonAnswer(FixSessions.FIRST_OWNER + 1, 1, 2), bob);
    assertEquals(List.of("0 1 35=A|98=0|108=30|", "1 1 35=A|98=0|108=30|"), served.take());
    alice('D', 2, sell("a1", 10));
    served.say(bob, "BOB", 'D', 2, buy("b1", 4));
    String sell = "55=5|54=2|38=10|44=10.2500|";
    String buy = "55=5|54=1|38=4|44=10.5000|";
    String trade = "32=4|31=10.2500|";
    long second = ID + 1;
    assertEquals(
        List.of(
            "0 2 35=8|37="
                + ID
                + "|17=1|11=a1|150=0|39=0|"
                + sell
                + "151=10|14=0|6=0.0000|"
                + time(3),
            "1 2 35=8|37="
                + second
                + "|17=2|11=b1|150=0|39=0|"
                + buy
                + "151=4|14=0|6=0.0000|"
                + time(4),
            "1 3 35=8|37="
                + second
                + "|17=3|11=b1|150=F|39=2|"
                + buy
                + trade
                + "151=0|14=4|6=10.2500|"
                + time(4),
            "0 3 35=8|37="
                + ID
                + "|17=4|11=a1|150=F|39=1|"
                + sell
                + trade
                + "151=6|14=4|6=10.2500|"
                + time(4)),
        served.take());
  }

  @Test
  void shouldResumeTheSessionWhenACounterpartyLogsOnAgain() {
    alice('D', 2, sell("a1", 10));
    FixServiceDriver restored = served.restored();
    assertEquals(served.state.digest(), restored.state.digest());
    LogonAnswer again = restored.logOn("ALICE", Kind.LOGON, 3);
    assertEquals(new LogonAnswer(FixSessions.FIRST_OWNER, 3, 4), again);
    restored.say(alice, "ALICE", 'F', 4, "11=a2|41=a1|60=x|");
    assertEquals(List.of("0 3 35=A|98=0|108=30|"), restored.take(), "an old connection is over");
    restored.say(again, "ALICE", 'F', 4, "11=a2|41=a1|60=x|");
    assertEquals(
        List.of(
            "0 4 35=8|37="
                + ID
                + "|17=2|11=a2|41=a1|150=4|39=4|55=5|54=2|38=10|44=10.2500|"
                + "151=0|14=0|6=0.0000|"
                + time(5)),
        restored.take());
  }

  @Test
  void shouldRequestMissingMessagesAndProcessEachOnce() {
    served.take();
    alice('D', 3, sell("a2", 1));
    assertEquals(List.of("0 2 35=2|7=2|16=0|"), served.take());
    alice('D', 2, "43=Y|122=x|" + sell("a1", 1));
    alice('D', 3, "43=Y|122=x|" + sell("a2", 1));
    assertEquals(2, served.take().size());
    alice('D', 3, "43=Y|122=x|" + sell("a2", 1));
    assertEquals(List.of(), served.take());
    alice('4', 4, "123=Y|36=9|");
    alice('1', 9, "112=ping|");
    assertEquals(List.of("0 5 35=0|112=ping|"), served.take());
    alice('D', 9, sell("a3", 1));
    assertEquals(
        List.of("0 6 35=5|58=MsgSeqNum too low, expecting 10 but received 9|"), served.take());
  }

  @Test
  void shouldCountALogonAfterAGapOnlyOnceTheGapIsFilled() {
    served.take();
    LogonAnswer again = served.logOn("ALICE", Kind.LOGON, 5);
    assertEquals(new LogonAnswer(FixSessions.FIRST_OWNER, 2, 2), again);
    assertEquals(List.of("0 2 35=A|98=0|108=30|", "0 3 35=2|7=2|16=0|"), served.take());
  }

  @Test
  void shouldReplaceWhatIsLeftOfAnOrder() {
    alice('D', 2, sell("a1", 10));
    alice('D', 3, buy("a2", 4));
    served.take();
    alice('G', 4, "11=a3|41=a1|55=5|54=2|40=2|38=4|44=11|60=x|");
    assertEquals(
        List.of(
            "0 6 35=9|37="
                + ID
                + "|11=a3|41=a1|39=1|434=2|102=99|"
                + "58=OrderQty must be above CumQty, which is 4|"),
        served.take());
    alice('G', 5, "11=a3|41=a1|55=5|54=2|40=2|38=6|44=11|60=x|");
    assertEquals(
        List.of(
            "0 7 35=8|37="
                + ID
                + "|17=5|11=a3|41=a1|150=5|39=1|55=5|54=2|38=6|44=11.0000|"
                + "151=2|14=4|6=10.2500|"
                + time(5)),
        served.take());
    alice('F', 6, "11=a4|41=a1|60=x|");
    assertEquals(
        List.of(
            "0 8 35=9|37=NONE|11=a4|41=a1|39=8|434=1|102=1|58=no live order has this OrigClOrdID|"),
        served.take());
  }

  @Test
  void shouldCopyAllExecutionsToADropCopySession() {
    served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1);
    served.take();
    alice('D', 2, sell("a1", 10));
    List<String> said = served.take();
    assertEquals(2, said.size());
    assertEquals(
        said.get(0).replace("0 2 35=8|", "1 2 35=8|115=ALICE|797=Y|"), said.get(1), "the copy");
  }

  @Test
  void shouldReportChangesThatOtherClientsMakeToOrders() {
    alice('D', 2, sell("a1", 10));
    served.take();
    UnsafeBuffer operation = new UnsafeBuffer(new byte[OrderCommands.MAX_LENGTH]);
    OrderCommands commands = new OrderCommands();
    served.apply(
        operation, commands.newOrder(operation, 0, 5, 77, Side.BUY, OrderType.LIMIT, 102_500, 3));
    served.apply(operation, commands.reduceOrder(operation, 0, ID, 2));
    served.apply(operation, commands.cancelOrder(operation, 0, ID));
    List<String> said = served.take();
    assertEquals(3, said.size());
    assertEquals("150=F|39=1|", said.get(0).replaceAll(".*(150.*39=.\\|).*", "$1"));
    assertEquals("150=D|39=1|", said.get(1).replaceAll(".*(150.*39=.\\|).*", "$1"));
    said.forEach(text -> new FixDictionary().check(text.substring(text.indexOf("35="))));
    assertTrue(said.get(1).contains("|378=8|"), "a restatement says why: the market's option");
    assertEquals("151=5|14=3|", said.get(1).replaceAll(".*(151.*14=.\\|).*", "$1"));
    assertEquals("150=4|39=4|", said.get(2).replaceAll(".*(150.*39=.\\|).*", "$1"));
  }

  @Test
  void shouldRejectInvalidMessagesAndContinue() {
    served.take();
    alice('D', 2, "11=a1|55=5|54=2|38=1|40=2|60=x|");
    alice('D', 3, "11=a1|55=5|54=2|38=|40=2|44=1|60=x|");
    alice('D', 4, "11=a1|55=5|54=2|38=1.5|40=2|44=1|60=x|");
    alice('D', 5, "11=a1|55=5|54=2|38=1|40=2|44=99999999999999999|60=x|");
    alice('D', 6, "11=" + "x".repeat(300) + "|");
    alice('R', 7, "131=q|");
    alice('D', 8, "11=a1|55=-5|54=2|38=1|40=2|44=1|60=x|");
    alice('D', 9, "11=a1|55=5|54=2|38=0|40=2|44=1|60=x|");
    List<String> said = served.take();
    assertEquals(
        List.of(
            "0 2 35=3|45=2|371=44|372=D|373=1|58=tag 44 is missing|",
            "0 3 35=3|45=3|371=38|372=D|373=4|58=tag 38 is empty|",
            "0 4 35=3|45=4|371=38|372=D|373=6|58=tag 38 is 1.5: it must be a whole number|",
            "0 5 35=3|45=5|371=44|372=D|373=6|58=tag 44 is 99999999999999999: it must be"
                + " below 900 trillion|",
            "0 6 35=3|45=6|371=11|372=D|373=5|58=tag 11 is longer than 255 bytes|",
            "0 7 35=j|45=7|372=R|380=3|58=orders are entered (D), cancelled (F) and replaced (G)"
                + " here|",
            "0 8 35=8|37="
                + ID
                + "|17=1|11=a1|150=8|39=8|103=1|55=-5|54=2|38=1|44=1.0000|151=0|14=0|6=0.0000|"
                + time(8)
                + "58=no symbol -5: they are numbers here|"),
        said.subList(0, 7));
    assertEquals("150=8|39=8|", said.get(7).replaceAll(".*(150.*39=.\\|).*", "$1"));
    assertEquals("58=BAD_QUANTITY|", said.get(7).replaceAll(".*(58=.*)", "$1"));
  }

  @Test
  void shouldNotLetADropCopySessionTrade() {
    LogonAnswer audit = served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1);
    served.take();
    served.say(audit, "AUDIT", 'D', 2, sell("a1", 10));
    assertEquals(
        List.of("1 2 35=j|45=2|372=D|380=6|58=this session gets copies only|"), served.take());
  }

  @Test
  void shouldReportWhichMessagesAreNoLongerRetained() {
    served.take();
    served.offer(Kind.GONE, alice.owner(), alice.connection(), "messages 1 to 9 are gone");
    assertEquals(List.of("0 2 35=5|58=messages 1 to 9 are gone|"), served.take());
  }

  /** An exception from the service would stop its node. */
  @Test
  @Tag("slow")
  void shouldNeverThrowOnRandomMessages() {
    long seed = Long.getLong("hotpair.test.seed", 1);
    SplittableRandom random = new SplittableRandom(seed);
    String[] rests = {
      sell("#", 10),
      buy("#", 3),
      "11=c#|41=~|60=x|",
      "11=d#|41=~|55=5|54=2|40=2|38=5|44=11|60=x|",
      "123=Y|36=5|"
    };
    int live = 0;
    for (int i = 0; i < 100_000; i++) {
      if (!served.known(alice).isLoggedOn) {
        served.logOn("ALICE", Kind.LOGON, served.next(alice));
      }
      char type = "DDDFG14025A".charAt(random.nextInt(11));
      String header = "35=" + type + "|49=ALICE|56=HOTPAIR|34=" + served.next(alice) + "|52=x|";
      String rest = rests[random.nextInt(rests.length)].replace("#", Integer.toString(i));
      String former = Integer.toString(i - random.nextInt(9));
      StringBuilder text = new StringBuilder(header + rest.replace("~", former));
      for (int flips = random.nextInt(4); flips > 0; flips--) {
        text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(256));
      }
      Kind kind = random.nextInt(50) == 0 ? Kind.TOO_LONG : Kind.MESSAGE;
      served.offer(kind, alice.owner(), served.known(alice).connection, text.toString());
      live += served.take().stream().anyMatch(said -> said.contains("|150=0|")) ? 1 : 0;
    }
    assertTrue(live > 1000, "only " + live + " orders were taken");
    assertEquals(served.state.digest(), served.restored().state.digest());
  }

  @Test
  void shouldNotAnswerALogonBeforeAllNodesSupportOutputs() {
    FixServiceDriver early = new FixServiceDriver();
    early.state.onSessionOpen(1, 0, "", 0);
    assertNull(early.logOn("ALICE", Kind.LOGON, 1));
    early.state.onRules(new RuleVersions(ReplicatedState.RULES, 2));
    assertEquals(2, early.logOn("ALICE", Kind.LOGON, 1).next());
  }
}
