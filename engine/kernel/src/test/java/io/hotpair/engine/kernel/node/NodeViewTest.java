package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeViewTest {
  private static final Member SELF = new Member(0, LonePrimary.INCARNATION);
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;

  @Test
  void shouldFlushPendingOperationsOnPromotion() {
    try (LonePrimary node =
        new LonePrimary(
            directory, new ScriptedService(), SnapshotTransfers.NONE, List.of(SELF, OTHER))) {
      node.open(5);
      node.pass(LonePrimary.TURN_NS);
      node.follow(OTHER);
      node.offer(5, 1, OPERATION);
      node.offer(5, 2, OPERATION);
      int before = node.live.size();

      node.leadAgain();

      assertEquals(
          List.of(RecordKind.EPOCH_START, RecordKind.OPERATION, RecordKind.OPERATION),
          node.kinds().subList(before, node.kinds().size()));
      assertEquals(before + 3, node.flushed);
    }
  }

  @Test
  @Tag("slow")
  void shouldWarnAtHalfOfTheEpochLimit() {
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService())) {
      int epoch = 1;
      for (; epoch < 40_000 && !node.events.contains("onManyEpochs"); epoch++) {
        node.leadAlone();
        node.pass(LonePrimary.TURN_NS);
      }
      assertEquals(32_768, epoch);
    }
  }

  @Test
  void shouldNotIdleWhileANewPrimaryIsAboutToStart() {
    try (LonePrimary node =
        new LonePrimary(
            directory, new ScriptedService(), SnapshotTransfers.NONE, List.of(SELF, OTHER))) {
      assertTrue(node.mayRest(), "it is primary itself");

      node.follow(OTHER);
      assertFalse(node.mayRest());
      node.hearEpochStart();
      assertTrue(node.mayRest(), "the other one has begun");

      node.leadAgain();
      node.follow(OTHER);
      assertFalse(node.mayRest());
      node.pass(TimeUnit.MILLISECONDS.toNanos(1));
      assertTrue(node.mayRest(), "the other one may be dead");
    }
  }
}
