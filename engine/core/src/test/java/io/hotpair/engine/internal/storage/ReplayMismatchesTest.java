package io.hotpair.engine.internal.storage;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.snapshot.BaselineFile;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.engine.kernel.state.ReplacedRecords;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The build "earlier" has stored a snapshot and two later digests. Other builds differ (S9). */
class ReplayMismatchesTest {
  private StoredNode host;
  private MismatchFile file;
  private long snapshot;

  @BeforeEach
  void launchEarlierBuild(@TempDir Path root) throws IOException {
    host = new StoredNode(root);
    file = new MismatchFile(LocalDisk.INSTANCE, host.directory);
    host.launch("earlier", 1);
    host.lead();
    snapshot = host.add(StoredNode.SNAPSHOT_RECORDS);
    assertEquals(snapshot, host.runSnapshots());
    storeDigestAfter(0);
    storeDigestAfter(1);
    storeDigestAfter(1);
  }

  @AfterEach
  void stop() {
    host.close();
  }

  private void storeDigestAfter(int operations) {
    host.add(operations);
    host.files.digests().storeLast(host.node);
  }

  private Throwable failureOf(Executable replay) {
    return host.repair.onFailure(assertThrows(ReplayMismatchException.class, replay));
  }

  private MismatchFile.Mismatch stored() throws IOException {
    return file.read().orElseThrow();
  }

  @Test
  void shouldNotAwaitTheStartOfAnEpochThatItsSnapshotContains() {
    long lossEpoch = host.node.lossEpoch().stated();
    assertTrue(lossEpoch > 0);
    host.launch("rebuilt", 1);

    host.node.lossEpoch().awaitStartOf(host.files.journal().epochs().lastEpoch());

    assertEquals(lossEpoch, host.node.lossEpoch().stated());
  }

  @Test
  void shouldStopAPrimaryUntilAnOperatorAcceptsItsResults() throws IOException {
    host.launch("changed", 2);
    Throwable failure = failureOf(host::lead);
    assertInstanceOf(ReplayMismatchException.class, failure);
    assertContains(failure.getMessage(), "accept-replay '" + host.directory + "' " + stored().id());
    assertEquals(List.of(NoticeCode.REPLAY_MISMATCH), host.noticeCodes());

    host.launch("changed", 2);
    file.accept(stored(), "a fix");
    failureOf(host::lead);
    assertEquals("a fix", stored().acceptedWhy(), "a decision during a launch is kept");

    host.isPeerServing = true;
    host.launch("changed", 2);
    assertEquals(Optional.empty(), file.read());
    assertEquals(Set.of(snapshot), DigestFile.read(host.directory).keySet());
    assertEquals(snapshot, BaselineFile.read(host.files.snapshots().store).sequence());
    assertEquals(List.of(), host.noticeCodes());
    assertTrue(host.events.containsAll(List.of("replayMismatch", "replayAccepted")));

    host.files.digests().storeLast(host.node);
    host.launch("rebuilt", 2);
    assertEquals(0, host.node.lossEpoch().stated(), "no other build hides the new results");
    host.lead();
    assertEquals(host.files.journal().epochs().lastEpoch(), host.node.lossEpoch().stated());
    assertEquals(
        List.of(new ReplacedRecords.Range(snapshot + 1, snapshot + 2)),
        host.node.lossEpoch().replaced().ranges());
    host.files.digests().onDuty(host.node);
    assertFalse(Files.exists(host.directory.resolve("REPLACED")));

    host.launch("rebuilt", 2);
    host.leadWithoutApplying();
    assertEquals(0, host.node.lossEpoch().stated(), "the replay has not reached the report");
  }

  @Test
  void shouldNotApplyADecisionToAnotherBuild() throws IOException {
    host.launch("changed", 2);
    failureOf(host::lead);
    file.accept(stored(), "a fix");

    host.launch("other", 2);
    failureOf(host::lead);

    assertEquals("other", stored().build());
    assertNull(stored().acceptedWhy());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldForgetAMismatchOnlyOnceAReplayHasMatched(boolean isShutdown) throws IOException {
    host.launch("changed", 2);
    failureOf(host::lead);
    host.isPeerServing = true;
    host.launch("earlier", 1);
    NodeDigests digests = host.files.digests();
    Consumer<Node> duty = isShutdown ? digests::storeLast : digests::onDuty;

    duty.accept(host.node);
    assertEquals(snapshot + 1, stored().sequence());

    host.lead();
    duty.accept(host.node);
    assertEquals(Optional.empty(), file.read());
  }

  @Test
  void shouldNotRepairAMismatchEvenIfAPeerServes() {
    host.isPeerServing = true;
    for (int launch = 0; launch < 2; launch++) {
      host.launch("changed", 2);

      assertInstanceOf(ReplayMismatchException.class, failureOf(host::join));
      assertEquals(snapshot + 2, host.files.journal().lastSequence());
    }
  }

  @Test
  void shouldRememberAMismatchAcrossARepairOfCorruptFiles() throws IOException {
    host.launch("changed", 2);
    failureOf(host::join);
    long last = host.files.journal().lastSequence();
    host.repair.onFailure(new RepairNeededException(new IOException("corrupt"), false));
    host.isPeerServing = true;

    host.launch("changed", 2);
    host.files.digests().onDuty(host.node);

    assertEquals(0, host.files.journal().lastSequence());
    assertEquals(new Position(1, last), host.files.abandonedEnd());
    assertEquals(snapshot + 1, stored().sequence());
  }

  @Test
  void shouldNotLaunchIfTheDecisionCannotBeRead() throws IOException {
    Files.createDirectories(host.directory.resolve(MismatchFile.NAME).resolve("obstacle"));

    assertFails(JournalException.class, () -> host.launch("earlier", 1), host.directory.toString());
  }
}
