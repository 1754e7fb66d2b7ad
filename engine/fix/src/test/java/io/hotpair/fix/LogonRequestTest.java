package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.ProtocolException;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class LogonRequestTest {
  private static final String HEADER = "49=ALICE|56=HOTPAIR|34=7|";

  private static LogonRequest parse(String body) throws ProtocolException {
    return LogonRequest.parse(FixText.bytes("xx" + body + "yy"), 2, body.length());
  }

  private static String forwarded(LogonRequest logon) {
    DirectBuffer text = logon.text(TradingDays.endingAt(0));
    return FixText.text(text, text.capacity());
  }

  private static String refusal(String body) {
    return assertThrows(ProtocolException.class, () -> parse(body), body).getMessage();
  }

  @Test
  void shouldForwardTheCheckedIdentityAndNoCredentials() throws ProtocolException {
    LogonRequest logon =
        parse("35=A|" + HEADER + "98=0|108=30|553=al|554=se=cret|925=next|96=token|20000=key|");
    assertEquals("ALICE", logon.compId());
    assertEquals("HOTPAIR", logon.targetCompId());
    assertEquals("al", logon.username());
    assertEquals("se=cret", logon.password());
    assertEquals(7, logon.sequence());
    assertEquals(30, logon.heartbeatSeconds());
    assertEquals("35=A|" + HEADER + "98=0|108=30|553=al|20000=0|", forwarded(logon));
  }

  @Test
  void shouldNotReadFieldsInsideADataField() throws ProtocolException {
    LogonRequest logon = parse("35=A|95=8|96=x|49=BOB|" + HEADER + "384=2|372=D|372=F|");
    assertEquals("35=A|" + HEADER + "20000=0|", forwarded(logon));
  }

  @Test
  void shouldRefuseEveryOtherSpellingOfATag() {
    for (String field :
        List.of("5|925=x|C=BOB|", "049=BOB|", "4294967345=BOB|", "3C=BOB|", "=x|", "|", "+49=B|")) {
      assertEquals(
          "its Logon is malformed: a field does not start with a tag number and =",
          refusal("35=A|" + field + HEADER));
    }
  }

  @Test
  void shouldNameTheDefectWithoutQuotingAValue() {
    String start = "35=A|" + HEADER;
    String malformed = "its Logon is malformed: ";
    assertEquals(malformed + "tag 49 appears more than once", refusal(start + "49=BOB|"));
    assertEquals(malformed + "tag 554 appears more than once", refusal(start + "554=a|554=b|"));
    assertEquals(
        malformed + "tag 789 appears more than once", refusal(start + "789=1|".repeat(20)));
    assertEquals(malformed + "tag 95 is not a length", refusal(start + "95=-1|96=x|"));
    assertEquals(
        malformed + "tag 96 has no delimiter where its value should end",
        refusal(start + "95=999999999|96=x|"));
    assertEquals(
        malformed + "tag 554 is longer than 255 bytes",
        refusal(start + "554=" + "x".repeat(256) + "|"));
    assertEquals(malformed + "SenderCompID or TargetCompID is missing", refusal("35=A|49=|56=H|"));
    assertEquals("its first message is not a Logon", refusal("35=AE|" + HEADER));
  }
}
