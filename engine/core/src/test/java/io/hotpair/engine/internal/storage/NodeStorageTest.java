package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.ServiceBuild;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.outputs.HeldOutputs;
import io.hotpair.engine.replica.SummingService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a running node stores digests and snapshots. */
class NodeStorageTest {
  private StoredNode host;

  @BeforeEach
  void launch(@TempDir Path root) throws IOException {
    host = new StoredNode(root);
    host.launch("a", 1);
    assertFalse(host.files.hasRecordsToReplay());
    host.lead();
  }

  @AfterEach
  void stop() {
    host.close();
  }

  private List<Long> digests() throws IOException {
    Limit limit = Capacities.PRODUCTION.get(Capacity.STORED_DIGESTS);
    return new DigestFile(LocalDisk.INSTANCE, host.directory, limit)
        .entries().stream().map(StoredDigest::sequence).toList();
  }

  private long addAndRun(Upkeep upkeep, int operations) {
    long last = host.add(operations);
    upkeep.doWork();
    host.node.apply();
    return last;
  }

  @Test
  void shouldStoreADigestEachSecondUnderLoadAndOnceWhenQuiet() throws IOException {
    Upkeep upkeep = new Upkeep(host.settings, host.files, host.node, host.log);
    long first = addAndRun(upkeep, 1);
    addAndRun(upkeep, 1);
    host.storageNs += TimeUnit.SECONDS.toNanos(1);
    long second = addAndRun(upkeep, 1);
    addAndRun(upkeep, 1);
    long last = addAndRun(upkeep, 1);
    assertEquals(List.of(first, second), digests());

    addAndRun(upkeep, 0);
    addAndRun(upkeep, 0);
    upkeep.doWork();
    assertEquals(List.of(first, second, last), digests());

    Files.delete(host.directory.resolve(DigestFile.NAME));
    upkeep.doWork();
    assertEquals(List.of(last), digests());
  }

  @Test
  void shouldStoreTheLastDigestOnAnInterruptedThread() throws IOException {
    long last = host.add(1);

    Thread.currentThread().interrupt();
    host.files.digests().storeLast(host.node);

    assertTrue(Thread.interrupted());
    assertEquals(List.of(last), digests());
  }

  @Test
  void shouldLaunchIfTheDigestsCannotBeRead() throws IOException {
    Files.createDirectories(host.directory.resolve(DigestFile.NAME).resolve("obstacle"));

    host.launch("a", 1);

    assertTrue(host.events.contains("digestsNotRead"));
    assertTrue(host.files.hasRecordsToReplay());
  }

  @Test
  void shouldLeaveNothingToReplayAfterTheLastSnapshot() {
    assertEquals(host.add(StoredNode.SNAPSHOT_RECORDS), host.runSnapshots());
    long last = host.add(StoredNode.SNAPSHOT_RECORDS);

    host.files.snapshots().takeLast(host.node);

    host.launch("a", 1);
    assertEquals(last, host.node.applied());
    assertFalse(host.files.hasRecordsToReplay());
  }

  @Test
  void shouldPostponeAJoiningReplicasSnapshotUnlessItsSiteIsInactive() {
    long last = host.add(StoredNode.SNAPSHOT_RECORDS);
    host.launch("a", 1);
    host.join();
    assertEquals(0, host.runSnapshots());

    host.node.sharedRole().set(NodeRole.INACTIVE, 0, false, false);

    assertEquals(last, host.runSnapshots());
  }

  @Test
  void shouldBoundTheSnapshotsOfANodeThatOnlyInstallsThem() throws IOException {
    host.hasFactory = false;
    host.launch("a", 1);
    NodeSnapshots snapshots = host.files.snapshots();
    Path directory = snapshots.store.directory();
    Path obstacle = Files.createDirectories(directory.resolve("s10-e1/obstacle"));
    for (String name : List.of("s20-e1", "s30-e1", "s40-e1")) {
      Files.createFile(directory.resolve(name));
    }

    snapshots.onInstalled(40);
    host.runSnapshots();
    assertEquals(List.of(NoticeCode.RETENTION_FAILED), host.noticeCodes());

    Files.delete(obstacle);
    snapshots.onInstalled(40);
    host.runSnapshots();
    assertEquals(List.of(), host.noticeCodes());
    assertEquals(
        List.of(40L, 30L),
        snapshots.store.list().stream().map(SnapshotStore.Entry::sequence).toList());
  }

  @Test
  void shouldAskOnlyForARelaunchIfTheHeldOutputsOverflow() throws ReflectiveOperationException {
    var overflow = HeldOutputs.OverflowException.class.getDeclaredConstructor(long.class);
    overflow.setAccessible(true);

    assertInstanceOf(RepairNeededException.class, host.repair.onFailure(overflow.newInstance(7L)));

    assertFalse(Files.exists(host.directory.resolve(StorageRepair.REQUEST_NAME)));
  }

  @Test
  void shouldIdentifyTheBuildByTheServicesCode() {
    assertEquals(ServiceBuild.fingerprint(SummingService.class), host.storage.build());
  }
}
