package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests failures of background snapshots, in simulated time. */
class SnapshotFailureTest implements SnapshotEvents {
  private static final int INTERVAL_RECORDS = 100;

  @TempDir private Path directory;
  private final List<String> failures = new ArrayList<>();
  private final List<String> retention = new ArrayList<>();
  private SnapshotFixture node;
  private SnapshotStore store;
  private SnapshotManager keeper;
  private long freeBytes = Long.MAX_VALUE;
  private int snapshotMib;
  private long nowNs;
  private long retainedBytes;
  private int instances;
  private boolean isRetentionBroken;

  /** The service step in which {@link #failure} is thrown. */
  private String failingStep = "";

  private Runnable failure;

  @Override
  public void onNotTaken(long sequence, String why) {
    failures.add(why);
  }

  @Override
  public void onRetentionFailed(String why) {
    retention.add("failed");
  }

  @Override
  public void onRetentionRecovered() {
    retention.add("recovered");
  }

  @BeforeEach
  void open() {
    node = new SnapshotFixture(directory, FlowKind.KEY_VALUES);
    store = new SnapshotStore(DiskWithSpace.of(() -> freeBytes), directory);
    var subject = new Snapshotter.Subject(Flaky::new, "test", SnapshotFixture.WINDOW, true);
    HeapGuard heap = new HeapGuard(new FakeHeap(), 0);
    keeper =
        new SnapshotManager(
            new Snapshotter(
                store,
                node,
                subject,
                Pacer.none(),
                heap,
                new SnapshotProof(store, this, () -> nowNs)),
            new Retention(store, node.journal(), 1, this::heldFrom, Pacer.none(), this),
            new SnapshotSchedule(INTERVAL_RECORDS, 0, 0, 0, 1),
            () -> 1,
            this,
            () -> nowNs);
    node.append(INTERVAL_RECORDS);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private long heldFrom() {
    if (isRetentionBroken) {
      throw new IllegalStateException("unexpected");
    }
    return Long.MAX_VALUE;
  }

  private void failIn(String step, RuntimeException exception) {
    failingStep = step;
    failure =
        () -> {
          throw exception;
        };
  }

  private void workAfter(long seconds) {
    nowNs += TimeUnit.SECONDS.toNanos(seconds);
    keeper.work();
  }

  private List<String> files() {
    return Stream.of(store.directory().toFile().list()).sorted().toList();
  }

  @Test
  void shouldFindNoSpaceOnACompletelyFullDisk() {
    freeBytes = 0;
    assertFalse(store.hasSpace(0));
  }

  @Test
  void shouldReportWhateverTheServiceThrowsAndKeepTheJournal() {
    node.append(1000); // fills a segment
    for (String step : List.of("constructor", "onOperation", "writeSnapshot")) {
      failIn(step, new IllegalStateException("broken " + step));
      workAfter(3600);
      for (Error error : List.of(new OutOfMemoryError(step), new StackOverflowError(step))) {
        failure =
            () -> {
              throw error;
            };
        workAfter(3600);
      }
      assertEquals(3, failures.size(), failures.toString());
      assertTrue(failures.stream().allMatch(why -> why.contains(step)), failures.toString());
      assertEquals(List.of(), files());
      assertEquals(1, node.firstSequence());
      failures.clear();
    }
    failingStep = "";
    workAfter(3600);
    assertEquals(node.committed(), store.newest().sequence());
    assertEquals(1001, node.firstSequence());
  }

  @Test
  void shouldDoubleTheDelayUpToFifteenMinutesWhateverTheLoad() {
    failIn("constructor", new IllegalStateException());
    workAfter(0);
    for (long delay : new long[] {5, 10, 20, 40, 80, 160, 320, 640, 900, 900}) {
      int before = failures.size();
      node.append(INTERVAL_RECORDS);
      workAfter(delay - 1);
      assertEquals(before, failures.size(), "retried before " + delay + " s");
      workAfter(1);
      assertEquals(before + 1, failures.size(), "not retried after " + delay + " s");
    }
  }

  @Test
  void shouldReturnToTheScheduleAfterASuccessfulRetry() {
    failIn("constructor", new IllegalStateException());
    workAfter(0);
    failingStep = "";
    workAfter(5);
    node.append(1);
    workAfter(3600);
    assertEquals(node.committed() - 1, store.newest().sequence());
    assertFalse(keeper.isOverdue());
    node.append(2 * INTERVAL_RECORDS);
    assertTrue(keeper.isOverdue());
  }

  @Test
  void shouldNotCreateAnInstanceThatCannotFitUnlessAnOperatorAsks() throws IOException {
    retainedBytes = 600 << 20;
    workAfter(0);
    assertEquals(0, instances);
    assertTrue(failures.get(0).contains("not expected to fit in the heap"), failures.toString());
    Files.createFile(store.directory().resolve(SnapshotManager.REQUEST_NAME));
    workAfter(0);
    assertEquals(List.of("s" + node.committed() + "-e1"), files());
  }

  @Test
  void shouldNotFillTheDiskThatTheJournalNeeds() {
    freeBytes = 322 << 20;
    snapshotMib = 100;
    workAfter(0);
    assertTrue(freeBytes >= 319 << 20, freeBytes + " bytes were left");
    assertEquals(List.of(), files());

    freeBytes = 319 << 20;
    workAfter(5);
    assertEquals(1, instances, "the second attempt must not start");
    assertEquals(2, failures.size());
    assertTrue(
        failures.stream().allMatch(why -> why.contains("less than 320 MiB free")),
        failures.toString());
  }

  @Test
  void shouldKeepACorruptSnapshotThatIsTheOnlyCopyOfPrunedRecords() throws IOException {
    node.append(1000);
    workAfter(0);
    Path only = store.list().get(0).path();
    Files.write(only, new byte[] {-1}, StandardOpenOption.WRITE);

    new Retention(store, node.journal(), 1, this::heldFrom, Pacer.none(), this).run();

    assertTrue(Files.exists(only));
  }

  @Test
  void shouldGiveTheOperatorTheReasonOfAFailedRequest() throws IOException {
    failIn("writeSnapshot", new IllegalStateException("a field cannot be written"));
    Files.createFile(store.directory().resolve(SnapshotManager.REQUEST_NAME));
    workAfter(0);
    assertEquals(List.of(SnapshotManager.FAILED_REQUEST_NAME), files());
    Path reason = store.directory().resolve(SnapshotManager.FAILED_REQUEST_NAME);
    assertTrue(Files.readString(reason).contains("a field cannot be written"));
  }

  @Test
  void shouldRetryFailedRetentionWithoutWaitingForTheNextSnapshot() {
    isRetentionBroken = true;
    workAfter(0);
    workAfter(4);
    isRetentionBroken = false;
    workAfter(1);
    assertEquals(List.of("failed", "recovered"), retention);
    node.append(INTERVAL_RECORDS);
    workAfter(0);
    assertEquals(2, retention.size(), "the recovery is reported once");
    assertEquals(List.of(), failures);
  }

  private final class Flaky implements ReplicatedService {
    Flaky() {
      instances++;
      step("constructor");
    }

    private void step(String name) {
      if (failingStep.equals(name)) {
        failure.run();
      }
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      step("onOperation");
      return 0;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      step("writeSnapshot");
      UnsafeBuffer frame = new UnsafeBuffer(new byte[64 << 10]);
      for (int i = 0; i < 16 * snapshotMib; i++) {
        output.frame(frame, 0, frame.capacity());
        freeBytes -= frame.capacity();
      }
    }

    @Override
    public void readSnapshot(SnapshotInput input) {}
  }

  private final class FakeHeap implements Heap {
    @Override
    public long maxBytes() {
      return 1 << 30;
    }

    @Override
    public long usedBytes() {
      return 0;
    }

    @Override
    public long retainedBytes() {
      return retainedBytes;
    }
  }
}
