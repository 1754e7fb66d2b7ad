package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests snapshot pacing. Each clock reading advances by one slice, so a pause's length reveals the
 * CPU share.
 */
@Tag("slow")
class SnapshotManagerTest {
  private static final long SLICE_NS = 100_000;
  private static final int PERCENT = 25;

  /** The pause for the full share, which is a quarter of a core. */
  private static final long REST_NS = 3 * SLICE_NS;

  /** The pause for a tenth of a core. */
  private static final long LONG_REST_NS = 9 * SLICE_NS;

  private static final int REPLAY_RECORDS = 1000;
  private static final long INTERVAL_NS = 1_000_000_000;

  /** More operations than are replayed in one batch. */
  private static final int OPERATIONS = 70_000;

  @TempDir private Path directory;
  private final Set<Long> rests = new HashSet<>();
  private SnapshotFixture node;
  private SnapshotManager keeper;
  private long nowNs;
  private long scheduleNs;

  @BeforeEach
  void open() {
    node = new SnapshotFixture(directory, FlowKind.KEY_VALUES);
    schedule(REPLAY_RECORDS);
  }

  private void schedule(int replayRecords) {
    Pacer pacer = new Pacer(PERCENT, () -> nowNs += SLICE_NS, rests::add, () -> {});
    Snapshotter snapshotter = node.snapshotter(node.services(), pacer);
    keeper =
        new SnapshotManager(
            snapshotter,
            new Retention(
                node.store, node.journal(), 9, () -> 1, Pacer.none(), SnapshotEvents.NONE),
            new SnapshotSchedule(OPERATIONS, 0, INTERVAL_NS, replayRecords, 1),
            () -> 1,
            SnapshotEvents.NONE,
            () -> scheduleNs);
    nowNs = 0; // the constructors' readings of the clock were no work
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void shouldUseAReducedShareIfOnlyRestartTimeIsAffected() {
    node.append(OPERATIONS - 10);
    keeper.work();
    assertEquals(Set.of(LONG_REST_NS), rests);
    assertEquals(0, node.store.list().size(), "there is more to replay");
  }

  @Test
  void shouldUseTheFullShareOnceTheNextSnapshotIsDueToo() {
    node.append(OPERATIONS - 10);
    keeper.work();
    rests.clear();
    node.append(1);
    scheduleNs += INTERVAL_NS;
    keeper.work();
    assertFullShare();
    assertEquals(1, node.store.list().size());
  }

  @Test
  void shouldReplayAndWriteWithoutPausesOnceARestartWouldBeSlow() {
    node.append(OPERATIONS - 10);
    keeper.work();
    rests.clear();

    node.append(REPLAY_RECORDS);
    keeper.work();

    assertEquals(Set.of(), rests);
    assertEquals(1, node.store.list().size());
  }

  @Test
  void shouldReplayWithoutPausesOnceTheSnapshotIsOverdue() {
    schedule(0);
    node.append(2 * OPERATIONS);
    keeper.work();
    assertFullShare();
    rests.clear();

    node.append(2 * OPERATIONS);
    keeper.work();

    assertEquals(Set.of(), rests);
    keeper.work();
    assertEquals(2 * OPERATIONS + 3, node.store.newest().sequence());
  }

  @Test
  void shouldUseTheFullShareIfTheJournalRequiresASnapshot() {
    node.append(OPERATIONS);
    keeper.work();
    assertFullShare();
  }

  /**
   * Asserts that the full share was used. Other pauses are allowed, because the first slice may
   * have started long ago.
   */
  private void assertFullShare() {
    assertTrue(rests.contains(REST_NS) && !rests.contains(LONG_REST_NS), rests::toString);
  }
}
