package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.RepairProbe.Finding;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 1 is corrupt and has promised ballot 2. Node 0 serves alone in view 6 of ballot 1. */
class RepairProbeTest {
  private static final long SERVING_BALLOT = 1;
  private static final long PROMISED_BALLOT = 2;
  private static final long SERVING_VERSION = 6;
  private static final Member PEER = new Member(0, 3);
  private static final Member SELF = new Member(1, 4);

  @Test
  void shouldRepairDespiteAPromiseForATakeoverThatFailed() {
    assertEquals(Finding.PEER_SERVES, probe(5, stored(SERVING_BALLOT, 5, PEER, SELF)));
  }

  @Test
  void shouldNotRepairIfTheNodeHasStoredAViewOfThePromisedBallot() {
    assertEquals(Finding.NONE, probe(5, stored(PROMISED_BALLOT, 101, SELF)));
  }

  @Test
  void shouldNotRepairIfTheStoredViewIsMissingOrOutOfDate() {
    assertEquals(Finding.NONE, probe(0, StoredView.NONE));
    assertEquals(Finding.NONE, probe(5, stored(SERVING_BALLOT, 4, PEER, SELF)));
  }

  private static StoredView stored(long ballot, long version, Member... members) {
    View view = new View(version, 1, members[0].nodeId(), List.of(members));
    return new StoredView(
        ballot, view, List.of(), List.of(), -1, 4, Timeline.ROOT, LastLoss.NONE, SiteState.STEADY);
  }

  private static Finding probe(long installedVersion, StoredView stored) {
    RepairProbe probe = new RepairProbe(SELF.nodeId(), PROMISED_BALLOT, installedVersion, stored);
    probe.onView(stored(SERVING_BALLOT, SERVING_VERSION, PEER));
    probe.onPrimaryHeartbeat(PEER, SERVING_BALLOT, SERVING_VERSION, 1);
    return probe.finding();
  }
}
