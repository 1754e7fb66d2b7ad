package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.state.ReplicatedState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the snapshot proof on a node that is short of memory (S6). */
class ProofMemoryTest extends ProofHarness {
  private Error pruningFailure;

  @Override
  public void onPruned(long firstSequence) {
    if (pruningFailure != null) {
      throw pruningFailure;
    }
  }

  @Override
  public void onRetentionFailed(String why) {
    events.add("cleanup failed");
  }

  @Test
  void shouldProveOncePerLaunchAndServiceVersion() {
    launch(Mistake.NONE);
    for (int i = 0; i < 5; i++) {
      appendAndWork();
    }
    assertEquals(List.of("proven", "taken", "taken", "taken", "taken", "taken"), events);
    assertEquals(2, instances.size());
    assertEquals(5001, node.firstSequence());
    assertEquals(List.of("s" + committed() + "-e1"), files());

    events.clear();
    node.maker.rules(ReplicatedState.RULES, 2);
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proven", "taken", "taken"), events);
    assertEquals(3, instances.size());
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void shouldStoreAndPruneNothingAfterAFailedProof(Mistake build) {
    launch(build);
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed"), events);
    assertEquals(2, instances.size(), "a retry would leak, and could pass by chance");
    assertEquals(List.of(), files());
    assertEquals(1, node.firstSequence());
    assertFalse(manager.allowsLastSnapshot());
  }

  @Test
  void shouldNotRelyOnTheProofOfAnIdleCluster() {
    launch(Mistake.EMPTY_SNAPSHOT);
    request();
    node.maker.session(3);
    request();
    assertEquals(2, instances.size());
    appendAndWork();
    assertEquals(List.of("proven", "taken", "taken", "proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldBoundTheTrialsThatNoOperationFollows() {
    launch(Mistake.NONE);
    for (int i = 0; i < 5; i++) {
      node.append(1);
      request();
    }
    assertEquals(4, instances.size());
    assertEquals(committed(), node.store.newest().sequence());
  }

  @Test
  void shouldFailTheProofIfTheFreshInstanceLacksHeapAndPassOnARetry() {
    launch(Mistake.NONE, inATightHeap(Freeing::new));
    onRead =
        () -> {
          throw new OutOfMemoryError("Java heap space");
        };
    appendAndWork();
    assertFalse(manager.allowsLastSnapshot());
    assertEquals(1, node.firstSequence());
    onRead = () -> {};
    work();
    assertEquals(List.of("proof failed", "proven", "taken"), events);
    assertEquals(1001, node.firstSequence());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldWaiveAfterAFailureOnlyOnceAProofHasPassedOrTheVersionHasChanged(boolean isUpgraded) {
    launch(Mistake.READ_THROWS);
    appendAndWork();
    restart(Mistake.NONE, inATightHeap(Counter::new));
    appendAndWork();
    assertEquals(List.of("proof failed", "not taken"), events);
    assertEquals(1, node.firstSequence());

    if (isUpgraded) {
      node.maker.rules(ReplicatedState.RULES, 2);
    } else {
      restart(Mistake.NONE, Freeing::new);
      appendAndWork();
    }
    events.clear();
    restart(Mistake.NONE, Counter::new);
    appendAndWork();
    assertEquals(List.of("waived", "taken"), events);
    assertFalse(Files.exists(directory.resolve("PROOF")));
  }

  @Test
  void shouldNotWaiveIfTheNoteOfAFailureIsDamaged() throws IOException {
    Files.writeString(directory.resolve("PROOF"), "?");
    launch(Mistake.NONE, inATightHeap(Counter::new));
    appendAndWork();
    assertEquals(List.of("not taken"), events);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Java heap space", "Cannot reserve 2000000000 bytes of direct buffer memory"})
  void shouldFailTheProofIfARestoreExhaustsAmpleMemory(String message) {
    launch(Mistake.NONE);
    directShare = () -> 0.5;
    onRead =
        () -> {
          directShare = () -> 0.75; // three instances, with four times the size of the state
          throw new OutOfMemoryError(message);
        };
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed", "not taken"), events, "the retry has no room to begin");
    assertEquals(1, node.firstSequence());
  }

  @Test
  void shouldDropAnInstanceThatLeavesNoHeapForReportingItsFailure() {
    launch(Mistake.NONE, Freeing::new);
    onRead =
        () -> {
          discardFailure =
              new IllegalStateException() {
                @Override
                public String getMessage() {
                  throw new OutOfMemoryError();
                }
              };
          throw new OutOfMemoryError();
        };
    appendAndWork();
    manager.onInstalled(committed());
    assertEquals(List.of("proof failed"), events);
    assertEquals(2, discarded, "an instance that was kept would be discarded again");
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldKeepTheVerdictIfLoggingRunsOutOfHeap(Error full) {
    node.maker.rules(ReplicatedState.RULES, 1);
    storeUnproven(Mistake.EMPTY_SNAPSHOT);
    launch(Mistake.EMPTY_SNAPSHOT);
    logFailure = full;
    work();
    assertEquals(List.of("proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldKeepTheVerdictIfDiscardingRunsOutOfHeap(Error full) {
    launch(Mistake.EMPTY_SNAPSHOT);
    LongSupplier failingOnce =
        () -> {
          retainedBytes = () -> 0;
          throw full;
        };
    onRead = () -> retainedBytes = failingOnce;
    appendAndWork();
    appendAndWork();
    assertEquals(List.of("proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldKeepRunningIfPruningRunsOutOfHeap(Error full) {
    launch(Mistake.NONE);
    pruningFailure = full;
    appendAndWork();
    assertEquals(List.of("proven", "taken", "cleanup failed"), events);
  }

  @Test
  void shouldStopIfPruningMeetsALostVolume() {
    launch(Mistake.NONE);
    pruningFailure = new InternalError("a fault occurred in an unsafe memory access operation");
    assertThrows(InternalError.class, this::appendAndWork);
  }

  @Test
  void shouldRetryALackOfMemoryOnlyTwice() {
    launch(Mistake.NONE, Freeing::new);
    directShare = () -> 0.8;
    onRead =
        () -> {
          throw new OutOfMemoryError("Cannot reserve 9 bytes of direct buffer memory");
        };
    for (int i = 0; i < 5; i++) {
      appendAndWork();
    }
    assertEquals(List.of("proof failed", "proof failed", "proof failed"), events);
    assertEquals(1, node.firstSequence());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReplaceTheInstanceInATightHeapOnlyIfTheServiceFreesIt(boolean isFreeing) {
    launch(Mistake.NONE, inATightHeap(isFreeing ? Freeing::new : Counter::new));
    appendAndWork();
    appendAndWork();
    assertEquals(isFreeing ? 2 : 1, instances.size());
    assertEquals(isFreeing, events.contains("proven"));
    assertEquals(!isFreeing, events.contains("waived"));
    assertEquals(2001, node.firstSequence());
  }

  @Test
  @Tag("slow")
  void shouldLetGoOfTheFirstInstanceBeforeTheFreshOneRestores() {
    launch(Mistake.NONE);
    onRead =
        () -> {
          System.gc();
          events.add("first is collected: " + instances.get(0).refersTo(null));
        };
    appendAndWork();
    assertEquals(List.of("first is collected: true", "proven", "taken"), events);
  }

  @Test
  void shouldProveHourlyIfTheServiceFreesItsInstances() {
    launch(Mistake.NONE, Freeing::new);
    for (int i = 0; i < 4; i++) {
      appendAndWork();
      assertEquals(instances.size() - 1, discarded);
    }
    assertEquals(List.of("proven", "taken", "taken", "taken", "proven", "taken"), events);
    manager.onInstalled(committed());
    manager.onInstalled(committed());
    assertEquals(3, discarded);
  }

  @Test
  void shouldMakeRoomForAProofOnADiskThatAWaivedHistoryHasFilled() {
    launchKeepingHistory(inATightHeap(Counter::new), LocalDisk.INSTANCE);
    for (int i = 0; i < 6; i++) {
      appendAndWork();
    }
    assertTrue(events.contains("waived"), events.toString());
    assertEquals(1, node.firstSequence());
    int stored = node.store.list().size();
    long room = 320 * MIB + node.store.newest().length();

    Disk full = DiskWithSpace.of(() -> node.store.list().size() < stored ? room + MIB : room - 1);
    launchKeepingHistory(Freeing::new, full);
    appendAndWork();

    assertTrue(node.firstSequence() > 1, events.toString());
  }

  private void launchKeepingHistory(Supplier<Counter> services, Disk disk) {
    node.store = new SnapshotStore(disk, directory);
    Limit least =
        Capacities.PRODUCTION
            .with(Capacity.LEAST_HISTORY_BYTES, 1)
            .get(Capacity.LEAST_HISTORY_BYTES);
    budget = new HistoryBudget(() -> disk.freeBytes(directory) - 1024 * MIB, 0, least, () -> nowNs);
    launch(Mistake.NONE, services);
  }

  @Test
  void shouldKeepTrustingProvenSnapshotsIfARepeatedProofLacksHeap() {
    launch(Mistake.NONE, Freeing::new);
    for (int i = 0; i < 3; i++) {
      appendAndWork();
    }
    onRead =
        () -> {
          throw new OutOfMemoryError("Java heap space");
        };
    appendAndWork();

    assertFalse(manager.allowsLastSnapshot());
    assertFalse(node.store.openProof.isSuspect(node.store.newest().sequence() - 2L * RECORDS));
    assertTrue(node.store.openProof.hasSuspects());
  }
}
