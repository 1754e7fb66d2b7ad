package io.hotpair.engine.backup;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.state.LinkMove;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores a system whose link has stopped, or was moved by an operator. */
@Tag("slow")
@Tag("mutation")
class ConsistentCutTest extends LinkedBackups {
  private String warnings;

  /** Returns the target's restore point. */
  private long restore() {
    RestoreContext context = new RestoreContext().from(backup).restoreId(RestoreContext.NEW_ID);
    RestoreResult result =
        Restore.run(context.system(restored, List.of("b"), name -> new FakeNode.Sum()));
    warnings = String.join("\n", result.warnings());
    long sequence = result.clusters().get(1).sequence();
    target.assertReplaysTo(sequence, temp.resolve("restored/b/target"));
    return sequence;
  }

  /** The target applies outputs 1 to 6 in records 6 to 11. The source loses the last three. */
  private void loseOutputs() {
    deliver(1, 6, 1);
    source.runTo(6).newEpoch();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldIgnoreLostOutputsBeforeAMoveBack(boolean hasSnapshot) {
    loseOutputs();
    if (hasSnapshot) {
      target.snapshotAndPrune();
    }
    target.moveLink(LINK, new LinkMove(6, 3, 1, SOURCE_ID));
    deliver(4, 6, 2); // records 13 to 15
    source.runTo(9); // outputs 4 and 5
    sourceIdle = Duration.ofMinutes(1);
    backUpBoth();

    assertEquals(14, restore());
    assertEquals("", warnings);
  }

  @Test
  void shouldKeepTheOutputsThatAMoveBackNeedsAgain() {
    deliver(1, 30, 1);
    target.moveLink(LINK, new LinkMove(30, 4, 1, SOURCE_ID));
    for (int end = 10; end <= 40; end += 10) {
      source.runTo(end).snapshot();
      backUpBoth();
    }

    assertEquals(36, restore());
    assertEquals(1, firstRestoredOutput());
  }

  @Test
  void shouldEndBeforeAMoveBeyondTheSendersPoint() {
    source.runTo(8);
    deliver(1, 2, 1);
    target.moveLink(LINK, new LinkMove(2, 20, 0, SOURCE_ID));
    target.runTo(12);
    backUpBoth();

    assertEquals(7, restore());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndBeforeAMoveBackThatTheSendersBackupPrecedes(boolean isIdle) {
    source.runTo(9); // the backup has outputs 4 to 6, which are lost afterwards
    deliver(1, 6, 1);
    backUpBoth();
    target.moveLink(LINK, new LinkMove(6, 3, 1, SOURCE_ID)); // record 12
    if (isIdle) {
      target.runTo(20).snapshot();
    } else {
      deliver(4, 5, 2);
    }
    backUpBoth();

    assertEquals(11, restore(), "the source would deliver outputs 4 to 6 again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheOperationsAfterLostOutputsWhoseNumbersWereUsedAgain(boolean hasSnapshots) {
    loseOutputs();
    source.runTo(20);
    backUpBoth();
    if (hasSnapshots) {
      source.runTo(30).snapshot();
      target.runTo(15).snapshot();
      backUpBoth();
    }

    assertEquals(hasSnapshots ? 15 : 11, restore());
    assertContains(warnings, "LINK_STOPPED", RESUME);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 20})
  void shouldRestoreALinkThatWasStoppedByALoss(int sourceEnd) {
    loseOutputs();
    source.runTo(sourceEnd);
    target.runTo(50).snapshotAndPrune();
    backUpBoth();

    assertEquals(50, restore());
    assertContains(warnings, "LINK_STOPPED", RESUME);
  }

  @Test
  void shouldRestoreALinkThatWasStoppedByARecreatedSource() {
    target.moveLink(LINK, new LinkMove(0, 0, 0, Lineage.clusterId(6, 1)));
    deliver(1, 2, 1);
    target.runTo(50).snapshotAndPrune();
    source.runTo(20);
    backUpBoth();

    assertEquals(50, restore());
    assertContains(warnings, "LINK_STOPPED", RESUME);
  }

  @Test
  void shouldRestoreALinkThatWasStoppedByDeletedOutputs() {
    deliver(1, 2, 1);
    target.runTo(70);
    source.runTo(70).snapshot();
    source.outputs.force();
    source.outputs.prune(40);
    backUpBoth();

    assertEquals(70, restore());
    assertContains(warnings, "from number 3 on", RESUME);
    assertEquals(41, firstRestoredOutput());
  }

  @Test
  void shouldRefuseASenderWhoseBackupIsOnlyTooOld() {
    source.runTo(6);
    deliver(1, 40, 1);
    target.snapshotAndPrune();
    backUpBoth();

    BackupFixture.assertRefused("that of 'source' is too old", this::restore);
  }
}
