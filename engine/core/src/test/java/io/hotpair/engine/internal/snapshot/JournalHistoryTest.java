package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.journal.writer.SegmentUsage;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal's segments end at the records 20, 40 and so on. */
class JournalHistoryTest {
  private PublishingNode node;
  private List<SegmentUsage> segments;
  private long spareBytes = Long.MAX_VALUE;
  private long heldFrom = Long.MAX_VALUE;

  @BeforeEach
  void open(@TempDir Path directory) {
    node = new PublishingNode(directory.resolve("node"));
    LongStream.of(10, 25, 30, 45, 65, 70, 85, 90).forEach(node::snapshot);
    node.journal().force();
    segments = node.journal().usage();
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void run(long leastBytes) {
    Capacities capacities = Capacities.PRODUCTION.with(Capacity.LEAST_HISTORY_BYTES, leastBytes);
    Retention retention =
        new Retention(
            node.store, node.journal(), 2, () -> heldFrom, Pacer.none(), SnapshotEvents.NONE);
    retention.keepWithin(
        new HistoryBudget(
            () -> spareBytes, 0, capacities.get(Capacity.LEAST_HISTORY_BYTES), () -> 0));
    retention.run();
  }

  private long bytesFrom(int segment) {
    return segments.stream().skip(segment).mapToLong(SegmentUsage::bytes).sum();
  }

  @Test
  void shouldKeepAllRecordsAndOneSnapshotPerSegmentWhileThereIsRoom() {
    run(1);

    assertEquals(1, node.journal().firstSequence());
    assertEquals(List.of(90L, 85L, 65L, 45L, 25L), node.snapshots());
  }

  @Test
  void shouldDeleteOnlyTheOldestWhenRoomIsShort() {
    spareBytes = bytesFrom(2) + segments.get(1).bytes() - 1;

    run(1);

    assertEquals(41, node.journal().firstSequence());
    assertEquals(List.of(90L, 85L, 65L, 45L), node.snapshots());
  }

  @Test
  void shouldKeepWhatARestartNeedsOnAFullDisk() {
    spareBytes = 0;

    run(1);

    assertEquals(81, node.journal().firstSequence());
    assertEquals(List.of(90L, 85L), node.snapshots());
  }

  @Test
  void shouldKeepTheMinimumOnAFullDisk() {
    spareBytes = 0;

    run(bytesFrom(3));

    assertEquals(61, node.journal().firstSequence());
  }

  @Test
  void shouldKeepWhatAJoiningReplicaNeedsOnAFullDisk() {
    spareBytes = 0;
    heldFrom = 40;

    run(1);

    assertEquals(21, node.journal().firstSequence());
    assertEquals(25L, node.snapshots().getLast());
  }
}
