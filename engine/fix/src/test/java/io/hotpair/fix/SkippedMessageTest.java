package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.fix.FixOperation.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SkippedMessageTest {
  private static final String ORDER = "11=a|55=1|54=1|38=666|40=2|44=20|60=x|";

  @Test
  void shouldRejectASkippedMessageAndUseUpItsNumber() {
    FixServiceDriver service = FixServiceDriver.ready();
    LogonAnswer alice = service.logOn("ALICE", Kind.LOGON, 1);
    service.take();

    service.skipNext();
    service.say(alice, "ALICE", 'D', 2, ORDER);

    List<String> said = service.take();
    assertEquals(1, said.size(), said.toString());
    assertContains(said.get(0), "35=3|", "|45=2|", "|372=D|", "skipped");
    service = service.restored();
    service.logOn("ALICE", Kind.LOGON, 3);
    assertFalse(service.take().toString().contains("35=2|"), "the message is requested again");
    assertEquals(4, service.next(alice));
  }

  @ParameterizedTest
  @CsvSource({"6, 1", "6, 3", "5, 2"})
  void shouldKeepTheNumberForAMessageOutOfSequenceOrAnEarlierVersion(int version, long number) {
    FixServiceDriver service = FixServiceDriver.ready(version);
    LogonAnswer alice = service.logOn("ALICE", Kind.LOGON, 1);
    service.take();

    service.skipNext();
    service.say(alice, "ALICE", 'D', number, ORDER);

    assertEquals(List.of(), service.take());
    assertEquals(2, service.next(alice));
  }

  @ParameterizedTest
  @CsvSource({"MESSAGE, 3", "TOO_LONG, 3", "MISADDRESSED, 3", "GONE, 2"})
  void shouldUseUpANumberOnlyForACounterpartysMessage(Kind kind, long next) {
    FixServiceDriver service = FixServiceDriver.ready(6);
    LogonAnswer alice = service.logOn("ALICE", Kind.LOGON, 1);

    service.skipNext();
    service.offer(kind, alice.owner(), alice.connection(), "35=D|49=ALICE|34=2|52=x|" + ORDER);

    assertEquals(next, service.next(alice));
  }
}
