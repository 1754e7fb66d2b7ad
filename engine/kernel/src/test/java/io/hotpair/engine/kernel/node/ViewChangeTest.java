package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.FsyncSettings;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.EpochStartEncoder;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a node takes from its copy of the register when it installs a view. */
class ViewChangeTest implements StoredRegister.Store {
  private static final Member SELF = new Member(0, LonePrimary.INCARNATION);
  private static final Member OTHER = new Member(1, 3);
  private static final List<Member> ALONE = List.of(SELF);
  private static final List<Member> BOTH = List.of(SELF, OTHER);

  @TempDir private Path directory;
  private boolean isForced = true;

  private LonePrimary open(ScriptedService service, long lossEpoch, SiteState state) {
    StoredView stored =
        new StoredView(
            1,
            View.NONE,
            List.of(),
            List.of(),
            -1,
            0,
            Timeline.ROOT,
            LastLoss.of(lossEpoch, 0),
            state);
    StoredRegister register = new StoredRegister(new FollowedRegister(1), this, stored, null);
    Sites sites = new Sites(List.of(new Site("east", 0b01), new Site("west", 0b10)));
    NodeSetup setup = new NodeSetup(false, List.of(), register, null, sites);
    return new LonePrimary(
        directory, service, SnapshotTransfers.NONE, Durability.FORCED_WHEN_ALONE, setup, 0);
  }

  /** Appends an epoch of an old release, whose journal never reaches the live rules. */
  private void writeOldEpoch(long epoch, int timers) {
    try (ChronicleJournal journal = LonePrimary.openJournal(directory)) {
      UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
      RecordWriter writer = new RecordWriter();
      for (int i = 0; i <= timers; i++) {
        int length =
            i == 0
                ? writer.encode(
                    record, 0, RecordKind.EPOCH_START, 0, epoch, EpochStartEncoder.BLOCK_LENGTH)
                : writer.encode(record, 0, RecordKind.TIMER, 0, i, 0);
        writer.stamp(epoch, journal.lastSequence() + 1, 1).seal();
        journal.append(record, 0, length);
      }
    }
  }

  /**
   * Runs an epoch, and returns the losses that the service learns of. The replayed records still
   * wait in the ring when the epoch is due.
   */
  private List<String> run(long epoch, long lossEpoch) {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = open(service, lossEpoch, SiteState.STEADY)) {
      primary.readingAfterReplayNs = 100 * LonePrimary.TURN_NS;
      primary.lead(epoch, ALONE);
      for (int i = 0; i < 3; i++) {
        primary.fsync();
        primary.pass(4 * LonePrimary.TURN_NS);
      }
      assertEquals(primary.kinds().size(), primary.node.applied());
      assertEquals(ReplicatedState.RULES, primary.node.rulesInForce().hotpair());
      return service.told.stream().filter(line -> line.startsWith("loss")).toList();
    }
  }

  @Test
  void shouldReportALossOnceInTheEpochThatReachesIt() {
    assertEquals(List.of(), run(1, 0));
    assertEquals(List.of("loss 3 after 2"), run(3, 3));
    assertEquals(List.of("loss 3 after 2"), run(4, 3), "only the replay has it");
  }

  /** The old journal has records in epoch 2, and only began epoch 4. */
  @ParameterizedTest
  @CsvSource({
    "0, []",
    "1, []",
    "2, []",
    "3, [loss 3 after 5]",
    "4, [loss 4 after 5]",
    "5, [loss 5 after 5]",
    "6, []"
  })
  void shouldReportWithTheRulesOnlyALossThatNoRecordHasFollowed(long lossEpoch, String losses) {
    writeOldEpoch(2, 2);
    writeOldEpoch(4, 0);

    assertEquals(losses, run(5, lossEpoch).toString());
  }

  @Test
  void shouldEndOldRulesAtOnceAlthoughNoPeerHasReportedItsOwn() {
    writeOldEpoch(1, 1);
    try (LonePrimary primary = open(new ScriptedService(), 0, SiteState.STEADY)) {
      primary.lead(2, BOTH);
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);

      assertEquals(
          "[EPOCH_START, TIMER, EPOCH_START, RULES, SESSION_OPEN]", primary.kinds().toString());
      assertEquals(new RuleVersions(RuleVersions.OLDEST_LIVE, 1), primary.node.rulesInForce());
    }
  }

  /** The standby is silent, so nothing commits and no slot is freed. */
  @Test
  void shouldFitTheEpochAndItsRulesIntoARingThatOldRecordsFill() {
    int records = (int) TestRings.of(LonePrimary.RING_SIZE, 512).freeForRecords();
    writeOldEpoch(1, records - 1);
    try (LonePrimary primary = open(new ScriptedService(), 0, SiteState.STEADY)) {
      primary.lead(2, BOTH);
      for (int i = 0; i < 10; i++) {
        primary.pass(LonePrimary.TURN_NS);
      }

      assertEquals(0, primary.node.applied());
      assertEquals(
          List.of(RecordKind.EPOCH_START, RecordKind.RULES),
          primary.kinds().stream().skip(records).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldCommitAloneOnlyOnceBothTheViewAndTheJournalAreFsynced(boolean isViewFirst) {
    isForced = false;
    try (LonePrimary primary = open(new ScriptedService(), 0, SiteState.STEADY)) {
      ReplicaProtocol protocol = primary.node.protocol();
      primary.lead(1, BOTH);
      assertEquals(1, protocol.settledVersion(), "with a standby, nothing waits for the disk");

      primary.adopt(new View(2, 1, 0, ALONE));
      isForced = isViewFirst;
      if (!isViewFirst) {
        primary.fsync();
      }
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of(1L, 0L), List.of(protocol.settledVersion(), protocol.committed()));

      isForced = true;
      primary.fsync();
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(
          List.of(2L, protocol.position().fsynced()),
          List.of(protocol.settledVersion(), protocol.committed()));
      assertTrue(protocol.committed() >= 2);
    }
  }

  @Test
  void shouldSeemDeadWhileTheViewsFsyncHangs() {
    isForced = false;
    try (LonePrimary primary = open(new ScriptedService(), 0, SiteState.STEADY)) {
      primary.lead(1, ALONE);
      primary.fsync();
      long quarterNs = FsyncSettings.DEFAULT.timeoutNs() / 4;
      for (int i = 0; i < 3; i++) {
        primary.pass(quarterNs);
      }
      assertFalse(primary.node.isDiskHung());
      primary.pass(quarterNs);
      primary.pass(quarterNs);
      assertTrue(primary.node.isDiskHung());

      isForced = true;
      primary.pass(LonePrimary.TURN_NS);
      assertFalse(primary.node.isDiskHung());
    }
  }

  @Test
  void shouldWaitLongerForASwitchoverToAnotherSite() {
    SiteState switching = new SiteState(SiteState.Phase.SWITCHING, 0, 50_000_000);
    try (LonePrimary primary = open(new ScriptedService(), 0, switching)) {
      primary.lead(1, BOTH);
      primary.adopt(new View(2, 2, 1, BOTH));

      primary.pass(54_000_000);
      assertEquals(NodeRole.PRIMARY, primary.node.protocol().role());
      primary.pass(1_000_000);
      assertEquals(NodeRole.HOT, primary.node.protocol().role());
    }
  }

  @Override
  public void write(StoredView view, Member asked) {}

  @Override
  public void force() {
    isForced = true;
  }

  @Override
  public boolean isForced() {
    return isForced;
  }
}
