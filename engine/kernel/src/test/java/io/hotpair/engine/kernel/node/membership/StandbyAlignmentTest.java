package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.kernel.node.LogRig;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandbyAlignmentTest {
  @Test
  void shouldRequestALostRecordAgainWhileLaterOnesTrickleIn() {
    LogRig rig = new LogRig().with(1, 5).start();
    rig.view(LogRig.view(2, 1, 1, 1, 11));
    rig.alignReply(
        new PeerMessage.AlignReply(1, rig.protocol.self(), 1, 1, 5, 1, 6, 1, SkipRow.ABSENT));
    rig.tick(1);
    for (long sequence = 7; sequence < 10; sequence++) {
      assertFalse(rig.protocol.judgeCatchUp(1, 1, sequence, -1));
      rig.tick(40_000_000);
    }
    assertEquals(List.of("catchUp? 6", "catchUp? 6"), rig.output.said);
  }
}
