package io.hotpair.engine.internal.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.internal.repair.RepairProbe.Finding;
import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.HeartbeatEncoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.ViewEncoder;
import io.hotpair.transport.sbe.WireRole;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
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
    return new StoredView(ballot, view, List.of(), List.of(), -1, 4, Timeline.ROOT, 0);
  }

  private static Finding probe(long installedVersion, StoredView stored) {
    RepairProbe probe = new RepairProbe(SELF.nodeId(), PROMISED_BALLOT, installedVersion, stored);
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    ViewEncoder view = new ViewEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
    ViewFrame.encode(view, stored(SERVING_BALLOT, SERVING_VERSION, PEER), SELF, 0, 0, 0);
    probe.onView(new ViewDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    new HeartbeatEncoder()
        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
        .nodeId(PEER.nodeId())
        .incarnation(PEER.incarnation())
        .role(WireRole.PRIMARY)
        .registerId(SERVING_BALLOT)
        .version(SERVING_VERSION)
        .epoch(1);
    probe.onHeartbeat(
        new HeartbeatDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    return probe.finding();
  }
}
