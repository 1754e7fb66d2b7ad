package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the installation of a snapshot that was received from the primary. */
class ReceivedSnapshotTest {
  private static final long LAST = 1000;

  @TempDir private Path directory;
  private StateSnapshot received = new ReceivedSnapshot(LAST);
  private int restored;
  private boolean hasSpace = true;
  private boolean isRestoringLater;
  private Runnable later;
  private final SnapshotTransfers transfers =
      Silent.except(SnapshotTransfers.class, this::onTransfers);

  private Object onTransfers(String methodName, Object... arguments) {
    if (methodName.equals("baseline")) {
      return Baseline.NONE;
    }
    if (methodName.equals("partialSequence")) {
      return received == null ? 0 : received.header().sequence();
    }
    if (methodName.equals("installedOutputs")) {
      return 0L;
    }
    if (methodName.equals("hasSpaceForOutputs")) {
      return hasSpace;
    }
    if (methodName.equals("isAcceptingChunks")) {
      return received == null;
    }
    StateSnapshot snapshot = received;
    if (List.of("install", "discard", "reopen").contains(methodName)) {
      received = null;
    }
    if (methodName.equals("restore")) {
      later = (Runnable) arguments[0];
      if (!isRestoringLater) {
        later.run();
      }
    }
    return methodName.equals("received") ? snapshot : null;
  }

  /** Other nodes' commits depend on a member's journal. */
  @Test
  void shouldNotReplaceTheJournalOfAMember() {
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.pass(LonePrimary.TURN_NS);
      assertNull(received, "it is not kept for later either");
      assertEquals(0, restored);
      assertEquals(node.kinds().size(), node.node.applied());
    }
  }

  @Test
  void shouldReplaceJournalAndStateOfANodeThatIsCatchingUp() {
    StateSnapshot snapshot = received;
    received = null;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      receive(node, snapshot);
      node.pass(4 * LonePrimary.TURN_NS);
      assertNull(received);
      assertEquals(1, restored);
      assertEquals(LAST, node.node.applied());
      assertEquals(LAST, node.node.protocol().committed());
    }
  }

  /** The apply thread may also send heartbeats, including those of other components. */
  @Test
  void shouldKeepRunningWhileALargeStateIsRestored() {
    StateSnapshot snapshot = received;
    received = null;
    isRestoringLater = true;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      long before = node.node.applied();
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      receive(node, snapshot);
      node.pass(4 * LonePrimary.TURN_NS);
      assertEquals(0, restored);
      assertEquals(before, node.node.applied());
      later.run();
      node.pass(4 * LonePrimary.TURN_NS);
      assertEquals(1, restored);
      assertEquals(LAST, node.node.applied());
    }
  }

  /** The restore reuses the cache's memory, so the client could get another session's answer. */
  @Test
  void shouldSendNoCachedAnswerDuringARestore() {
    received = null;
    isRestoringLater = true;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.open(5);
      node.pass(LonePrimary.TURN_NS);
      node.areClientsFull = true;
      node.offer(5, 1, ScriptedService.operation(8, 0));
      node.pass(LonePrimary.TURN_NS);
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      receive(node, new ReceivedSnapshot(LAST));
      for (int i = 0; i < 4; i++) {
        node.nowNs += LonePrimary.TURN_NS;
        node.node.onDuty(node.nowNs);
      }

      node.areClientsFull = false;
      node.node.apply();

      assertNotNull(later, "the restore has begun");
      assertEquals(List.of("SESSION_OPENED 5.0"), node.sent);
    }
  }

  @Test
  void shouldReportNoAppendPositionUntilTheStateIsRestored() {
    received = null;
    isRestoringLater = true;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      receive(node, new ReceivedSnapshot(LAST));
      node.pass(4 * LonePrimary.TURN_NS);
      Member self = node.node.protocol().self();
      node.node
          .peerInbox()
          .on(new PeerMessage.AlignReply(1, self, 2, 1, LAST, 1, LAST, 1, LonePrimary.NO_SKIPS));
      node.pass(4 * LonePrimary.TURN_NS);
      node.hearEpochStart();
      assertTrue(node.node.protocol().isAligned());
      assertFalse(node.node.hasValidAppendPosition());
      assertEquals(JoinProgress.Phase.RESTORING, node.node.joinProgress().sample().phase());

      later.run();
      node.pass(4 * LonePrimary.TURN_NS);
      assertTrue(node.node.hasValidAppendPosition());
    }
  }

  @Test
  void shouldRestoreEachSnapshotInItsOwnTurn() {
    received = null;
    isRestoringLater = true;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      for (int i = 1; i <= 3; i++) {
        receive(node, new ReceivedSnapshot(i * LAST));
        node.pass(4 * LonePrimary.TURN_NS);
      }
      for (int i = 1; i <= 3; i++) {
        later.run();
        node.pass(4 * LonePrimary.TURN_NS);
        assertEquals(i * LAST, node.node.applied());
      }
    }
  }

  @Test
  void shouldNotInstallTheSnapshotOfAnEarlierPrimary() {
    received = null;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.adopt(new View(3, 3, 1, List.of(new Member(1, 3))));
      receive(node, new ReceivedSnapshot(LAST));
      node.node.onView(new View(4, 4, 2, List.of(new Member(2, 4))));
      node.pass(4 * LonePrimary.TURN_NS);

      assertNull(received);
      assertEquals(0, restored);
    }
  }

  @Test
  void shouldWaitForDiskSpaceBeforeItInstalls() {
    received = null;
    hasSpace = false;
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService(), transfers)) {
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      receive(node, new ReceivedSnapshot(LAST));
      node.pass(4 * LonePrimary.TURN_NS);
      assertEquals(0, restored);
      Member self = node.node.protocol().self();
      long own = node.kinds().size();
      node.node
          .peerInbox()
          .on(new PeerMessage.AlignReply(1, self, 2, 1, own, 1, LAST, LAST, LonePrimary.NO_SKIPS));
      node.node.peerInbox().onAck(1, 3, 2, LAST, LAST, 0);
      assertEquals(JoinProgress.Phase.AWAITING_SPACE, node.node.joinProgress().sample().phase());

      hasSpace = true;
      node.pass(4 * LonePrimary.TURN_NS);
      assertEquals(1, restored);
    }
  }

  @Test
  void shouldNoLongerAwaitTheDigestsThatASnapshotCovers() {
    received = null;
    new LonePrimary(directory, new ScriptedService()).close();
    try (LonePrimary node =
        new LonePrimary(
            directory, new ScriptedService(), transfers, Durability.MAPPED, NodeSetup.SCRATCH, 0)) {
      node.node.compareReplayWith(List.of(new StoredDigest(2, 0, 1, 0)), 0);
      node.adopt(new View(2, 2, 1, List.of(new Member(1, 3))));
      assertTrue(node.node.isReplayUnconfirmed());

      receive(node, new ReceivedSnapshot(LAST));
      node.pass(4 * LonePrimary.TURN_NS);

      assertFalse(node.node.isReplayUnconfirmed());
      assertEquals(1, node.node.appliedTimestampNs());
    }
  }

  private void receive(LonePrimary node, StateSnapshot snapshot) {
    node.node
        .peerInbox()
        .onSnapshotPiece(
            node.node.protocol().view().epoch(),
            new SnapshotChunk(LAST, 1, 1, 0, new UnsafeBuffer(new byte[1])));
    received = snapshot;
  }

  private final class ReceivedSnapshot implements StateSnapshot {
    private final long last;

    ReceivedSnapshot(long last) {
      this.last = last;
    }

    @Override
    public SnapshotHeader header() {
      EpochTable epochs = new EpochTable();
      epochs.restore(1, 1);
      epochs.restoreEnd(last);
      return new SnapshotHeader("test", "scripted", last, 1, 1, 0, epochs);
    }

    @Override
    public void forEachSession(SessionVisitor visitor) {}

    @Override
    public void forEachClosedSession(LongConsumer visitor) {}

    @Override
    public RuleVersions rules() {
      return new RuleVersions(1, 1);
    }

    @Override
    public void restore(ReplicatedState state) {
      restored++;
    }
  }
}
