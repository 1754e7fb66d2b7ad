package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.fix.FixOperation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Checks that no message from a counterparty can stop the service, make replicas diverge, or affect
 * another session.
 */
class MalformedMessagesTest {
  private static final String ORDER = "11=a|55=1|54=1|60=x|38=5|40=2|44=10|";
  private static final List<String> TAGS =
      List.of(
          "1", "7", "11", "16", "34", "35", "36", "38", "40", "41", "43", "44", "49", "54", "55",
          "59", "97", "112", "123", "0", "C", "");
  private static final List<String> VALUES =
      List.of(
          "",
          "0",
          "1",
          "2",
          "4",
          "Y",
          "-1",
          ".",
          "0.0001",
          "65536",
          "2147483648",
          "922337203685477",
          "9".repeat(30),
          "\u00ff",
          "\u00ff".repeat(255),
          "x".repeat(256),
          "BOB");

  private static void send(FixServiceDriver served, LogonAnswer session, String body) {
    served.offer(Kind.MESSAGE, session.owner(), session.connection(), body);
  }

  private static String answerTo(int version, String fields) {
    FixServiceDriver served = FixServiceDriver.ready(version);
    LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
    served.take();
    send(served, alice, FixText.filtered("35=D|49=ALICE|34=2|52=x|" + fields));
    assertEquals(3, served.next(alice));
    return String.join("\n", served.take());
  }

  @Test
  void shouldRejectAMalformedMessageAndCountIt() {
    String answer = answerTo(4, ORDER + "49=BOB|");
    assertTrue(answer.startsWith("0 2 35=3|45=2|372=D|373=99|58=the message is malformed"), answer);
    assertEquals("0 2 35=3|45=2|371=1|372=D|373=4|58=tag 1 is empty|", answerTo(4, ORDER + "1=|"));
  }

  private static String answerToLarge(int version, String fields) {
    return answerTo(version, "56=HOTPAIR|" + ORDER + fields);
  }

  @Test
  void shouldAcceptALargeOrderFromVersion6() {
    String parties = "453=40|" + "448=FIRM|447=D|452=1|".repeat(40);
    String texts = "58=" + "x".repeat(900) + "|7001=" + "y".repeat(256) + "|1=account|";
    for (String fields : List.of(parties + "1=account|", texts)) {
      assertContains(answerToLarge(6, fields), "|39=0|1=account|");
      assertContains(answerToLarge(5, fields), "35=3|", "or a field of it, is too long");
    }
  }

  @Test
  void shouldNameTheLimitThatAnOrderExceeds() {
    assertContains(
        answerToLarge(6, "7001=1|".repeat(1024)), "the message has more than 1024 fields");
    assertContains(
        answerToLarge(6, "1=" + "x".repeat(256) + "|"),
        "|371=1|",
        "tag 1 is longer than 255 bytes");
  }

  @Test
  void shouldRespondAsBeforeUnderVersion3() {
    assertEquals(
        "0 2 35=3|45=2|372=D|373=5|58=the message, or a field of it, is too long|",
        answerTo(3, ORDER + "49=BOB|"));
    assertTrue(answerTo(3, ORDER + "1=|").contains("|39=0|1=|"));
  }

  @Test
  void shouldKeepAnEmptyAccountInASnapshot() {
    FixServiceDriver served = FixServiceDriver.ready(3);
    LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
    served.say(alice, "ALICE", 'D', 2, ORDER + "1=|");
    served.take();
    FixServiceDriver restored = served.restored();
    served.say(alice, "ALICE", 'F', 3, "11=b|41=a|60=x|");
    restored.say(alice, "ALICE", 'F', 3, "11=b|41=a|60=x|");
    assertEquals(served.take(), restored.take());
  }

  @Test
  void shouldRespondToRandomMessagesLikeARestoredReplicaAndOnlyToTheirSession() {
    SplittableRandom random = new SplittableRandom(1);
    for (int version = 3; version <= 5; version++) {
      FixServiceDriver served = FixServiceDriver.ready(version);
      LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1);
      LogonAnswer bob = served.logOn("BOB", Kind.LOGON, 1);
      served.take();
      FixServiceDriver restored = served;
      int trades = 0;
      for (int i = 0; i < 4_000; i++) {
        restored = i % 1_000 == 0 ? served.restored() : restored;
        if (!served.known(alice).isLoggedOn) {
          restored.logOn("ALICE", Kind.LOGON, served.next(alice));
          alice = served.logOn("ALICE", Kind.LOGON, served.next(alice));
        }
        String body = randomMessage(random, i, served.next(alice));
        send(served, alice, body);
        send(restored, alice, body);
        List<String> outputs = served.take();
        assertEquals(outputs, restored.take(), body);
        assertTrue(outputs.stream().allMatch(output -> output.startsWith("0 ")), body);
        trades += outputs.toString().contains("|150=F|") ? 1 : 0;
      }
      assertEquals(2, served.next(bob));
      assertTrue(trades > 20, "too few messages reach the order book: " + trades);
    }
  }

  /** Returns a valid message, preceded by up to two unusual fields that take precedence. */
  private static String randomMessage(SplittableRandom random, int id, long sequence) {
    List<String> fields = new ArrayList<>();
    for (int odd = random.nextInt(3); odd > 0; odd--) {
      String tag = TAGS.get(random.nextInt(TAGS.size()));
      // A reset to the highest number would leave nothing else to test.
      String value = tag.equals("36") ? "7" : VALUES.get(random.nextInt(VALUES.size()));
      fields.add(tag + "=" + value);
    }
    String types = "DDDDDFGG01245Aj";
    fields.add("35=" + types.charAt(random.nextInt(types.length())));
    fields.add(
        "49=ALICE|56=HOTPAIR|34="
            + sequence
            + "|52=x|11="
            + id
            + "|41="
            + (id - random.nextInt(9)));
    fields.add("55=1|54=" + random.nextInt(1, 3) + "|60=x|38=" + random.nextInt(9) + "|40=2");
    fields.add("44=" + random.nextInt(8, 12) + "|");
    return String.join("|", fields);
  }
}
