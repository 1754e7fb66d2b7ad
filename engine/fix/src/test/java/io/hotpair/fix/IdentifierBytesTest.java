package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.net.ProtocolException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each character in these texts stands for one byte. A snapshot precedes every message. */
class IdentifierBytesTest {
  private static final String TERMS = "|55=5|54=1|38=5|40=2|44=10|60=x|";

  private FixServiceDriver served = FixServiceDriver.ready();
  private LogonAnswer session = served.logOn("KÖLN", Kind.LOGON, 1);
  private String compId = "KÖLN";

  private List<String> say(char type, String fields) {
    served = served.restored();
    served.say(session, compId, type, served.next(session), fields);
    return served.take();
  }

  private String report(char type, String fields) {
    return FixText.select(say(type, fields).get(0), 35, 150, 11, 41, 1);
  }

  @Test
  void shouldTellIdentifiersApartThatDifferOnlyAbove127() {
    assertEquals("35=8|150=0|11=Ä-1|1=Köln", report('D', "11=Ä-1|1=Köln" + TERMS));
    assertEquals("35=8|150=0|11=Ö-1", report('D', "11=Ö-1" + TERMS));
    assertEquals("35=9|11=ç|41=Ü-1", report('F', "11=ç|41=Ü-1|60=x|"));
    assertEquals("35=8|150=5|11=Ä-2|41=Ä-1|1=Köln", report('G', "11=Ä-2|41=Ä-1" + TERMS));
    assertEquals("35=8|150=4|11=é|41=Ä-2|1=Köln", report('F', "11=é|41=Ä-2|60=x|"));
    assertEquals("35=8|150=I|11=Ö-1", report('D', "97=Y|11=Ö-1" + TERMS));
    assertNotEquals(session.owner(), served.logOn("KÄLN", Kind.LOGON, 1).owner());
  }

  @Test
  void shouldReturnEveryByteToTheSenderAndToADropCopy() {
    served.logOn("AUDIT", Kind.DROP_COPY_LOGON, 1);
    String id =
        IntStream.range(128, 256).mapToObj(Character::toString).collect(Collectors.joining());
    List<String> reports = say('D', "11=" + id + "|1=" + id + TERMS);
    assertContains(reports.get(0), "|11=" + id + "|", "|1=" + id + "|");
    assertContains(reports.get(1), "|115=KÖLN|", "|11=" + id + "|", "|1=" + id + "|");
    assertContains(say('1', "112=" + id + "|").get(0), "|112=" + id + "|");
  }

  @Test
  void shouldQuoteARejectedValueUnchanged() {
    assertContains(
        say('D', "11=1" + TERMS.replace("55=5", "55=É")).get(0), "|55=É|", "no symbol É:");
    assertContains(say('D', "115=Ñ|11=1|21=é" + TERMS).get(0), "|128=Ñ|", "tag 21 is é:");
    assertContains(say('D', "11=1" + TERMS.replace("38=5", "38=½")).get(0), "tag 38 is ½:");
  }

  @ParameterizedTest
  @CsvSource({"6, Uý", "7, UÄ"})
  void shouldQuoteAUserDefinedMsgType(int version, String quoted) {
    served = FixServiceDriver.ready(version);
    session = served.logOn("ALICE", Kind.LOGON, 1);
    served.take();
    served.offer(
        Kind.MESSAGE,
        session.owner(),
        session.connection(),
        "35=UÄ|49=ALICE|56=HOTPAIR|34=2|52=x|");
    assertContains(served.take().get(0), "35=j|", "|372=" + quoted + "|");
  }

  @Test
  void shouldStillFindAnOrderThatAnEarlierVersionHasGarbled() {
    served = FixServiceDriver.ready(6);
    compId = "ALICE";
    session = served.logOn(compId, Kind.LOGON, 1);
    assertEquals("35=8|150=0|11=ý-1", report('D', "11=Ä-1" + TERMS));
    served.activate(7);
    assertEquals("35=8|150=I|11=Ä-1", report('D', "97=Y|11=Ä-1" + TERMS));
    assertEquals("35=8|150=4|11=Ä-2|41=ý-1", report('F', "11=Ä-2|41=Ä-1|60=x|"));
    assertEquals("35=8|150=0|11=Ö-2", report('D', "11=Ö-2" + TERMS));
  }

  @Test
  void shouldAuthenticateAndForwardTheBytesOfALogon() throws ProtocolException {
    String body = "35=A|49=KÖLN|56=BÖRSE|553=jürgen|";
    LogonRequest logon = LogonRequest.parse(FixText.bytes(body), 0, body.length());
    assertEquals(
        List.of("KÖLN", "BÖRSE", "jürgen"),
        List.of(logon.compId(), logon.targetCompId(), logon.username()));
    assertEquals(body, FixText.text(logon.text(TradingDays.endingAt(0)), body.length()));
  }
}
