package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.SkipTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the replay of a journal against what the node's first launch has stored. */
class ReplayTest {
  private static final List<Member> ALONE = List.of(new Member(0, LonePrimary.INCARNATION));

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  /** The digest after each of the three operations. */
  private final List<StoredDigest> stored = new ArrayList<>();

  @BeforeEach
  void launchFirst() {
    ScriptedService first = new ScriptedService();
    try (LonePrimary primary = new LonePrimary(directory, first)) {
      primary.open(5);
      for (int n = 1; n <= 3; n++) {
        primary.offer(5, n, ScriptedService.operation(8, 0));
        primary.pass(LonePrimary.TURN_NS);
        assertEquals(
            n == 1 ? null : stored.get(n - 2), primary.node.digestSample().get(SkipTable.NONE));
        primary.node.digestSample().request();
        assertNull(primary.node.digestSample().get(SkipTable.NONE));
        primary.node.apply();
        stored.add(primary.node.digestSample().get(SkipTable.NONE));
      }
      assertEquals(0, first.possibleRepeats);
      assertEquals(first.operationTimes.get(2), primary.node.appliedTimestampNs());
    }
  }

  private LonePrimary restart(Baseline baseline, StoredDigest... digests) {
    SnapshotTransfers transfers =
        new SnapshotTransfers() {
          @Override
          public Baseline baseline() {
            return baseline;
          }
        };
    LonePrimary node =
        new LonePrimary(directory, service, transfers, Durability.MAPPED, NodeSetup.SCRATCH, 0);
    node.node.compareReplayWith(List.of(digests), 0);
    return node;
  }

  private static StoredDigest changed(StoredDigest own) {
    return new StoredDigest(own.sequence(), own.digest() + 1, own.epoch(), own.history());
  }

  @Test
  void shouldServeOnceTheReplayHasReproducedTheBaselineAndTheDigests() {
    Baseline baseline = new Baseline(5, stored.get(1).digest());
    try (LonePrimary node = restart(baseline, stored.get(2))) {
      assertTrue(node.node.isReplayUnconfirmed());

      node.lead(2, ALONE);

      assertFalse(node.node.isReplayUnconfirmed());
      assertTrue(node.node.protocol().isSequencing());
      assertEquals(
          List.of("open 5", "operation 5.1", "operation 5.2", "operation 5.3"), service.told);
      assertEquals(3, service.possibleRepeats);
    }
  }

  @Test
  void shouldStopAtABaselineThatTheReplayDoesNotReproduce() {
    try (LonePrimary node = restart(new Baseline(5, stored.get(1).digest() + 1))) {
      assertThrows(CorruptSnapshotException.class, () -> node.lead(2, ALONE));
      assertEquals(2, service.count("operation"));
    }
  }

  @Test
  void shouldStopAtTheFirstDigestThatDiffers() {
    StoredDigest last = stored.get(2);
    try (LonePrimary node = restart(Baseline.NONE, changed(last), stored.get(0))) {
      ReplayMismatchException found =
          assertThrows(ReplayMismatchException.class, () -> node.lead(2, ALONE));

      assertTrue(found.getMessage().contains("records 5 to 6"), found::getMessage);
      ReplayMismatchException reported = found.withMessage("for the operator");
      assertEquals(
          List.of(6L, last.digest() + 1, last.digest()),
          List.of(reported.sequence(), reported.stored(), reported.replayed()));
      assertEquals(4, reported.matchedTo());
      assertEquals(6, node.kinds().size(), "it has started no epoch");
    }
  }

  @Test
  void shouldReportAMismatchUnderAnotherPrimary() {
    Member other = new Member(1, 3);
    try (LonePrimary node = restart(Baseline.NONE, changed(stored.get(2)))) {
      node.adopt(new View(2, 2, 1, List.of(other)));
      node.alignWith(other, 6);
      node.node.peerInbox().onAck(1, 3, 2, 6, 6, node.nowNs);

      ReplayMismatchException found =
          assertThrows(ReplayMismatchException.class, () -> node.pass(0));

      assertTrue(found.getMessage().contains("records 1 to 6"), found::getMessage);
    }
  }

  @ParameterizedTest
  @CsvSource({"3, false", "4, true"})
  void shouldAwaitOnlyTheDigestsThatATruncationKeeps(long kept, boolean isUnconfirmed) {
    Member other = new Member(1, 3);
    try (LonePrimary node = restart(Baseline.NONE, stored.get(0), stored.get(2))) {
      node.adopt(new View(2, 2, 1, List.of(other)));
      node.alignWith(other, kept);

      assertEquals(isUnconfirmed, node.node.isReplayUnconfirmed());
    }
  }
}
