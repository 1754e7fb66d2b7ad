package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kv.KeyValueCommands;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.operator.inspect.Comparison;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills the disks of a cluster of real processes. Each node has its own small disk. The test is
 * skipped unless it runs as root.
 */
class LowDiskIT {
  private static final long TIMEOUT_MS = Await.PROCESSES.timeout().toMillis();
  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long MIB = 1 << 20;
  private static final long DISK_BYTES = 480 * MIB;
  private static final long LOW_BYTES = 350 * MIB;

  /** Below the low-disk threshold, but above the 256 MiB that a journal keeps free. */
  private static final long LOW_FREE_BYTES = 310 * MIB;

  /**
   * Below the space that a journal keeps free. Without that reserve, writing to a mapped page on a
   * full disk would crash the process.
   */
  private static final long FULL_FREE_BYTES = 120 * MIB;

  private static final int WINDOW = 256;

  @TempDir private Path directory;
  private final List<TmpfsDisk> disks = new ArrayList<>();
  private final KeyValueCommands commands = new KeyValueCommands();
  private final UnsafeBuffer key = new UnsafeBuffer(new byte[8]);
  private final UnsafeBuffer value = new UnsafeBuffer(new byte[1000]);
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[2048]);
  private final AnswerCounter answers = new AnswerCounter();
  private ProcessPair pair;
  private Site site;
  private ProcessFleet fleet;
  private PairObserver observer;
  private HotpairClient client;
  private long offered;

  @BeforeEach
  void startPair() throws IOException {
    Settings settings =
        Settings.defaults()
            .with(Setting.WARM_UP, "failover")
            .with(Setting.SERVICE, "kv")
            .with(Setting.DISK_LOW_BYTES, LOW_BYTES)
            .with(Setting.SESSION_TIMEOUT_MS, TIMEOUT_MS);
    pair = new ProcessPair(directory.resolve("pair"), settings);
    site = pair.site();
    fleet = pair.fleet();
    observer = pair.observer();
    for (int nodeId : site.pair().nodeIds()) {
      Optional<TmpfsDisk> disk = TmpfsDisk.mount(pair.directoryOf(Site.nameOf(nodeId)), DISK_BYTES);
      assumeTrue(disk.isPresent(), "skipped: a disk can be mounted by root only");
      disks.add(disk.get());
    }
    pair.startAll();
    client = HotpairClient.connect(new ClientContext().settings(pair.settings()).listener(answers));
    client.awaitOpen(TIMEOUT_MS);
  }

  @AfterEach
  void endPair() throws InterruptedException {
    CloseHelper.quietClose(client);
    pair.close();
    disks.forEach(TmpfsDisk::close);
  }

  @Test
  void shouldPauseIntakeWhileThePrimarysDiskIsLow() throws IOException, InterruptedException {
    putAndAwait(500);
    TmpfsDisk disk = disks.get(observer.primary());
    disk.fillUpTo(LOW_FREE_BYTES);
    await("the primary says that its disk is low", () -> count("diskLow") == 1);
    for (int i = 0; i < 100; i++) {
      put();
    }
    long startNs = System.nanoTime();
    while (System.nanoTime() - startNs < QUIET_NS) {
      client.poll();
    }
    assertEquals(500, answers.count(), "nothing is taken");
    await("the client receives the reason", () -> client.standstill() != null);
    assertTrue(client.standstill().contains("free on the disk"), client.standstill());
    assertTrue(observer.isFullyRedundant(), "nobody leaves the view for that");

    disk.makeRoom();
    await("the primary says that there is room", () -> count("diskEnough") == 1);
    await("what waited is answered", () -> answers.count() == offered);
    putAndAwait(100);
    assertJournalsAreEqual();
  }

  @Test
  void shouldServeWithoutAStandbyWhoseDiskIsFullAndLetItRejoin()
      throws IOException, InterruptedException {
    putAndAwait(500);
    fillUpAndMakeRoom(observer.otherThan(observer.primary()));
  }

  @Test
  void shouldFailOverFromAPrimaryWhoseDiskIsFullAndLetItRejoin()
      throws IOException, InterruptedException {
    putAndAwait(500);
    fillUpAndMakeRoom(observer.primary());
  }

  private void fillUpAndMakeRoom(int full) throws IOException, InterruptedException {
    ChildProcess process = fleet.process(Site.nameOf(full));
    disks.get(full).fillUpTo(FULL_FREE_BYTES);
    Await.BUSY
        .within(Await.PROCESSES.timeout())
        .until(
            () -> "it stops itself: " + process.name(),
            this::putWhereThereIsRoom,
            () -> !process.isAlive());
    assertEquals(1, process.exitCode(), process.lastLine());
    String said = process.lastLine();
    assertTrue(said.contains("bytes are free on the disk") && said.contains("restart"), said);
    observer.poll();
    observer.onGone(full, System.nanoTime());
    await("all is answered without it", () -> answers.count() == offered);
    putAndAwait(500);

    disks.get(full).makeRoom();
    fleet.start(process.name());
    await("it is hot again", observer::isFullyRedundant);
    putAndAwait(500);
    assertJournalsAreEqual();
  }

  private void assertJournalsAreEqual() throws InterruptedException {
    client.close();
    fleet.end(Site.WATCHDOG);
    for (int nodeId : site.pair().nodeIds()) {
      fleet.end(Site.nameOf(nodeId));
    }
    List<Comparison> journals = NodeEvidence.compare(site.pair());
    assertEquals(Optional.empty(), NodeEvidence.difference(journals, Long.MAX_VALUE));
    assertTrue(journals.get(0).last() >= offered, "every operation is there");
  }

  private void putAndAwait(int count) {
    for (int left = count; left > 0; ) {
      left -= putWhereThereIsRoom();
    }
    await("all is answered", () -> answers.count() == offered);
  }

  private int putWhereThereIsRoom() {
    client.poll();
    return offered - answers.count() < WINDOW && put() ? 1 : 0;
  }

  private boolean put() {
    key.putLong(0, offered);
    int length = commands.put(operation, 0, key, 0, key.capacity(), value, 0, value.capacity());
    boolean isTaken = client.offer(operation, 0, length) > 0;
    offered += isTaken ? 1 : 0;
    return isTaken;
  }

  private long count(String name) {
    return observer.events().stream().filter(event -> event.is(name)).count();
  }

  private void await(String what, Callable<Boolean> check) {
    pair.await(what, check, client::poll);
  }
}
