package io.hotpair.engine.internal.duty;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.membership.PeerTimeouts;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlowJoinerNoticeTest {
  private static final long MS = 1_000_000;

  private final Notices notices = new Notices();
  private final SlowJoinerNotice notice =
      new SlowJoinerNotice(notices, List.of(0, 1), PeerTimeouts.LEAST);
  private final LogRig rig = new LogRig().start();

  @BeforeEach
  void startAsPrimaryAlone() {
    rig.view(LogRig.view(1, 1, LogRig.SELF, LogRig.SELF, LogRig.INCARNATION));
    rig.journal(1);
    rig.ack(1, 11, 1, 1);
  }

  @Test
  void shouldNameALastingRoundTripAndItsRemedy() {
    assertEquals(List.of(), afterSeconds(2, () -> rig.nowNs - 115 * MS));

    String text = afterSeconds(1, () -> rig.nowNs - 115 * MS).get(0).text();
    assertEquals(NoticeCode.JOIN_STALLED, NoticeCode.of(text));
    assertContains(text, "about 115 ms");
    assertContains(text, "hotpair.patience.floor.us to at least 345000");

    assertEquals(List.of(), afterSeconds(1, () -> rig.nowNs - 90 * MS));
  }

  @Test
  void shouldNotBlameTheRoundTripIfProbesAreLost() {
    assertEquals(List.of(), afterSeconds(10, () -> 5));
  }

  @Test
  void shouldClearTheNoticeWhenTheNodeCloses() {
    assertEquals(1, afterSeconds(3, () -> rig.nowNs - 115 * MS).size());
    notice.onClose();
    assertEquals(List.of(), afterSeconds(0, () -> 0));
  }

  private List<Notice> afterSeconds(int seconds, LongSupplier echo) {
    for (int i = 0; i < seconds; i++) {
      rig.nowNs += 1000 * MS;
      rig.protocol.peers().onEcho(1, 11, echo.getAsLong(), 0);
      notice.onDuty(rig.protocol, rig.nowNs);
    }
    notices.tell(System.nanoTime());
    return notices.current();
  }
}
