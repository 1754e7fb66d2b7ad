package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.paritytrading.philadelphia.FIXMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ArrivalsTest {
  private final List<String> offered = new ArrayList<>();
  private final Arrivals arrivals = new Arrivals(this::offer);
  private boolean isFull;
  private long nowNs;

  private boolean offer(DirectBuffer buffer, int offset, int length) {
    if (!isFull) {
      offered.add(buffer.getStringWithoutLengthAscii(offset, length).replace('\1', '|'));
    }
    return !isFull;
  }

  private boolean take(String text) {
    UnsafeBuffer bytes =
        new UnsafeBuffer(text.replace('|', '\1').getBytes(StandardCharsets.US_ASCII));
    return arrivals.take(FIXMessage.fromString(text), bytes, 0, bytes.capacity(), nowNs);
  }

  private void takeEarly() {
    for (UnsafeBuffer early = arrivals.early(); early != null; early = arrivals.early()) {
      assertTrue(take(early.getStringWithoutLengthAscii(0, early.capacity()).replace('\1', '|')));
    }
  }

  @Test
  void shouldOfferResentMessagesBeforeInterleavedNewMessages() {
    arrivals.begin(2, true, 0);
    take("35=D|34=6|");
    take("35=D|34=2|43=Y|");
    take("35=D|34=7|");
    take("35=4|34=3|43=Y|123=Y|36=5|");
    take("35=D|34=5|43=Y|");
    takeEarly();
    take("35=D|34=6|43=Y|");
    take("35=D|34=8|");
    assertEquals(
        List.of(
            "35=D|34=2|43=Y|",
            "35=4|34=3|43=Y|123=Y|36=5|",
            "35=D|34=5|43=Y|",
            "35=D|34=6|",
            "35=D|34=7|",
            "35=D|34=6|43=Y|",
            "35=D|34=8|"),
        offered);
  }

  @Test
  void shouldReportAGapOnceAndAgainAfterATimeout() {
    arrivals.begin(2, false, 0);
    take("35=D|34=4|");
    take("35=D|34=5|");
    assertEquals(List.of("35=D|34=4|"), offered);
    nowNs = TimeUnit.SECONDS.toNanos(6);
    take("35=D|34=6|");
    assertEquals(List.of("35=D|34=4|", "35=D|34=6|"), offered);
  }

  @Test
  void shouldBufferAtMostEightMebibytesAfterAGap() {
    UnsafeBuffer large = new UnsafeBuffer(new byte[1 << 20]);
    Arrivals bounded = new Arrivals((buffer, offset, length) -> true);
    bounded.begin(1, true, 0);
    for (int gap : new int[] {1, 10}) {
      for (int number = gap + 1; number < gap + 20; number++) {
        bounded.take(FIXMessage.fromString("35=D|34=" + number), large, 0, large.capacity(), 0);
      }
      bounded.take(FIXMessage.fromString("35=D|34=" + gap), large, 0, 1, 0);
      int kept = 0;
      for (; bounded.early() != null; kept++) {
        bounded.take(FIXMessage.fromString("35=D|34=" + (gap + 1 + kept)), large, 0, 1, 0);
      }
      assertEquals(8, kept);
    }
  }

  @Test
  void shouldWaitUnderBackPressure() {
    arrivals.begin(2, false, 0);
    isFull = true;
    assertFalse(take("35=D|34=2|"));
    isFull = false;
    assertTrue(take("35=D|34=2|"));
    assertTrue(take("35=D|34=2|"), "without PossDupFlag the pair ends the session");
    assertEquals(List.of("35=D|34=2|", "35=D|34=2|"), offered);
  }

  @Test
  void shouldKeepTheExpectedNumberIfAResetIsRejected() {
    arrivals.begin(5, false, 0);
    take("35=4|34=5|36=2|");
    take("35=D|34=6|");
    take("35=4|34=5|43=Y|123=Y|36=6|");
    take("35=D|34=6|43=Y|");
    take("35=D|34=7|");
    assertEquals(
        List.of(
            "35=4|34=5|36=2|",
            "35=D|34=6|",
            "35=4|34=5|43=Y|123=Y|36=6|",
            "35=D|34=6|43=Y|",
            "35=D|34=7|"),
        offered);
  }

  @Test
  void shouldApplyAResetRegardlessOfItsOwnNumber() {
    arrivals.begin(5, false, 0);
    take("35=4|34=80|36=20|");
    take("35=D|34=20|");
    take("35=D|34=20|43=Y|");
    assertEquals(List.of("35=4|34=80|36=20|", "35=D|34=20|", "35=D|34=20|43=Y|"), offered);
  }

  @Test
  void shouldHaveALogoutAfterAGapAnsweredOnce() {
    arrivals.begin(2, false, 0);
    take("35=5|34=3|");
    assertFalse(arrivals.isLogoutUnanswered(0));
    assertTrue(arrivals.isLogoutUnanswered(TimeUnit.SECONDS.toNanos(2)));
    take("35=D|34=2|43=Y|");
    takeEarly();
    assertTrue(arrivals.hasLoggedOut());
    assertFalse(arrivals.isLogoutUnanswered(TimeUnit.SECONDS.toNanos(2)));
  }
}
