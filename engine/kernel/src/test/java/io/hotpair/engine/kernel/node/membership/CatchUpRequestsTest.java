package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.RecordedOutput;
import io.hotpair.engine.kernel.node.SlowPrimary;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatchUpRequestsTest {
  private static final long INTERVAL_NS = 2_000_000;
  private static final long SILENCE_NS = 50 * INTERVAL_NS;

  private final RecordedOutput output = new RecordedOutput();
  private final CatchUpRequests requests = new CatchUpRequests(INTERVAL_NS);
  private long nowNs = 1;

  @Test
  void shouldRequestImmediatelyAfterARestart() {
    requests.restart();
    tick(0, 0);
    assertEquals(List.of("catchUp? 1"), output.said);
    requests.restart();
    tick(3, 1);
    assertEquals(List.of("catchUp? 1", "catchUp? 4"), output.said);
  }

  private long silenceUntilRepeat() {
    long sinceNs = nowNs;
    while (requests.due(0, true, nowNs += INTERVAL_NS) == CatchUpRequests.NOTHING) {
      assertTrue(nowNs - sinceNs < 100 * SILENCE_NS, "no repeat");
    }
    return nowNs - sinceNs;
  }

  @Test
  void shouldWaitLongerAtADistanceOnlyAfterANeedlessRepeat() {
    requests.restart();
    tick(0, 0);
    assertEquals(SILENCE_NS, silenceUntilRepeat());
    assertEquals(SILENCE_NS, silenceUntilRepeat());
    requests.onDuplicate();
    requests.onDuplicate();
    assertEquals(2 * SILENCE_NS, silenceUntilRepeat());
  }

  @Test
  void shouldAvoidASilentStandbyForAWhile() {
    requests.restart();
    tick(0, 0);
    silenceUntilRepeat();
    assertFalse(requests.avoidsStandby(nowNs));
    silenceUntilRepeat();
    assertTrue(requests.avoidsStandby(nowNs));
    assertFalse(requests.avoidsStandby(nowNs + 100 * SILENCE_NS));
  }

  @Test
  void shouldEndAnUnfinishedRequestOnceWhenTheLiveStreamDelivers() {
    requests.restart();
    tick(0, 0);

    requests.onLive(RecordedOutput.WINDOW - 1);
    assertTrue(requests.takeEnd());

    requests.onLive(RecordedOutput.WINDOW - 1);
    assertFalse(requests.takeEnd());
  }

  @Test
  void shouldNotEndARequestThatIsCompleteOrHasBeenReplaced() {
    requests.restart();
    tick(0, 0);
    requests.onLive(RecordedOutput.WINDOW);
    assertFalse(requests.takeEnd());

    requests.restart();
    tick(20, 0);
    requests.onLive(21);
    requests.restart();
    tick(21, 0);
    assertFalse(requests.takeEnd());
  }

  @Test
  void shouldNotRepeatARequestWhileDuplicatesArrive() {
    requests.restart();
    tick(0, 0);
    for (int i = 0; i < 100; i++) {
      requests.onReceived();
      tick(0, SILENCE_NS - 1);
    }
    assertEquals(List.of("catchUp? 1"), output.said);
  }

  @Test
  void shouldRepeatARequestFromItsTailAfterATimeout() {
    requests.restart();
    tick(0, 0);
    requests.onReceived();
    tick(2, INTERVAL_NS);
    tick(2, SILENCE_NS - 1);
    assertEquals(List.of("catchUp? 1"), output.said);
    tick(2, 1);
    assertEquals(List.of("catchUp? 1", "catchUp? 3"), output.said);
  }

  @Test
  void shouldRequestMoreAtOnceIfTheWholeRangeHasArrived() {
    requests.restart();
    tick(0, 0);
    requests.onReceived();
    tick(RecordedOutput.WINDOW, 1);

    assertEquals(List.of("catchUp? 1", "catchUp? 11"), output.said);
  }

  @Test
  void shouldHaveAPrimarySendEverythingAFewTimesAtMostHoweverSlowItIs() {
    long last = 100 * RecordedOutput.WINDOW;
    SlowPrimary primary = new SlowPrimary(output.said, 3 * SILENCE_NS, SILENCE_NS / 3, last);
    long sequence = 0;
    requests.restart();
    for (int i = 0; i < 100_000 && sequence < last; i++) {
      tick(sequence, INTERVAL_NS / 2);
      long record = primary.arriving(nowNs);
      if (record > 0) {
        requests.onReceived();
        sequence += record == sequence + 1 ? 1 : 0;
      }
    }
    assertEquals(last, sequence);
    assertTrue(primary.sent() <= 3 * last, "sent " + primary.sent() + " records to bring " + last);
  }

  private void tick(long sequence, long afterNs) {
    nowNs += afterNs;
    long first = requests.due(sequence, false, nowNs);
    if (first != CatchUpRequests.NOTHING) {
      requests.onAsked(first, output.requestRecords(first));
    }
  }
}
