package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.RulesRecord;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesVersionTrackerTest {
  /** An absent node may return with the last release, which lacks this build's own rules (V1). */
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void shouldRaiseAnOldJournalOnlyToTheOldestLiveVersion(boolean isNewCluster, int beyondOldest) {
    LogRig rig = new LogRig().start();
    View alone = LogRig.view(1, 1, LogRig.SELF, LogRig.SELF, LogRig.INCARNATION);
    rig.view(alone);
    OperationRing ring = TestRings.of(64, 512);
    RulesVersionTracker rules =
        new RulesVersionTracker(
            LogRig.SELF,
            new RuleVersions(RuleVersions.OLDEST_LIVE + 1, 3),
            "service",
            16,
            rig.protocol,
            new SlotPublisher(ring),
            Silent.except(NodeEvents.class, (event, arguments) -> null));

    rules.begin(alone, isNewCluster, LossField.NONE);

    RingSlot record = ring.slot(ring.lastPublished());
    assertEquals(
        new RuleVersions(RuleVersions.OLDEST_LIVE + beyondOldest, 3),
        RulesRecord.next(record.buffer(), record.offset()));
  }
}
