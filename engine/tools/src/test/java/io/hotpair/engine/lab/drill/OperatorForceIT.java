package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.EpochStartDecoder;
import io.hotpair.journal.sbe.RecordKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster that has permanently lost a member waits until an operator forces the other node to
 * become primary.
 */
class OperatorForceIT {
  private static final String FORCED = Site.nameOf(0);
  private static final String LATE = Site.nameOf(1);
  private static final int OPERATIONS = 2_000;

  @TempDir private Path directory;
  private ProcessPair pair;
  private Site site;
  private ProcessFleet fleet;
  private PairObserver observer;

  @BeforeEach
  void startPair() throws IOException {
    Settings often =
        Settings.defaults()
            .with(Setting.WARM_UP, "off")
            .with(Setting.SNAPSHOT_OPERATIONS, OPERATIONS / 2)
            .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 1);
    pair = new ProcessPair(directory.resolve("pair"), often);
    site = pair.site();
    fleet = pair.fleet();
    observer = pair.observer();
    pair.startAll();
  }

  @AfterEach
  void endPair() throws InterruptedException {
    pair.close();
  }

  @Test
  void shouldWaitForTheMissingMemberUntilForcedAndTakeItBackLater()
      throws IOException, InterruptedException {
    serveWithNode1Alone();
    killAll();
    Callable<Boolean> isWaiting = since("waitingFor", event -> true);
    fleet.start(Site.WATCHDOG);
    fleet.start(FORCED);
    pair.await("the watchdog waits for node 1", isWaiting);
    assertNotEquals("primary", observer.role(0));

    String plan = OperatorCommand.run(pair, 1, "promote");
    assertTrue(plan.contains("node 1 does not respond") && plan.contains(" is LOST."), plan);
    String version = OperatorCommand.versionToConfirm(plan, "--node 0");
    String wrong = OperatorCommand.run(pair, 1, "promote", "--yes", "1");
    assertTrue(wrong.contains("made for view 1, but the current view is " + version), wrong);
    Callable<Boolean> isForced = since("forced", event -> true);
    String done = OperatorCommand.run(pair, 0, "promote", "--node", "0", "--yes", version);
    assertTrue(done.matches("(?s).*WARNING: .* LOST.* Node 0 was forced.*"), done);
    pair.await("the force is on record", isForced);
    pair.await("node 0 is primary", () -> observer.role(0).equals("primary"));
    LoggedEvent forced =
        observer.events().stream().filter(event -> event.is("forced")).findFirst().orElseThrow();
    assertTrue(forced.text("mayBeLost").contains("Node 1 has not reported"), forced.toString());
    String again = OperatorCommand.run(pair, 1, "promote", "--node", "0", "--yes", version);
    assertTrue(again.contains("not promoted: the watchdog is not blocked"), again);

    Callable<Boolean> isGivenUp = since("historyGivenUp", event -> true);
    fleet.start(LATE);
    pair.await("node 1 gives up what only it had", isGivenUp);
    pair.await("node 1 is hot again", observer::isFullyRedundant);
    assertEquals(List.of(false, true), areEpochsForced(FORCED), "journal of " + FORCED);
    assertEquals(List.of(false, true), areEpochsForced(LATE), "journal of " + LATE);
  }

  /** Returns the forced flag of each EpochStart record in a node's journal. */
  private List<Boolean> areEpochsForced(String name) {
    JournalReader journal = JournalReader.open(pair.directoryOf(name));
    RecordFlyweight record = new RecordFlyweight();
    EpochStartDecoder start = new EpochStartDecoder();
    List<Boolean> forced = new ArrayList<>();
    try (JournalCursor cursor = journal.cursor(1)) {
      while (cursor.next()) {
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        if (record.kind() == RecordKind.EPOCH_START) {
          start.wrap(
              record.buffer(),
              record.payloadOffset(),
              EpochStartDecoder.BLOCK_LENGTH,
              EpochStartDecoder.SCHEMA_VERSION);
          forced.add(start.isForced() == 1);
        }
      }
    }
    return forced;
  }

  /** Lets node 1 commit operations alone, and waits until it has a snapshot. */
  private void serveWithNode1Alone() throws IOException, InterruptedException {
    fleet.process(FORCED).kill();
    List<String> load = site.clientCommand("load", "--count", Integer.toString(OPERATIONS));
    ChildProcess client = ChildProcess.start("client", load, directory.resolve("load.out"));
    assertTrue(client.awaitEnd(60_000), "the client ends");
    assertEquals(0, client.exitCode(), client.lastLine());
    SnapshotStore snapshots = new SnapshotStore(pair.directoryOf(LATE));
    pair.await("a snapshot of node 1", () -> !snapshots.list().isEmpty());
  }

  private void killAll() throws InterruptedException {
    for (ChildProcess process : fleet.all()) {
      process.kill();
      assertTrue(process.awaitEnd(10_000), process.name() + " is dead");
    }
    observer.poll();
    site.pair().nodeIds().forEach(id -> observer.onGone(id, System.nanoTime()));
  }

  private Callable<Boolean> since(String name, Predicate<LoggedEvent> condition) {
    long fromNs = System.nanoTime();
    return () ->
        observer.events().stream()
            .anyMatch(event -> event.atNs() >= fromNs && event.is(name) && condition.test(event));
  }
}
