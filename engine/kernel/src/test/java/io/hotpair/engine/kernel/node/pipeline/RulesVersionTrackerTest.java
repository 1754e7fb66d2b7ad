package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.sbe.RecordKind;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulesVersionTrackerTest {
  private static final Member OLD = new Member(1, 3);
  private static final Member UPGRADED = new Member(1, 4);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldAdmitOnlyReplicasThatSupportTheCurrentVersion() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      assertEquals(new RuleVersions(ReplicatedState.RULES, 1), primary.node.replicated().rules());
      for (int i = 0; i < 10; i++) {
        primary.hear(OLD, 1);
        primary.pass(LonePrimary.TURN_NS * 4);
      }
      assertFalse(primary.kinds().contains(RecordKind.ADMIT));
      for (int i = 0; i < 10; i++) {
        primary.hear(UPGRADED, ReplicatedState.RULES);
        primary.pass(LonePrimary.TURN_NS * 4);
      }
      assertTrue(primary.kinds().contains(RecordKind.ADMIT));
    }
    try (LonePrimary restarted = new LonePrimary(directory, new ScriptedService())) {
      assertEquals(1, restarted.kinds().stream().filter(RecordKind.RULES::equals).count());
    }
  }

  @Test
  void shouldComputeADigestAfterAnAdmitRecordAndWhenQuiet() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      DigestLog digests = primary.node.digests();
      primary.pass(100_000_000);
      assertEquals(0, digests.lastSequence());
      primary.pass(200_000_000);
      assertEquals(primary.node.applied(), digests.lastSequence());

      for (int i = 0; i < 10; i++) {
        primary.hear(UPGRADED, ReplicatedState.RULES);
        primary.pass(LonePrimary.TURN_NS * 4);
      }
      assertEquals(primary.kinds().indexOf(RecordKind.ADMIT) + 1, digests.lastSequence());
    }
  }

  @Test
  void shouldStartANewClusterWithTheNewestVersion() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      assertEquals(List.of(RecordKind.EPOCH_START, RecordKind.RULES), primary.kinds());
    }
  }

  @Test
  void shouldWaitForAMissingNodeUntilAnOperatorDeclaresItLost() {
    new LonePrimary(directory, service).close();
    RuleVersions next = new RuleVersions(ReplicatedState.RULES, 2);
    List<Member> both = List.of(new Member(0, LonePrimary.INCARNATION), OLD);
    try (LonePrimary primary =
        new LonePrimary(directory, newerService(), SnapshotTransfers.NONE, both)) {
      primary.node.protocol().peers().expect(List.of(0, 1));
      primary.leadAlone();
      primary.pass(4 * LonePrimary.TURN_NS);
      assertEquals(1, primary.node.replicated().rules().service());
      primary.node.protocol().peers().giveUp(new RuleVersions(ReplicatedState.RULES, 3), 0b10);
      primary.pass(4 * LonePrimary.TURN_NS);
      assertEquals(1, primary.node.replicated().rules().service());
      primary.node.protocol().peers().giveUp(next, 0b10);
      primary.pass(4 * LonePrimary.TURN_NS);
      assertEquals(next, primary.node.replicated().rules());
    }
  }

  @Test
  void shouldPublishOneRecordThatStatesTheSessionWindow() {
    LogRig rig = new LogRig().start();
    rig.view(LogRig.view(1, 1, LogRig.SELF, LogRig.SELF, LogRig.INCARNATION));
    rig.journal(1);
    rig.protocol.peers().expect(List.of(LogRig.SELF));
    OperationRing ring = new OperationRing(64, 512);
    RuleVersions newest = new RuleVersions(ReplicatedState.RULES, 1);
    RulesVersionTracker tracker =
        new RulesVersionTracker(
            LogRig.SELF,
            newest,
            "test",
            32,
            rig.protocol,
            new SlotPublisher(ring),
            (agreed, sequence, own, peerId, other) -> fail("the nodes differ"));

    tracker.onTick();
    tracker.onTick();

    assertEquals(0, ring.lastPublished());
    assertEquals(32, ring.slot(0).clientSequence(), "this field has the window");
  }

  /** Returns the same service with a higher service version. */
  private ReplicatedService newerService() {
    return (ReplicatedService)
        Proxy.newProxyInstance(
            ReplicatedService.class.getClassLoader(),
            new Class<?>[] {ReplicatedService.class},
            (proxy, method, arguments) ->
                method.getName().equals("rulesVersion") ? 2 : method.invoke(service, arguments));
  }
}
