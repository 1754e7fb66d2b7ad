package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a node takes from its copy of the register when it installs a view. */
class ViewChangeTest implements StoredRegister.Store {
  private static final Member SELF = new Member(0, LonePrimary.INCARNATION);
  private static final Member OTHER = new Member(1, 3);
  private static final List<Member> ALONE = List.of(SELF);
  private static final List<Member> BOTH = List.of(SELF, OTHER);
  private static final long SPARE = Ballot.spareEpoch(Ballot.above(0, 0, 1));

  @TempDir private Path directory;
  private int fsyncs;

  private LonePrimary open(ScriptedService service, long lossEpoch, SiteState state) {
    StoredView stored =
        new StoredView(1, View.NONE, List.of(), List.of(), -1, 0, Timeline.ROOT, lossEpoch, state);
    StoredRegister register = new StoredRegister(new FollowedRegister(1), this, stored, null);
    Sites sites = new Sites(List.of(new Site("east", 0b01), new Site("west", 0b10)));
    NodeSetup setup = new NodeSetup(false, List.of(), register, null, sites);
    return new LonePrimary(
        directory, service, SnapshotTransfers.NONE, Durability.FORCED_WHEN_ALONE, setup, 0);
  }

  /** Runs an epoch under the first rules, because the standby has reported no later ones. */
  private void runWithOldRules(long epoch, int sessions) {
    try (LonePrimary primary = open(new ScriptedService(), LossField.NONE, SiteState.STEADY)) {
      primary.lead(epoch, BOTH);
      LongStream.rangeClosed(1, sessions).forEach(primary::open);
      primary.pass(LonePrimary.TURN_NS);
      assertFalse(primary.kinds().contains(RecordKind.RULES));
    }
  }

  /**
   * Runs an epoch with the newest rules, and returns the losses that the service learns of. The
   * replayed records still wait in the ring when the epoch is due.
   */
  private List<String> run(long epoch, long lossEpoch) {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = open(service, lossEpoch, SiteState.STEADY)) {
      primary.readingAfterReplayNs = 100 * LonePrimary.TURN_NS;
      primary.lead(epoch, ALONE);
      for (int i = 0; i < 3; i++) {
        primary.pass(4 * LonePrimary.TURN_NS);
      }
      assertEquals(primary.kinds().size(), primary.node.applied());
      assertEquals(1, Collections.frequency(primary.kinds(), RecordKind.RULES));
      return service.told.stream().filter(line -> line.startsWith("loss")).toList();
    }
  }

  @Test
  void shouldReportALossOnceInTheEpochThatReachesIt() {
    runWithOldRules(1, 2);
    assertEquals(List.of(), run(2, 2), "the old rules have no such report");

    assertEquals(List.of("loss 3 after 5"), run(3, 3));
    assertEquals(List.of("loss 3 after 5"), run(4, 3), "only the replay has it");
  }

  @ParameterizedTest
  @CsvSource({"2, [loss 2 after 2]", "3, []"})
  void shouldReportALossWithTheRulesOfAJournalThatHasOnlyEpochs(long lossEpoch, String losses) {
    runWithOldRules(1, 0);

    assertEquals(losses, run(2, lossEpoch).toString());
  }

  @Test
  void shouldReportALossWithTheRulesOfAJournalThatWasRestoredWithOldRules() {
    runWithOldRules(1, 2);
    runWithOldRules(SPARE, 0);

    assertEquals(List.of("loss " + (SPARE + 1) + " after 5"), run(SPARE + 1, SPARE + 1));
  }

  @Test
  void shouldNotRepeatTheRulesOfARestoredJournal() {
    runWithOldRules(1, 2);
    run(2, LossField.NONE);
    run(SPARE, LossField.NONE);

    assertEquals(List.of(), run(SPARE + 1, LossField.NONE));
  }

  @Test
  void shouldFsyncTheViewBeforeItServesAlone() {
    try (LonePrimary primary = open(new ScriptedService(), LossField.NONE, SiteState.STEADY)) {
      primary.lead(1, BOTH);
      assertEquals(0, fsyncs);

      primary.adopt(new View(2, 1, 0, ALONE));
      assertEquals(1, fsyncs);
    }
  }

  @Test
  void shouldWaitLongerForASwitchoverToAnotherSite() {
    SiteState switching = new SiteState(SiteState.Phase.SWITCHING, 0, 50_000_000);
    try (LonePrimary primary = open(new ScriptedService(), LossField.NONE, switching)) {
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
    fsyncs++;
  }

  @Override
  public boolean isForced() {
    return true;
  }
}
