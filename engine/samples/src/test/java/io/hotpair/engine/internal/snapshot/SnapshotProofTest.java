package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.ReplicatedState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when a snapshot proof runs, and what its verdict allows (S3, S6). */
class SnapshotProofTest extends ProofHarness {
  @Test
  void shouldFindAMismatchBeforeTheFirstLiveDigestAndTellTheOperator() throws IOException {
    hasLiveDigests = false;
    launch(Mistake.EMPTY_SNAPSHOT);
    node.append(10);
    Path failed = node.store.directory().resolve(SnapshotManager.FAILED_REQUEST_NAME);
    for (int i = 0; i < 2; i++) {
      Files.createFile(node.store.directory().resolve(SnapshotManager.REQUEST_NAME));
      work();
      assertTrue(Files.readString(failed).contains("differed from the live state's by record 13"));
      Files.delete(failed);
    }
    assertEquals(List.of("proof failed"), events);
  }

  @Test
  void shouldSetSnapshotsAsideIfAnOmittedFieldShowsOnlyAfterTheProof() {
    shownFrom = 500;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(100);
    request();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proof failed"), events);
    assertEquals(List.of("rejected"), files());
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldFindStateThatIsNotReadBackWithoutADigestOrAnAnswerThatShowsIt() {
    shownFrom = Long.MAX_VALUE;
    launch(Mistake.READS_NOT_ALL);

    appendAndWork();

    assertEquals(List.of("proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldProveAgainOnceTheServiceVersionOfAFixIsActive() {
    versionOfFix = 2;
    launch(Mistake.READ_THROWS);
    appendAndWork();
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
    assertEquals(
        List.of(
            "PLANNED",
            "TESTING",
            "FAILED after a failure",
            "DUE after a failure",
            "PLANNED after a failure",
            "TESTING after a failure",
            "PROVEN after a failure"),
        transitions);
    assertEquals(2001, node.firstSequence());
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "EMPTY_SNAPSHOT"})
  void shouldPruneBehindASnapshotOfAnEarlierLaunchOnlyAfterAProof(Mistake build) {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(build);
    launch(build);
    work();
    assertEquals(List.of(build == Mistake.NONE ? "proven" : "proof failed"), events);
    assertEquals(build == Mistake.NONE ? 1001 : 1, node.firstSequence());
    assertEquals(List.of(build == Mistake.NONE ? "s" + committed() + "-e1" : "rejected"), files());
  }

  @Test
  void shouldAllowALastSnapshotOnlyAfterAProofOfTheVersionInForce() {
    launch(Mistake.NONE);
    node.append(10);
    work();
    assertFalse(manager.allowsLastSnapshot());
    appendAndWork();
    assertTrue(manager.allowsLastSnapshot());
    node.maker.rules(ReplicatedState.RULES, 2);
    work();
    assertFalse(manager.allowsLastSnapshot());
    launch(Mistake.NONE);
    assertFalse(manager.allowsLastSnapshot());
  }

  @Test
  void shouldStopPruningAfterAnIllegalTransition() {
    SnapshotProof proof = new SnapshotProof(node.store, this, () -> nowNs);
    proof.waive();
    assertTrue(proof.isPassedFor(RuleVersions.FIRST));
    proof.onTrialWritten();
    assertEquals(SnapshotProof.State.FAILED, proof.state());
    assertFalse(proof.isPassedFor(RuleVersions.FIRST));
    assertEquals(List.of("waived", "not taken"), events);
  }

  @Test
  void shouldPlaceTheTrialBeforeTheLastOperations() {
    launch(Mistake.EMPTY_SNAPSHOT);
    node.append(10);
    for (int id = 3; id < RECORDS; id++) {
      node.maker.session(id);
    }
    work();
    assertEquals(List.of("proof failed"), events);
  }

  @Test
  void shouldPlaceTheTrialAfterRulesThatLeftBytesInTheBuffers() {
    leavesBytesUnwritten = true;
    launch(Mistake.NONE);
    node.append(RECORDS);
    node.maker.rules(ReplicatedState.RULES, 1);
    node.append(10);
    work();
    assertEquals(List.of("proven", "taken"), events);
  }

  @Test
  void shouldRepeatAProofThatFailedUnderRulesThatLeftBytesInTheBuffers() {
    leavesBytesUnwritten = true;
    node.maker.rules(7, 1);
    launch(Mistake.NONE);
    appendAndWork();
    node.maker.rules(ReplicatedState.RULES, 1);
    appendAndWork();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
  }

  @Test
  void shouldWaitForTheNextSnapshotIfAnOlderOneIsUnreadable() {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(Mistake.NONE);
    storeUnproven(Mistake.NONE);
    launch(Mistake.READ_THROWS);
    work();
    assertEquals(List.of(), events);
    assertEquals(1, node.firstSequence());

    mistake = Mistake.NONE;
    appendAndWork();
    assertEquals(List.of("proven", "taken"), events);
    assertEquals(3001, node.firstSequence());
  }

  @Test
  void shouldRepeatAnInterruptedProof() {
    launch(Mistake.NONE);
    onRead =
        () -> {
          Thread.currentThread().interrupt();
          throw new IllegalStateException("interrupted");
        };
    appendAndWork();
    assertTrue(Thread.interrupted());
    assertFalse(manager.allowsLastSnapshot());
    onRead = () -> {};
    work();
    assertEquals(List.of("proven", "taken"), events);
    assertTrue(manager.allowsLastSnapshot());
  }

  @Test
  void shouldProveANewVersionAfterAnIdleProof() {
    launch(Mistake.NONE);
    request();
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proven", "taken"), events);
  }

  @Test
  void shouldKeepTheSnapshotOfAnEarlierVersionIfANewOneFails() {
    launch(Mistake.NONE);
    node.append(100);
    request();
    List<String> before = files();
    mistake = Mistake.READ_THROWS;
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proof failed"), events);
    assertEquals(before, files());
  }

  @Test
  void shouldVoidAWaiverIfTheReplayDiverges() {
    launch(Mistake.NONE, inATightHeap(Counter::new));
    appendAndWork();
    assertTrue(manager.allowsLastSnapshot());
    node.append(RECORDS);
    live.replay(journal(), committed());
    shownUntil = 0; // the second instance now answers differently
    work();
    assertFalse(manager.allowsLastSnapshot());
  }

  @Test
  void shouldKeepARequestThatArrivesDuringAScheduledSnapshot() {
    File request = node.store.directory().resolve(SnapshotManager.REQUEST_NAME).toFile();
    launch(Mistake.NONE);
    onRead = () -> assertTrue(assertDoesNotThrow(request::createNewFile));
    appendAndWork();
    node.append(1);
    work();
    assertEquals(List.of("s" + committed() + "-e1"), files());
  }

  @Test
  void shouldPlanTheTrialAgainForANewInstance() {
    Capacities shortSteps = Capacities.PRODUCTION.with(Capacity.SNAPSHOT_STEP_RECORDS, 100);
    node.store = new SnapshotStore(LocalDisk.INSTANCE, directory, shortSteps);
    node.append(RECORDS);
    Snapshotter snapshotter = node.snapshotter();
    snapshotter.aimAt(RECORDS, NO_DIGEST);
    assertFalse(snapshotter.follow(snapshotter.guarded, null));
    snapshotter.forget();
    assertEquals(50, SnapshotFixture.take(snapshotter, 50).sequence());
  }

  @Test
  void shouldCompareTheDigestEvenIfNoRecordIsLeftToReplay() {
    node.append(100);
    Snapshotter snapshotter = node.snapshotter();
    SnapshotFixture.take(snapshotter, 50);
    node.wrongDigestAt = 50;
    assertThrows(ProofFailedException.class, () -> SnapshotFixture.take(snapshotter, 50));
  }
}
