package io.hotpair.engine.kernel.node.membership;

import static io.hotpair.engine.kernel.node.LogRig.INCARNATION;
import static io.hotpair.engine.kernel.node.LogRig.SELF;
import static io.hotpair.engine.kernel.node.LogRig.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.protocol.Member;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conditions that a joining replica must meet before commits wait for it. */
class ReplicaAdmissionTest {
  private static final ProtocolSettings SETTINGS = ProtocolSettings.DEFAULT;
  private static final long STEP_NS = SETTINGS.settleNs() / 10;
  private static final int STEPS = 9;

  private LogRig rig;

  @BeforeEach
  void startAsPrimaryAlone() {
    startWith(SETTINGS);
  }

  private void startWith(ProtocolSettings settings) {
    rig = new LogRig().start(settings);
    rig.view(view(1, 1, SELF, SELF, INCARNATION));
    rig.journal(1);
  }

  @Test
  void shouldAdmitAReplicaThatHasKeptUpForAWhile() {
    assertAdmittedAfterAWhile(11);
  }

  @Test
  void shouldSendLiveRecordsToAReplicaThatIsNearlyCaughtUp() {
    assertFalse(rig.protocol.hasListener());
    keepClose(1, 11, 1);
    assertTrue(rig.protocol.hasListener());
  }

  @Test
  void shouldRestartTheWaitIfTheReplicaFallsFarBehind() {
    keepClose(1, 11, STEPS);
    journal(16 * SETTINGS.admitLag() + 1);
    rig.tick(STEP_NS);
    assertFalse(rig.protocol.hasListener(), "it gets its records out of the journal again");
    assertAdmittedAfterAWhile(11);
  }

  @Test
  void shouldNotRestartTheWaitIfTheReplicaFallsSlightlyBehind() {
    keepClose(1, 11, STEPS);
    journal(SETTINGS.admitLag() + 1);
    rig.tick(2 * STEP_NS);
    assertFalse(rig.output.hasSaid("admit"), "commits would wait for it");
    keepClose(1, 11, 1);
    assertEquals("admit v1 1.11", rig.output.last());
  }

  @Test
  void shouldRestartTheWaitForANewIncarnation() {
    keepClose(1, 11, STEPS);
    assertAdmittedAfterAWhile(12);
  }

  @Test
  void shouldRestartTheWaitAfterACancelledAdmit() {
    assertAdmittedAfterAWhile(11);
    rig.journalAdmit(1, 1, 11, 1);
    rig.tick(SETTINGS.timeouts().silenceNs());
    assertEquals("cancel v1 1.11", rig.output.last());
    rig.journal(1);
    rig.protocol.onCancelAdmitJournaled(1, 11);
    rig.output.said.clear();
    assertAdmittedAfterAWhile(11);
  }

  @Test
  void shouldNotLetASecondReplicaDisplaceOneThatKeepsUp() {
    keepClose(2, 21, STEPS);
    rig.ack(1, 11, 1, rig.epochs.lastSequence());
    keepClose(2, 21, 2);
    assertEquals("admit v1 2.21", rig.output.last());
  }

  @Test
  void shouldCancelIfTheReplicaStopsAppendingWhileTheRequestWaitsForFsync() {
    rig.protocol.newcomers().noteIn(registerOnAHungDisk(new Member(1, 11)));
    assertAdmittedAfterAWhile(11);
    rig.journalAdmit(1, 1, 11, 1);
    for (int i = 0; i < 4; i++) {
      journal(1);
      ackAndWait(rig.epochs.lastSequence() - 1);
    }
    for (int i = 0; i < 4; i++) {
      ackAndWait(rig.epochs.lastSequence());
    }
    assertEquals("admit v1 1.11", rig.output.last());

    journal(1);
    ackAndWait(rig.epochs.lastSequence() - 1);
    ackAndWait(rig.epochs.lastSequence() - 1);
    assertEquals("cancel v1 1.11", rig.output.last());
  }

  @Test
  void shouldPassOverAReplicaThatEchoesNoProbe() {
    keepClose(1, 11, STEPS);
    rig.protocol.peers().onEcho(1, 11, 0, 0);
    for (int i = 0; i < 6; i++) {
      keepCloseWithoutEcho(1);
      keepClose(2, 21, 1);
    }
    keepClose(2, 21, 1);
    assertEquals("admit v1 2.21", rig.output.last());
  }

  @Test
  void shouldRestartAProbationWhenProbesAreLost() {
    echoOnProbation(35);
    keepCloseWithoutEcho(5);
    echoOnProbation(35);
    assertFalse(rig.output.hasSaid("admit"));

    echoOnProbation(5);
    assertEquals("admit v1 1.11", rig.output.last());
  }

  @Test
  void shouldWaitUntilTheReplicaHasAppliedWhatPrecededItsTrial() {
    journal(29);
    for (int applied = 0; applied < 30; applied++) {
      keepCloseHavingApplied(applied);
      journal(1);
    }
    assertFalse(rig.output.hasSaid("admit"));

    keepCloseHavingApplied(30);
    assertEquals("admit v1 1.11", rig.output.last());
  }

  @Test
  void shouldNotAdmitAReplicaWhoseServiceHangsDuringItsTrial() {
    keepClose(1, 11, 2);
    journal(2);
    for (int i = 0; i < 30; i++) {
      keepCloseHavingApplied(1);
    }
    assertFalse(rig.output.hasSaid("admit"));

    keepCloseHavingApplied(2);
    assertEquals("admit v1 1.11", rig.output.last());
  }

  @Test
  void shouldAdmitAReplicaThatTrailsASaturatedPrimaryByTwoMilliseconds() {
    for (int i = 0; i < 150; i++) {
      rig.ack(1, 11, 1, rig.epochs.lastSequence());
      rig.protocol.peers().onEcho(1, 11, rig.nowNs, 0);
      journal(2 * SETTINGS.admitLag());
      rig.tick(2_000_000);
    }
    assertEquals("admit v1 1.11", rig.output.last());
  }

  @Test
  void shouldReadmitAFormerMemberQuicklyUnlessItRelapses() {
    addAndRemove(11);
    assertEquals(2, stepsUntilAdmitted(11));
    addAndRemove(11);
    assertEquals(11, stepsUntilAdmitted(11));
    addAndRemove(11);
    rig.tick(2_000_000_000);
    assertEquals(2, stepsUntilAdmitted(11));
  }

  @Test
  void shouldGiveTheFullTrialToARestartedMember() {
    addAndRemove(11);
    assertEquals(11, stepsUntilAdmitted(12));
  }

  @Test
  void shouldGiveTheFullTrialToAFormerMemberThatFellFarBehind() {
    addAndRemove(11);
    rig.ack(1, 11, 1, 1);
    journal(64 * SETTINGS.admitLag() + 1);
    rig.tick(STEP_NS);
    assertEquals(11, stepsUntilAdmitted(11));
  }

  @Test
  void shouldKeepTheProbationOfAFormerMember() {
    addAndRemove(11);
    keepClose(1, 11, 1);
    echoOnProbation(35);
    assertFalse(rig.output.hasSaid("admit"));
  }

  @ParameterizedTest
  @CsvSource({"20, 100, false", "300, 100, true", "20, 300, true", "5, 10, false"})
  void shouldAdmitADistantReplicaIfTheTimeoutsAllowForIt(
      long floorMs, long ceilingMs, boolean isAdmitted) {
    restartWith(PeerTimeouts.of(floorMs * 1_000_000, ceilingMs * 1_000_000));
    for (int i = 0; i < 20; i++) {
      rig.protocol.peers().onEcho(1, 11, rig.nowNs - 110_000_000, 0);
      keepCloseWithoutEcho(1);
    }
    assertEquals(isAdmitted, rig.output.hasSaid("admit"));
  }

  @Test
  void shouldCountRecordsThatWaitForTheJoinersFsyncAsReceived() {
    for (int i = 0; i < 20; i++) {
      long fsynced = rig.epochs.lastSequence();
      journal(2 * SETTINGS.admitLag());
      rig.ack(1, 11, 1, fsynced);
      rig.protocol.onAppended(1, 11, 1, rig.epochs.lastSequence());
      rig.protocol.peers().onEcho(1, 11, rig.nowNs, 0);
      step();
    }
    assertTrue(rig.output.hasSaid("admit"));
  }

  @Test
  void shouldWaitForTheJoinersFsyncOfTheAdmitRecordWhileItBeats() {
    stepsUntilAdmitted(11);
    rig.journalAdmit(1, 1, 11, 1);
    for (int i = 0; i < 10; i++) {
      rig.protocol.onAppended(1, 11, 1, 2);
      ackAndWait(1);
    }
    assertEquals("admit v1 1.11", rig.output.last());

    rig.tick(SETTINGS.timeouts().silenceNs());
    assertEquals("cancel v1 1.11", rig.output.last());
  }

  @Test
  void shouldNotCountItsOwnFsyncOfTheAdmitRecordAgainstTheJoiner() {
    rig = new LogRig().start(SETTINGS, Durability.FORCED);
    rig.view(view(1, 1, SELF, SELF, INCARNATION));
    rig.journal(1);
    rig.protocol.onFsynced(1);
    stepsUntilAdmitted(11);
    rig.journalAdmit(1, 1, 11, 1);
    for (int i = 0; i < 10; i++) {
      ackAndWait(1);
    }
    assertEquals("admit v1 1.11", rig.output.last());

    rig.protocol.onFsynced(2);
    ackAndWait(1);
    ackAndWait(1);
    assertEquals("cancel v1 1.11", rig.output.last());
  }

  @Test
  void shouldWaitOnly100MsForAJoinerThatDies() {
    restartWith(PeerTimeouts.of(20_000_000, 100_000_000));
    stepsUntilAdmitted(11);
    rig.ack(1, 11, 1, 1);
    rig.journalAdmit(1, 1, 11, 1);
    rig.tick(99_000_000);
    assertEquals("admit v1 1.11", rig.output.last());
    rig.tick(1_000_000);
    assertEquals("cancel v1 1.11", rig.output.last());
  }

  private void restartWith(PeerTimeouts timeouts) {
    startWith(SETTINGS.with(timeouts, Probation.Limits.NONE));
  }

  private void addAndRemove(long incarnation) {
    long version = rig.protocol.view().version();
    rig.view(view(version + 1, 1, SELF, SELF, INCARNATION, 1, incarnation));
    rig.view(view(version + 2, 1, SELF, SELF, INCARNATION));
    rig.output.said.clear();
  }

  private int stepsUntilAdmitted(long incarnation) {
    int steps = 0;
    for (; steps < 100 && !rig.output.hasSaid("admit"); steps++) {
      keepClose(1, incarnation, 1);
    }
    return steps;
  }

  private void keepCloseHavingApplied(long applied) {
    rig.ack(1, 11, 1, rig.epochs.lastSequence(), applied);
    rig.protocol.peers().onEcho(1, 11, rig.nowNs, 0);
    step();
  }

  private void echoOnProbation(int steps) {
    for (int i = 0; i < steps; i++) {
      rig.protocol.peers().onEcho(1, 11, rig.nowNs, 40 * STEP_NS);
      keepCloseWithoutEcho(1);
    }
  }

  private void ackAndWait(long held) {
    rig.ack(1, 11, 1, held);
    rig.tick(SETTINGS.timeouts().silenceNs() * 2 / 3);
  }

  private StoredRegister registerOnAHungDisk(Member replica) {
    StorageIdentity storage = new StorageIdentity("host", "boot", "address", 1, 2, 3, false, "dir");
    List<ProcessRegistration> registrations = List.of(new ProcessRegistration(replica, storage));
    StoredView stored =
        new StoredView(
            1,
            rig.protocol.view(),
            List.of(),
            registrations,
            -1,
            4,
            Timeline.ROOT,
            LastLoss.NONE,
            SiteState.STEADY);
    StoredRegister.Store neverForced = Silent.of(StoredRegister.Store.class);
    return new StoredRegister(new FollowedRegister(1), neverForced, stored, null);
  }

  private void assertAdmittedAfterAWhile(long incarnation) {
    keepClose(1, incarnation, STEPS);
    assertFalse(rig.output.hasSaid("admit"), "its code may be cold, and commits would wait for it");
    keepClose(1, incarnation, 2);
    assertEquals("admit v1 1." + incarnation, rig.output.last());
  }

  private void journal(long records) {
    for (long i = 0; i < records; i++) {
      rig.journal(1);
    }
  }

  private void keepClose(int nodeId, long incarnation, int steps) {
    for (int i = 0; i < steps; i++) {
      rig.ack(nodeId, incarnation, 1, rig.epochs.lastSequence());
      rig.protocol.peers().onEcho(nodeId, incarnation, rig.nowNs, 0);
      step();
    }
  }

  private void keepCloseWithoutEcho(int steps) {
    for (int i = 0; i < steps; i++) {
      rig.ack(1, 11, 1, rig.epochs.lastSequence());
      step();
    }
  }

  private void step() {
    rig.protocol.isNewerView(SELF, INCARNATION, 1, rig.nowNs);
    rig.tick(STEP_NS);
  }
}
