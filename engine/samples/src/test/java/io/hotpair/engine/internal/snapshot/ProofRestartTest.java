package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.ReplicatedState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a failed snapshot proof outlasts a restart and an upgrade (S6). */
class ProofRestartTest extends ProofHarness {
  @Test
  void shouldKeepASuspectSnapshotWithoutWhichTheNodeCannotStart() {
    shownFrom = RECORDS + 1;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    List<String> before = files();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "proof failed after pruning"), events);
    assertEquals(before, files());
  }

  @Test
  void shouldRepeatTheFailedTestAfterARestart() {
    shownUntil = RECORDS;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    node.append(3 * RECORDS); // a trial in the middle of all records would pass
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertEquals(List.of("proof failed", "proof failed"), events);
  }

  @Test
  void shouldStoreAFailureOnceTheDiskAllowsIt() {
    File note = directory.resolve("PROOF").toFile();
    shownUntil = RECORDS;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    onRead = () -> assertTrue(note.delete() && note.mkdir());
    appendAndWork();
    onRead = () -> {};
    assertTrue(note.delete());
    work();
    node.append(3 * RECORDS);
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertEquals(List.of("proof failed", "proof failed"), events);
  }

  @Test
  void shouldKeepAProofOpenThatADiskErrorHasEnded() throws IOException {
    launch(Mistake.NONE);
    onRead =
        () -> {
          throw new InternalError("a fault occurred in an unsafe memory access");
        };
    appendAndWork();
    onRead = () -> {};
    restart(Mistake.NONE, inATightHeap(Counter::new));
    work();
    restart(Mistake.NONE, Freeing::new);
    work();
    assertEquals(List.of("not taken", "not taken", "proven", "taken"), events);
    assertFalse(
        LocalDisk.INSTANCE.list(directory).stream()
            .anyMatch(file -> file.toString().endsWith("PROOF")));
  }

  @Test
  void shouldRepeatTheTestAtTheSnapshotFromWhichTheNodeStarts() throws IOException {
    shownUntil = RECORDS + 10;
    storeUnproven(Mistake.NONE);
    long tested = committed();
    Files.writeString(
        directory.resolve("PROOF"), "1 " + tested + " " + (tested + 10) + " " + tested);
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    live.replay(journal(), tested);
    node.journal().prune(tested);
    appendAndWork();
    assertEquals(List.of("proof failed after pruning"), events);
  }

  @Test
  void shouldWaitForTheFailedRecordToCommitAndPlaceTheTrialBeforeIt() throws IOException {
    node.append(RECORDS);
    Files.writeString(directory.resolve("PROOF"), "1" + (" " + committed()).repeat(3));
    launch(Mistake.EMPTY_SNAPSHOT);
    uncommitted = 1;
    work();
    assertEquals(List.of(), events);
    uncommitted = 0;
    work();
    assertEquals(List.of("proof failed"), events);
  }

  @Test
  void shouldNotForgetAFailureThatShowedAfterTheLastRegularDigest() {
    digestInterval = RECORDS;
    shownFrom = RECORDS + 50;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(RECORDS + 100);
    request();
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertEquals(List.of("proof failed", "proof failed"), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotForgetAFailureWhenHotpairIsUpgraded(boolean isRestarted) {
    node.maker.rules(9, 1);
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    node.maker.rules(10, 1);
    if (isRestarted) {
      restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    }
    work();
    assertEquals(Collections.nCopies(isRestarted ? 2 : 1, "proof failed"), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNeedNoOperationToRepeatATestOrForANewVersion(boolean isUpgraded) throws IOException {
    node.maker.rules(ReplicatedState.RULES, 1);
    node.append(1);
    long tested = committed();
    node.maker.session(3).rules(ReplicatedState.RULES, isUpgraded ? 2 : 1);
    Files.writeString(
        directory.resolve("PROOF"), "1 " + tested + " " + (tested + 1) + " " + tested);
    launch(Mistake.NONE);
    request();
    assertEquals(List.of("proven", "taken"), events);
  }

  @Test
  void shouldNotTestOnlyTheFailedVersionAfterAnUpgrade() {
    digestInterval = RECORDS;
    shownFrom = RECORDS + 50;
    versionOfFix = 2;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    node.append(RECORDS + 100);
    request();
    node.maker.rules(ReplicatedState.RULES, 2);
    restart(Mistake.OMITS_FIELD_OF_ANSWERS, Counter::new);
    work();
    assertFalse(files().contains("s" + RECORDS + "-e1"), events::toString);
    assertTrue(events.size() > 1, "the node has tried again");
  }

  @Test
  void shouldNotPassARepeatThatEndsBeforeTheFailure() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "1 500 9000 500");
    launch(Mistake.NONE);
    appendAndWork();
    assertEquals(List.of("not taken"), events);
  }

  @Test
  void shouldNotLetAnIdleTrialOutweighAFailure() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "1 500 900 500\n");
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    work();
    assertEquals(List.of("not taken"), events);
  }

  @Test
  void shouldNotStartFromASuspectSnapshotIfACrashLeftItInPlace() throws IOException {
    storeUnproven(Mistake.EMPTY_SNAPSHOT);
    Files.writeString(directory.resolve("PROOF"), "1 500 900 500\n");
    SnapshotStore restarted = new SnapshotStore(directory);
    restarted.prepare();
    assertNull(
        restarted.baseOf(1, journal().epochs(), "test", new Counter().name(), (path, why) -> {}));
  }

  @Test
  void shouldSendRecordsInsteadOfASuspectSnapshot() {
    shownFrom = RECORDS + 1;
    launch(Mistake.OMITS_FIELD_OF_ANSWERS);
    appendAndWork();
    CatchUpFiles files = new CatchUpFiles(node.store, null, this);
    try (var transfers =
        new FileSnapshotTransfers(node.store, files, "test", "", last -> 1, Pacer.none(), this)) {
      assertEquals(committed(), transfers.shortcut(0));
      appendAndWork();
      assertEquals(0, transfers.shortcut(0));
    }
  }
}
