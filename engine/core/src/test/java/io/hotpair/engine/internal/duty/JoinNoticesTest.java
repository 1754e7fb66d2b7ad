package io.hotpair.engine.internal.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.node.JoinProgress.Phase;
import io.hotpair.engine.kernel.node.JoinProgress.Sample;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JoinNoticesTest {
  private static final long SECOND_NS = 1_000_000_000;

  private final Notices notices = new Notices();
  private final JoinNotices join = new JoinNotices(notices);
  private int second;

  /** Returns the number of seconds in which a notice was listed. */
  private int pass(int seconds, IntFunction<Sample> samples) {
    int listed = 0;
    for (int i = 0; i < seconds; i++) {
      join.onSample(samples.apply(i), ++second * SECOND_NS);
      notices.tell(System.nanoTime());
      listed += notices.current().size();
    }
    return listed;
  }

  @ParameterizedTest
  @EnumSource(Phase.class)
  void shouldReportAnyPhaseThatStalls(Phase phase) {
    assertEquals(0, pass(10, i -> new Sample(phase, 1, 5, 100, 0)));
    assertEquals(30, pass(30, i -> new Sample(phase, 1, 5, 100, 0)));
    assertEquals(NoticeCode.JOIN_STALLED, NoticeCode.of(notices.current().get(0).text()));
    assertEquals(0, pass(1, i -> new Sample(phase, 1, 6, 100, 0)));
  }

  @Test
  void shouldNotReportLongWorkThatAdvancesWhileTheLagGrows() {
    assertEquals(0, pass(600, i -> new Sample(Phase.FETCHING_SNAPSHOT, 1, i, i, 0)));
    assertEquals(0, pass(600, i -> new Sample(Phase.FETCHING_SNAPSHOT, 2, i, 600 + i, 0)));
    assertEquals(
        0, pass(60, i -> new Sample(Phase.VERIFYING_SNAPSHOT, 2, 0, 1200, 60 * SECOND_NS)));
    assertEquals(0, pass(600, i -> new Sample(Phase.RESTORING, 2, i, 1200 + i, 0)));
  }

  @Test
  void shouldReportATransferThatKeepsStartingAgain() {
    assertEquals(6, pass(20, i -> new Sample(Phase.FETCHING_SNAPSHOT, 1, i % 5, 100, 0)));
  }

  @Test
  void shouldReportAJoinThatNeedsOneSnapshotAfterAnother() {
    assertEquals(0, pass(120, i -> new Sample(Phase.RESTORING, 1 + i / 60, i, i, 0)));
    assertEquals(60, pass(60, i -> new Sample(Phase.RESTORING, 3, i, 120 + i, 0)));
    assertTrue(notices.current().get(0).text().contains("hotpair.retention.hold.records"));

    join.reset();

    assertEquals(0, pass(60, i -> new Sample(Phase.RESTORING, 4, i, i, 0)));
  }

  @Test
  void shouldReportAGrowingLagUntilItShrinks() {
    assertEquals(20, pass(30, i -> new Sample(Phase.FETCHING_RECORDS, 0, 0, 1000 * i, 0)));
    assertEquals(10, pass(600, i -> new Sample(Phase.FETCHING_RECORDS, 0, 0, 30_000 - i, 0)));
  }

  @Test
  void shouldLeaveNoNoticeAfterTheJoin() {
    assertEquals(1, pass(11, i -> new Sample(Phase.TRIAL, 0, 0, 0, 0)));
    join.reset();
    notices.tell(System.nanoTime() + 60 * SECOND_NS);
    assertEquals(List.of(), notices.current());
  }
}
