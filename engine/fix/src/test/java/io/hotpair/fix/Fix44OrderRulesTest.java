package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests order handling against FIX 4.4, mostly against its order state change matrices. */
class Fix44OrderRulesTest {
  private final FixDictionary dictionary = new FixDictionary();
  private FixServiceDriver served = FixServiceDriver.ready();
  private final LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
  private final LogonAnswer bob = served.logOn("BOB", Kind.LOGON, 1);

  /** Returns the fields of a limit order at price 10. */
  private static String order(String id, int side, int quantity) {
    return "11=" + id + "|55=5|54=" + side + "|38=" + quantity + "|40=2|44=10|60=x|";
  }

  private static String market(String id, int side, int quantity) {
    return "11=" + id + "|55=5|54=" + side + "|38=" + quantity + "|40=1|60=x|";
  }

  /** Sends a message, and returns the given fields of the resulting messages to both sessions. */
  private List<String> say(LogonAnswer who, char type, String rest, Integer... tags) {
    served.take();
    served.say(who, who.equals(alice) ? "ALICE" : "BOB", type, served.next(who), rest);
    List<String> said = served.take();
    said.forEach(text -> dictionary.check(text.substring(text.indexOf("35="))));
    return said.stream().map(text -> fields(text, tags)).toList();
  }

  private static String fields(String said, Integer... tags) {
    List<String> all = List.of(said.substring(said.indexOf(' ', 2) + 1).split("\\|"));
    return Stream.of(tags)
        .flatMap(tag -> all.stream().filter(field -> field.startsWith(tag + "=")))
        .collect(Collectors.joining("|"));
  }

  private List<String> states(LogonAnswer who, char type, String rest) {
    return say(who, type, rest, 11, 150, 39, 38, 14, 151, 103);
  }

  /** Matrix F.1.b. */
  @Test
  void shouldReportTheStatusOfAResentOrder() {
    assertEquals(
        List.of("11=X|150=0|39=0|38=100|14=0|151=100"), states(alice, 'D', order("X", 1, 100)));
    assertEquals(
        List.of("11=X|150=I|39=0|38=100|14=0|151=100"),
        states(alice, 'D', "97=Y|" + order("X", 1, 100)));
    assertEquals(
        List.of("11=X|150=8|39=0|38=100|14=0|151=100|103=6"),
        states(alice, 'D', order("X", 1, 200)));
    assertEquals(
        List.of("11=Y|150=0|39=0|38=150|14=0|151=150"),
        states(alice, 'D', "97=Y|" + order("Y", 1, 150)));
    assertEquals(List.of("17=0"), say(alice, 'D', "97=Y|" + order("Y", 1, 150), 17));
    assertEquals(1, states(bob, 'D', order("X", 1, 1)).size(), "another session's ids are its own");
  }

  @Test
  void shouldTradeOnceThoughAnOrderIsSentAgainAfterItIsDone() {
    states(bob, 'D', order("offer", 2, 200));
    states(alice, 'D', order("once", 1, 100));
    served = served.restored();
    assertEquals(
        List.of("11=once|150=I|39=2|38=100|14=100|151=0"),
        states(alice, 'D', "97=Y|" + order("once", 1, 100)));
    assertEquals(
        List.of("11=once|150=8|39=2|38=100|14=100|151=0|103=6"),
        states(alice, 'D', order("once", 1, 100)));
    assertEquals(
        List.of("11=offer|150=I|39=1|38=200|14=100|151=100"),
        states(bob, 'D', "97=Y|" + order("offer", 2, 200)));
  }

  @Test
  void shouldRememberTheClOrdIdsOfRequestsToo() {
    states(alice, 'D', order("a", 1, 10));
    states(alice, 'G', "11=b|41=a|55=5|54=1|40=2|38=20|44=9|60=x|");
    assertEquals(
        List.of("11=b|150=I|39=0|38=20|14=0|151=20"),
        states(alice, 'G', "97=Y|11=b|41=a|55=5|54=1|40=2|38=20|44=9|60=x|"));
    assertEquals(
        List.of("11=b|41=b|39=0|434=1|102=6"),
        say(alice, 'F', "11=b|41=b|60=x|", 11, 41, 39, 434, 102));
    states(alice, 'F', "11=c|41=b|60=x|");
    assertEquals(
        List.of("11=c|150=I|39=4|38=20|14=0|151=0"), states(alice, 'F', "97=Y|11=c|41=b|60=x|"));
    assertEquals(
        List.of("39=4|434=1|102=0"), say(alice, 'F', "11=d|41=b|60=x|", 39, 434, 102), "too late");
    assertEquals("103=6", say(alice, 'D', order("a", 1, 10), 103).get(0));
  }

  @Test
  void shouldForgetIdsOfDoneOrdersWhenTheTradingDayEnds() {
    states(bob, 'D', order("offer", 2, 300));
    states(alice, 'D', order("done", 1, 100));
    states(alice, 'D', "11=rests|55=5|54=1|38=1|40=2|44=9|60=x|");
    served.sleep(TimeUnit.HOURS.toNanos(22) - TimeUnit.MINUTES.toNanos(1));
    assertEquals("103=6", say(alice, 'D', order("done", 1, 100), 103).get(0));
    served = served.restored();
    served.sleep(TimeUnit.MINUTES.toNanos(1));
    assertEquals("150=0", say(alice, 'D', order("done", 1, 100), 150).get(0));
    assertEquals("150=8", say(alice, 'D', order("rests", 1, 100), 150).get(0), "it is live");
  }

  @Test
  void shouldRejectAResentOrderWhoseIdMayHaveBeenEvicted() {
    states(bob, 'D', order("offer", 2, 1));
    states(alice, 'D', order("first", 1, 1));
    UsedIds ids = served.known(alice).ids;
    FixOrder first = ids.get("first");
    for (int i = 0; i < UsedIds.MAX_IDS; i++) {
      ids.put("later " + i, first);
    }
    states(bob, 'D', order("another offer", 2, 1));
    assertEquals(List.of("150=8|103=8"), say(alice, 'D', "97=Y|" + order("first", 1, 1), 150, 103));
    assertEquals("150=0", say(alice, 'D', order("new", 1, 1), 150).get(0));
  }

  @Test
  void shouldFillAFillOrKillMarketOrderCompletelyOrNotAtAll() {
    states(bob, 'D', order("offer", 2, 50));
    assertEquals(
        List.of("150=0|39=0|14=0|151=100", "150=4|39=4|14=0|151=0"),
        say(alice, 'D', "59=4|" + market("all", 1, 100), 150, 39, 14, 151));
    assertEquals(
        List.of("150=0|39=0|14=0|151=50", "150=F|39=2|14=50|151=0", "150=F|39=2|14=50|151=0"),
        say(alice, 'D', "59=4|" + market("fits", 1, 50), 150, 39, 14, 151));
    assertEquals(List.of("150=0", "150=4"), say(bob, 'D', "59=4|" + market("sell", 2, 1), 150));
    assertEquals(List.of("150=0", "150=4"), say(bob, 'D', market("sell too", 2, 1), 150));
    assertEquals(
        List.of("150=8|103=11|58=TimeInForce must be 0, 1, 3, 4"),
        say(bob, 'D', "59=7|" + market("at the close", 2, 1), 150, 103, 58));
  }

  @Test
  void shouldKeepPriorityIfAReplaceOnlyReducesTheQuantity() {
    states(alice, 'D', order("first", 1, 10));
    states(bob, 'D', order("second", 1, 10));
    assertEquals(
        List.of("11=less|150=5|39=0|38=8|14=0|151=8"),
        states(alice, 'G', "11=less|41=first|55=5|54=1|40=2|38=8|44=10|60=x|"));
    states(alice, 'G', "11=same|41=less|55=5|54=1|40=2|38=8|44=10|60=x|");
    assertEquals(
        List.of("11=s|150=0", "11=s|150=F", "11=same|150=F"),
        say(bob, 'D', order("s", 2, 3), 11, 150));
    states(alice, 'G', "11=more|41=same|55=5|54=1|40=2|38=9|44=10|60=x|");
    assertEquals(
        List.of("11=t|150=0", "11=t|150=F", "11=second|150=F"),
        say(bob, 'D', order("t", 2, 1), 11, 150));
  }

  @Test
  void shouldRejectAReplaceOfImmutableFields() {
    states(alice, 'D', order("a", 1, 10));
    String terms = "11=b|41=a|38=10|44=10|60=x|";
    assertEquals(
        List.of("434=2|102=99|58=Side is 1, and cannot change"),
        say(alice, 'G', "54=2|55=5|40=2|" + terms, 434, 102, 58));
    assertEquals(
        List.of("434=2|102=99|58=Symbol is 5, and cannot change"),
        say(alice, 'G', "54=1|55=77|40=2|" + terms, 434, 102, 58));
    assertEquals(
        List.of("434=1|102=99|58=Side is 1, and cannot change"),
        say(alice, 'F', "54=2|11=b|41=a|60=x|", 434, 102, 58));
    assertEquals(
        List.of("58=TimeInForce must be 0 or 1"),
        say(alice, 'G', "54=1|55=5|40=2|59=4|" + terms, 58));
    assertEquals(List.of("150=5"), say(alice, 'G', "54=1|55=5|40=2|59=1|" + terms, 150));
  }

  @Test
  void shouldNameTheUnsupportedFieldInARejection() {
    assertEquals(
        List.of("150=8|39=8|103=11|58=MinQty (110) is not supported"),
        say(alice, 'D', "110=10|" + order("a", 1, 10), 150, 39, 103, 58));
    assertEquals(
        List.of("150=8|39=8|103=11|58=ExecInst (18) is not supported"),
        say(alice, 'D', "18=6|" + order("a", 1, 10), 150, 39, 103, 58));
    assertEquals(
        List.of("150=8|39=8|103=11|58=OrdType must be 1 or 2"),
        say(alice, 'D', "11=a|55=5|54=1|38=1|40=3|60=x|", 150, 39, 103, 58));
    assertEquals(List.of("150=0"), say(alice, 'D', order("a", 1, 10), 150), "the id is free");
    assertEquals(
        List.of("434=2|102=99|58=MinQty (110) is not supported"),
        say(alice, 'G', "110=1|11=b|41=a|55=5|54=1|40=2|38=10|44=9|60=x|", 434, 102, 58));
  }

  @Test
  void shouldReportAReasonCodeAndEchoTheSymbol() {
    for (String symbol : List.of("99999999999", "ACME", "70000", "05")) {
      assertEquals(
          List.of("55=" + symbol + "|150=8|103=1"),
          say(alice, 'D', order("a", 1, 1).replace("55=5", "55=" + symbol), 55, 150, 103));
    }
    assertEquals(List.of("150=8|103=13"), say(alice, 'D', order("a", 1, 0), 150, 103));
    assertEquals(
        List.of("150=8|103=99|58=BAD_PRICE"),
        say(alice, 'D', "59=3|" + order("a", 1, 1).replace("44=10", "44=0"), 150, 103, 58));
  }

  @Test
  void shouldNameTheAccountThatAnOrderIsFor() {
    assertEquals(List.of("1=fund 7"), say(alice, 'D', "1=fund 7|" + order("a", 1, 5), 1));
    served = served.restored();
    assertEquals(List.of("", "", "1=fund 7"), say(bob, 'D', order("b", 2, 5), 1));
  }

  /** Two sides that reject each other's rejects would loop forever. */
  @Test
  void shouldNotRejectABusinessReject() {
    assertEquals(List.of(), say(alice, 'j', "45=2|372=8|380=0|", 35));
  }
}
