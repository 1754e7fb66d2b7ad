package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.OwnedServices;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which instance reads a peer's snapshot, on a node that already has a state (S8). */
@Tag("slow")
class PeerSnapshotInstanceTest {
  private static final int COUNT = 2000;

  @TempDir private Path directory;
  private final List<WeakReference<Counter>> created = new CopyOnWriteArrayList<>();
  private final AtomicInteger restoresIntoUsed = new AtomicInteger();
  private volatile boolean isUncleared;
  private final AtomicInteger inUse = new AtomicInteger();

  @ParameterizedTest
  @CsvSource({"true, shared", "true, dedicated", "false, shared"})
  void shouldReplaceOnlyAnInstanceThatNoApplicationCanHold(boolean isOwned, String threads)
      throws IOException {
    Supplier<ReplicatedService> services = isOwned ? new OwnedServices(Counter::new) : Counter::new;
    TallyLoad load = new TallyLoad();
    try (PairHarness pair =
            new PairHarness(directory, services, it -> pruning(it).with(Setting.THREADS, threads))
                .startAll();
        HotpairClient client = pair.connect(load)) {
      int standby = leaveStandbyBehind(pair, client, load);

      int serving = created.size();
      pair.start(standby);
      await("the standby is hot again", client::poll, pair::isWhole);
      load.offer(client, 100);
      load.awaitAnswers(client);

      assertTrue(pair.hasEvent(standby, "snapshotInstalled"));
      assertEquals(isOwned ? 0 : 1, restoresIntoUsed.get());
      if (isOwned) {
        await("the first instance is garbage", client::poll, () -> isCollected(serving));
      }
      pair.stopInSameState(client);
    }
    assertEquals(0, inUse.get(), "every instance is discarded once");
  }

  @Test
  void shouldStopIfAUsedInstanceKeepsStateAndJoinWithANewOne() throws IOException {
    isUncleared = true;
    TallyLoad load = new TallyLoad();
    try (PairHarness pair =
            new PairHarness(directory, Counter::new, PeerSnapshotInstanceTest::pruning).startAll();
        HotpairClient client = pair.connect(load)) {
      int standby = leaveStandbyBehind(pair, client, load);

      pair.start(standby);
      await("the standby's stop", client::poll, () -> pair.failure(standby) != null);
      assertContains(pair.failure(standby).getMessage(), "kept part of its earlier state");

      pair.stop(standby);
      pair.start(standby);
      await("the standby is hot again", client::poll, pair::isWhole);
      load.offer(client, 100);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }

  private static int leaveStandbyBehind(PairHarness pair, HotpairClient client, TallyLoad load)
      throws IOException {
    await("both nodes are hot", client::poll, pair::isWhole);
    int standby = 1 - pair.primary();
    load.offer(client, COUNT);
    load.awaitAnswers(client);
    await("the standby has a snapshot", client::poll, () -> pair.firstSequence(standby) > 1);
    pair.stop(standby);
    load.offer(client, 2 * COUNT);
    load.awaitAnswers(client);
    await("the primary prunes", client::poll, () -> pair.firstSequence(1 - standby) > 2 * COUNT);
    return standby;
  }

  private boolean isCollected(int instance) {
    System.gc();
    return created.get(instance).refersTo(null);
  }

  private static Settings pruning(Settings settings) {
    return settings
        .with(Setting.JOURNAL_SEGMENT_RECORDS, 500)
        .with(Setting.RETENTION_HOLD_RECORDS, 0)
        .with(Setting.SNAPSHOT_OPERATIONS, 500)
        .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 1)
        .with(Setting.SNAPSHOT_KEEP, 1)
        .with(Setting.SNAPSHOT_CPU_PERCENT, 100)
        .with(Setting.DIGEST_INTERVAL, 256)
        .with(Setting.SESSION_TIMEOUT_MS, 600_000);
  }

  /** Its outputs depend on all that a new instance must get again: onStart, and its version. */
  private final class Counter implements ReplicatedService {
    private Outputs outputs;
    private int version = 1;
    private long count;

    Counter() {
      created.add(new WeakReference<>(this));
      inUse.incrementAndGet();
    }

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("counts");
      outputs.buffer().putLong(0, 42);
      assertEquals(0, outputs.toStream(1, Long.BYTES));
    }

    @Override
    public int rulesVersion() {
      return 2;
    }

    @Override
    public void onRulesVersion(int next) {
      version = next;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      outputs.buffer().putLong(Long.BYTES, version);
      outputs.toStream(1, 2 * Long.BYTES);
      answer.putLong(0, ++count);
      return Long.BYTES;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
      frame.putLong(0, count);
      output.frame(frame, 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      restoresIntoUsed.addAndGet(count == 0 ? 0 : 1);
      input.poll(
          (buffer, offset, length) -> count = (isUncleared ? count : 0) + buffer.getLong(offset));
    }

    @Override
    public void onInstanceDiscarded() {
      inUse.decrementAndGet();
    }
  }
}
