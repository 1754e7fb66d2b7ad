package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.client.Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
  private static final String TIME = "19700101-00:00:00.00";

  private final FixSender sender = new FixSender("HOTPAIR", "ALICE");
  private final List<String> texts = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();
  private long expired;
  private int followed;

  record Said(long number, DirectBuffer buffer) implements Output {
    static Said of(long number, String text) {
      byte[] bytes = text.replace('|', '\1').getBytes(StandardCharsets.US_ASCII);
      return new Said(number, new UnsafeBuffer(bytes));
    }

    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public long sequence() {
      return number;
    }

    @Override
    public long timestampNs() {
      return number * 1_000_000;
    }

    @Override
    public boolean possibleRepeat() {
      return false;
    }

    @Override
    public int offset() {
      return 0;
    }

    @Override
    public int length() {
      return buffer.capacity();
    }
  }

  /** Returns the sent messages, with the current time masked. */
  private List<String> sent() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    while (!sender.isEmpty()) {
      sender.flush(Channels.newChannel(bytes));
    }
    String text = bytes.toString(StandardCharsets.US_ASCII).replace('\1', '|');
    return text.isEmpty()
        ? List.of()
        : List.of(
            text.replaceAll("\\|52=2\\d{3}[^|]*", "")
                .replaceAll("\\|122=2\\d{3}[^|]*", "")
                .replaceAll("8=FIX.4.4\\|9=\\d+\\|", "")
                .split("10=\\d{3}\\|"));
  }

  /** Simulates the subscriber, which reads from each requested position up to the last output. */
  private void follow(Deliveries deliveries) {
    for (long next = deliveries.next();
        next < texts.size() && deliveries.stopped() == null;
        next = deliveries.next()) {
      followed++;
      if (next < expired) {
        deliveries.onGone(next + 1, expired);
      } else {
        deliveries.onOutput(Said.of(next + 1, texts.get((int) next)));
      }
    }
  }

  private Deliveries connect(long connection, SessionHistory history) {
    return new Deliveries(sender, new LogonAnswer(9, connection, 1, "", history), notices::add);
  }

  private List<String> sentBriefly() throws IOException {
    return sent().stream().map(text -> FixText.select(text, 35, 34, 97, 36, 37)).toList();
  }

  @Test
  void shouldSendEachMessageWithTheTimeOfSending() throws IOException {
    Deliveries deliveries = connect(6, SessionHistory.UNKNOWN);
    texts.addAll(List.of("", "", "", "", "", "35=A|108=30|", "35=8|37=1|"));
    follow(deliveries);
    String header = "|49=HOTPAIR|56=ALICE|34=";
    assertEquals(
        List.of("35=A" + header + "6|108=30|", "35=8" + header + "7|37=1|"),
        sent(),
        "the time is this host's, not 1970, which is the pair's");
  }

  @Test
  void shouldResendRequestedMessagesAndGapFillSessionMessages() throws IOException {
    Deliveries deliveries = connect(6, SessionHistory.UNKNOWN);
    texts.addAll(List.of("35=A|", "35=0|", "35=2|", "35=8|37=0|", "35=3|", "35=A|", "35=8|37=1|"));
    follow(deliveries);
    sent();
    deliveries.again(2, 0);
    texts.add("35=8|37=2|");
    follow(deliveries);
    String header = "|49=HOTPAIR|56=ALICE|34=";
    assertEquals(
        List.of(
            "35=4" + header + "2|43=Y|123=Y|36=4|",
            "35=8" + header + "4|43=Y|122=" + TIME + "4|37=0|",
            "35=3" + header + "5|43=Y|122=" + TIME + "5|",
            "35=4" + header + "6|43=Y|123=Y|36=7|",
            "35=8" + header + "7|43=Y|122=" + TIME + "7|37=1|",
            "35=8" + header + "8|37=2|"),
        sent());
  }

  @Test
  void shouldServeEachRequestAndReadNoMoreForIt() throws IOException {
    Deliveries deliveries = connect(1, SessionHistory.UNKNOWN);
    for (int number = 1; number <= 1000; number++) {
      texts.add("35=8|37=" + number + "|");
    }
    follow(deliveries);
    sent();
    followed = 0;
    deliveries.again(3, 4);
    deliveries.again(999, 0);
    deliveries.again(8, 8);
    deliveries.again(9, 8);
    texts.add("35=8|37=live|");
    follow(deliveries);
    assertEquals(
        List.of("3", "4", "999", "1000", "8", "live"),
        sent().stream().map(text -> text.replaceAll(".*\\|37=(.*)\\|", "$1")).toList());
    assertEquals(6, followed, "live reports wait for what is asked for, not for all since");
  }

  @Test
  void shouldNotSendAnOrigSendingTimeInTheFuture() throws IOException {
    long originalTimeMs = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(400);
    UnsafeBuffer text = new UnsafeBuffer("35=8\00137=1\1".getBytes(StandardCharsets.US_ASCII));
    sender.resend(3, false, originalTimeMs, text, 0, text.capacity());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    sender.flush(Channels.newChannel(bytes));
    String[] fields = bytes.toString(StandardCharsets.US_ASCII).split("\1");
    String sending = Arrays.stream(fields).filter(field -> field.startsWith("52=")).findAny().get();
    String first = Arrays.stream(fields).filter(field -> field.startsWith("122=")).findAny().get();
    assertEquals(sending.substring(3, 7), first.substring(4, 8));
  }

  @Test
  void shouldStopWhenTheCounterpartyHasLoggedOnAgain() throws IOException {
    Deliveries deliveries = connect(1, SessionHistory.UNKNOWN);
    texts.addAll(List.of("35=A|", "35=A|", "35=8|37=1|"));
    follow(deliveries);
    assertEquals(List.of("35=A|49=HOTPAIR|56=ALICE|34=1|"), sent());
    assertEquals("it has logged on again", deliveries.stopped());
  }

  @Test
  void shouldSendNothingAfterALogout() throws IOException {
    Deliveries deliveries = connect(1, SessionHistory.UNKNOWN);
    deliveries.onOutput(Said.of(1, "35=5|"));
    deliveries.onOutput(Said.of(2, "35=8|37=1|"));
    assertEquals(List.of("35=5|34=1"), sentBriefly());
  }

  @Test
  void shouldCarryReportsOverAResetAndNameTheExpiredOnes() throws IOException {
    texts.addAll(
        List.of(
            "35=A|",
            "35=8|37=old|",
            "35=8|37=sent|",
            "35=3|",
            "35=5|",
            "35=8|37=night|",
            "35=5|",
            "35=A|",
            "35=8|37=new|"));
    expired = 2;
    follow(
        connect(
            8, new SessionHistory(new Numbering(8, 2, 5, 4), 0, 2, 2, 6, 0, KeptMessages.NONE)));
    assertEquals(
        List.of(
            "35=A|34=1",
            "35=4|34=2|36=3",
            "35=8|34=3|97=Y|37=sent",
            "35=4|34=4|36=6",
            "35=8|34=6|37=night",
            "35=8|34=7|37=new"),
        sentBriefly());
    assertContains(
        notices.toString(),
        "FIX_REPORTS_EXPIRED: ALICE may have missed reports. Outputs 2 to 2 of owner 9");
  }

  @Test
  void shouldFillTheGapOfAWeekendOnlyIfItHeldNoReport() throws IOException {
    texts.addAll(List.of("35=A|", "35=8|37=friday|", "35=0|", "35=5|", "35=8|37=sunday|", "35=A|"));
    expired = 4;
    Deliveries deliveries =
        connect(6, new SessionHistory(Numbering.NEVER_RESET, 2, 5, 5, 5, 0, KeptMessages.NONE));
    follow(deliveries);
    deliveries.again(3, 0);
    follow(deliveries);
    assertEquals(
        List.of("35=A|34=6", "35=4|34=3|36=5", "35=8|34=5|37=sunday", "35=4|34=6|36=7"),
        sentBriefly());
    assertNull(deliveries.gone());

    deliveries.again(2, 0);
    follow(deliveries);
    assertEquals(List.of(), sent());
    assertEquals("messages 2 to 4 are no longer kept; continue at 5", deliveries.gone());
  }

  @Test
  void shouldReportOnceThatAReturningCounterpartyStartsOver() {
    connect(1, SessionHistory.UNKNOWN).again(1, 0);
    assertEquals(List.of(), notices);
    Deliveries later = connect(5, SessionHistory.UNKNOWN);
    later.again(1, 0);
    later.again(1, 0);
    assertEquals(1, notices.size());
    assertContains(notices.get(0), "FIX_UNEXPECTED_RESET: ALICE");
    connect(5, SessionHistory.UNKNOWN).resumeAt(1);
    assertEquals(2, notices.size());
  }

  @Test
  void shouldFillTheGapOfAnExpiredLogonResponseAfterAReset() throws IOException {
    texts.addAll(List.of("35=A|", "35=A|", "35=8|37=1|"));
    Deliveries deliveries =
        connect(2, new SessionHistory(new Numbering(2, 0, 0, 0), 0, 0, 0, 0, 0, KeptMessages.NONE));
    follow(deliveries);
    sent();
    expired = 2;
    deliveries.again(1, 0);
    follow(deliveries);
    assertEquals(List.of("35=4|34=1|36=2", "35=8|34=2|37=1"), sentBriefly());
  }

  /** Outputs 2 to 5 are the four messages since a reset. A loss follows, and a jump to 100. */
  private Deliveries connectAfterALoss() {
    texts.addAll(List.of("35=A|", "35=3|", "35=8|37=carried|", "35=A|", "35=8|37=kept|"));
    texts.addAll(List.of("35=5|", "35=3|", "35=A|", "35=B|"));
    KeptMessages kept = KeptMessages.before(6, new Numbering(4, 2, 2, 0));
    return connect(8, new SessionHistory(new Numbering(8, 6, 2, 0, 100), 0, 0, 7, 7, 0, kept));
  }

  @Test
  void shouldResumeWithTheLastKeptMessageAfterTheLogonResponse() throws IOException {
    Deliveries deliveries = connectAfterALoss();
    deliveries.resumeAt(4);
    follow(deliveries);
    assertEquals(
        List.of(
            "35=A|34=100",
            "35=8|34=4|97=Y|37=kept",
            "35=4|34=5|36=101",
            "35=4|34=101|36=102",
            "35=3|34=102",
            "35=B|34=103"),
        sentBriefly());
  }

  @Test
  void shouldResendKeptMessagesWithoutOldRejectionsAndLogTheNewsOnce() throws IOException {
    Deliveries deliveries = connectAfterALoss();
    follow(deliveries);
    sent();
    assertEquals(1, notices.size());
    deliveries.again(2, 4);
    deliveries.again(103, 0);
    follow(deliveries);
    assertEquals(
        List.of(
            "35=4|34=2|36=3", "35=8|34=3|97=Y|37=carried", "35=8|34=4|97=Y|37=kept", "35=B|34=103"),
        sentBriefly());
    assertEquals(List.of(FixNotices.historyLost("ALICE")), notices);
  }
}
