package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.EarlierRelease;
import io.hotpair.engine.internal.snapshot.OperationSkipper;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.StrictListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An operation that makes the service throw stops the cluster, until an operator skips the
 * operation.
 */
@Tag("slow")
class OperationSkipperTest implements StrictListener {
  private static final long POISON = -1;
  private static final long POISONED_TIMER = 7;
  private static final long SKIP_BONUS = 1000;
  private static final int OPERATIONS = 50;

  private static final long SKIPPED = Long.MIN_VALUE;

  @TempDir private Path directory;
  private final NavigableSet<Long> poisoned = new ConcurrentSkipListSet<>();
  private final LongArrayList answers = new LongArrayList();
  private final UnsafeBuffer operation = new UnsafeBuffer(new byte[Long.BYTES]);

  private volatile boolean isFixed;
  private PairHarness pair;
  private HotpairClient client;

  /**
   * Sums operations, and publishes each sum. For the poison operation, it changes half of its state
   * and then throws.
   */
  private final class Fragile extends LongStateService {
    private ServiceContext timers;
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      timers = context;
      outputs = context.outputs("sums");
    }

    @Override
    public int onOperation(Operation given, MutableDirectBuffer answer) {
      long value = given.buffer().getLong(given.offset());
      state += value;
      outputs.buffer().putLong(0, state);
      outputs.toStream(1, Long.BYTES);
      if (value == POISON) {
        poisoned.add(given.sequence());
        if (!isFixed) {
          throw new IllegalStateException("a poisonous value");
        }
      }
      if (value == POISONED_TIMER) {
        timers.scheduleTimer(value, given.timestampNs());
      }
      answer.putLong(0, state);
      return Long.BYTES;
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {
      state = 0;
      throw new IllegalStateException("a poisonous timer");
    }

    @Override
    public void onSkipped(SkippedEvent event) {
      state += event.kind() == SkippedEvent.Kind.TIMER ? SKIP_BONUS : 0;
    }

    @Override
    public long digest() {
      return state;
    }
  }

  @BeforeEach
  void startPair() {
    pair =
        new PairHarness(
                directory,
                Fragile::new,
                settings -> settings.with(Setting.SESSION_TIMEOUT_MS, 600_000))
            .startAll();
    await("both are members", pair::isWhole);
    client = pair.connect(this);
    client.awaitOpen(20_000);
    for (int i = 0; i < OPERATIONS; i++) {
      offer(1);
    }
  }

  @AfterEach
  void stopPair() {
    client.close();
    pair.close();
  }

  @Test
  void shouldResumeOnceEveryNodeSkipsTheOperation() throws IOException {
    offer(POISON);
    awaitBothFailures();

    for (int node = 0; node < 2; node++) {
      assertRefused("without an exception", node, poisoned.first() - 1);
      assertEquals("a poisonous value", skip(node, poisoned.first()).getMessage());
      assertRefused("already", node, poisoned.first());
      assertRefused("the journal has records", node, poisoned.first() + 1000);
    }
    pair.startAll();

    assertContinues(OPERATIONS, OPERATIONS);
    assertEquals(OPERATIONS + 2, answers.size());
    assertEquals(SKIPPED, answers.getLong(OPERATIONS));
  }

  @Test
  void shouldSkipATimerAndTellTheService() throws IOException {
    offer(POISONED_TIMER);
    awaitBothFailures();

    long sequence = firstTimer();
    for (int node = 0; node < 2; node++) {
      assertEquals("a poisonous timer", skip(node, sequence).getMessage());
    }
    pair.startAll();

    assertContinues(OPERATIONS + POISONED_TIMER + SKIP_BONUS, OPERATIONS + 1);
  }

  private void awaitBothFailures() {
    await(
        "both have stopped",
        client::poll,
        () -> pair.failure(0) != null && pair.failure(1) != null);
    pair.stop(0);
    pair.stop(1);
  }

  private long firstTimer() {
    try (Journal journal = open(0, pair.journal(0));
        JournalCursor cursor = journal.cursor(1)) {
      while (cursor.next()) {
        if (cursor.fields().kind() == RecordKind.TIMER) {
          return cursor.fields().sequence();
        }
      }
    }
    throw new AssertionError("the journal has no timer");
  }

  @Test
  void shouldSendTwoSkipsToAnEmptiedNode() throws IOException {
    int primary = applyWithFixedBuildAndStop(POISON, 1, POISON);
    assertRefused("Skip that record first", primary, poisoned.last());
    poisoned.forEach(sequence -> skip(primary, sequence));
    pair.empty(1 - primary);

    pair.startAll();

    assertContinues(OPERATIONS + 1, OPERATIONS + 1);
    assertEquals(2, JournalReader.open(pair.journal(1 - primary)).skips().rows().size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFollowThePrimaryIfOnlyOneNodeSkips(boolean isOnPrimary) throws IOException {
    int primary = applyWithFixedBuildAndStop(POISON);
    skip(isOnPrimary ? primary : 1 - primary, poisoned.first());
    isFixed = true;

    pair.startAll();

    int applied = isOnPrimary ? 0 : 1;
    assertContinues(OPERATIONS - applied, OPERATIONS + applied);
  }

  @Test
  void shouldReinitializeANodeThatHasAppliedTheOperation() throws IOException {
    int primary = applyWithFixedBuildAndStop(POISON, 1);
    skip(primary, poisoned.first());
    isFixed = true;

    pair.startAll();

    assertInstanceOf(DivergentHistoryException.class, relaunch(1 - primary));
    assertContinues(OPERATIONS + 1, OPERATIONS + 1);
    Path kept = pair.journal(1 - primary).resolve("given-up/1/outputs");
    assertEquals(OPERATIONS + 2, JournalReader.open(kept).lastSequence());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldRepairANodeThatLacksASkipOfAnEarlierRelease(boolean isFixedLater) throws IOException {
    int primary = applyWithFixedBuildAndStop(POISON);
    skip(primary, poisoned.first());
    Path files = pair.journal(primary);
    try (Journal journal = open(primary, files);
        Journal log = open(primary, files.resolve("outputs"))) {
      EarlierRelease.storeSkipsAsSnapshot(journal, files, new Fragile(), poisoned.first());
      log.cut(OPERATIONS / 2); // the last pack was never written
    }
    isFixed = isFixedLater;

    pair.startAll();

    assertInstanceOf(RepairNeededException.class, relaunch(1 - primary));
    assertContinues(OPERATIONS, OPERATIONS);
  }

  /** Leaves equal journals, and returns the node that will be the next primary. */
  private int applyWithFixedBuildAndStop(long... values) {
    isFixed = true;
    LongStream.of(values).forEach(this::offer);
    await(
        "both have applied all",
        client::poll,
        () -> client.unanswered() == 0 && pair.replica(0).applied() == pair.replica(1).applied());
    int primary = pair.primary();
    pair.stop(1 - primary);
    await("the primary is alone", () -> pair.view().members().size() == 1);
    pair.stop(primary);
    isFixed = false;
    return primary;
  }

  private Throwable relaunch(int node) {
    await("the node stops", () -> pair.failure(node) != null);
    Throwable failure = pair.failure(node);
    pair.stop(node);
    pair.start(node);
    return failure;
  }

  /** Checks the sum and the number of outputs on both nodes, by way of one more operation. */
  private void assertContinues(long sum, long outputs) throws IOException {
    await("both are members again", client::poll, pair::isWhole);
    offer(1);
    await("all is answered", client::poll, () -> client.unanswered() == 0);
    assertEquals(sum + 1, answers.getLong(answers.size() - 1));
    pair.stopInSameState(client);
    for (int node = 0; node < 2; node++) {
      JournalReader log = JournalReader.open(pair.journal(node).resolve("outputs"));
      assertEquals(1, log.firstSequence());
      assertEquals(outputs + 1, log.lastSequence());
    }
  }

  private void assertRefused(String expected, int node, long sequence) {
    assertFails(SnapshotException.class, () -> skip(node, sequence), expected);
  }

  private void offer(long value) {
    operation.putLong(0, value);
    await("room", client::poll, () -> client.offer(operation, 0, Long.BYTES) > 0);
  }

  private Throwable skip(int node, long sequence) {
    Path files = pair.journal(node);
    try (Journal journal = open(node, files)) {
      return new OperationSkipper(journal, new SnapshotStore(files), "hotpair", Fragile::new, 4096)
          .leaveOut(sequence)
          .failure();
    }
  }

  private static Journal open(int node, Path files) {
    return ChronicleJournal.open(
        new ChronicleJournal.Context().directory(files).clusterName("hotpair").nodeId(node));
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answers.addLong(length == 0 ? 0 : buffer.getLong(offset));
  }

  @Override
  public void onSkipped(long clientSequence, long sequence, int nodeId) {
    answers.addLong(SKIPPED);
  }
}
