package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that has no room for more subscribers. */
class SubscriberLimitTest implements AnswerOutput, AnswerChannel, EmptySnapshots {
  private static final String STREAM = "trades";
  private static final int MOST = 1024;
  private static final long LATER_NS = 1_000_000_000;

  @TempDir private Path directory;

  /** The last status sent to each subscriber, with its reason if there is one. */
  private final Map<Long, String> told = new TreeMap<>();

  private int sent;
  private ChronicleJournal journal;
  private final LaggingFeeds late = new LaggingFeeds(() -> {}, why -> {});
  private ReplicatedState state;
  private Outputs outputs;
  private OutputSender sender;

  @BeforeEach
  void start() {
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory)
                .clusterName("test")
                .nodeId(0)
                .blockBytes(1 << 20));
    state = new ReplicatedState(this, this, 8);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    sender =
        new OutputSender(
            state.outputStreams(),
            new OutputLog(journal, 0, Assertions::fail, Capacities.PRODUCTION),
            (streamId, channel) -> this,
            late,
            LinkHolds.NONE,
            MOST,
            Capacities.PRODUCTION);
  }

  @AfterEach
  void end() {
    sender.close();
    journal.close();
  }

  private void follow(long followerId, int ask) {
    follow(followerId, ask, STREAM, "address-" + followerId);
  }

  private void follow(long followerId, int ask, String stream, String address) {
    sender.onFollow(new FollowRequest(followerId, 1, ask, followerId, stream, 0, 0, 1, address));
  }

  @Test
  void shouldRefuseASubscriberBeyondTheLimitWithAReason() {
    for (int id = 1; id <= MOST + 1; id++) {
      follow(id, 0);
    }
    sender.poll(0, true, null);
    sender.poll(LATER_NS, true, null);
    assertEquals(MOST + 1, told.size());
    assertEquals("OUTPUTS_UP_TO", told.get((long) MOST));
    assertEquals(
        "OUTPUTS_REFUSED the node has reached its limit of 1024 subscribers (hotpair.clients.max)."
            + " Close unused subscribers",
        told.get(MOST + 1L));
  }

  @Test
  void shouldNameTheLimitIfResourcesAreShortToo() {
    for (int id = 1; id <= MOST; id++) {
      follow(id, 0);
    }
    sender.poll(0, true, null);
    follow(MOST + 1, 0);
    sender.poll(2 * LATER_NS, true, "no memory");
    String reason = told.get(MOST + 1L);
    assertTrue(reason.contains("has reached its limit of 1024 subscribers"), reason);
  }

  @Test
  void shouldRefuseOnlyNewSubscribersWhileResourcesAreShort() {
    follow(1, 0);
    sender.poll(0, true, null);
    follow(2, 0);
    follow(3, 1); // another node serves it
    sender.poll(LATER_NS, true, "no files");
    assertEquals("OUTPUTS_UP_TO", told.get(1L));
    assertTrue(told.get(2L).endsWith("cannot accept another subscriber: no files"), told::toString);
    assertEquals(null, told.get(3L));
    follow(3, 0);
    sender.poll(2 * LATER_NS, true, null);
    assertEquals("OUTPUTS_UP_TO", told.get(3L));
  }

  @Test
  void shouldAcceptASubscriberThatSharesAStreamWhileResourcesAreShort() {
    follow(1, 0, STREAM, "gateway");
    sender.poll(0, true, null);
    follow(2, 0, STREAM, "gateway");
    follow(3, 0, STREAM, "other");
    follow(4, 0, STREAM, "other");
    sender.poll(LATER_NS, true, "no memory");
    assertEquals("OUTPUTS_UP_TO", told.get(2L));
    assertTrue(told.get(4L).endsWith("no memory"), "a refused subscriber opens no way for others");
  }

  @Test
  void shouldSpendNothingOnTheSubscribersOfOtherStreams() {
    for (int id = 1; id < MOST; id++) {
      follow(id, 1, "", "gateway"); // the owner with that id
    }
    follow(MOST, 1, STREAM, "gateway");
    sender.poll(0, true, null);
    late.work();
    sender.poll(0, true, null);
    state.at(1, 1, 0);
    state.onSessionOpen(1, 1, "", 0);
    sent = 0;

    BytesOperation operation = new BytesOperation();
    for (int round = 1; round <= 3; round++) {
      for (int i = 0; i < 100; i++) {
        state.onOperation(operation.wrap(new UnsafeBuffer(new byte[1]), 0, 1));
      }
      sender.poll(0, true, null);
      assertEquals(100 * round, sent, "the others use none of the cycle's limit");
    }
  }

  @Test
  void shouldRepeatTheLastNumberLessOftenWhileItStays() {
    follow(1, 0);
    for (int ms = 0; ms < 2_000; ms += 50) {
      sender.poll(TimeUnit.MILLISECONDS.toNanos(ms), true, null);
    }
    assertEquals(7, sent, "at 0, 50, 100, 150, 650, 1,150 and 1,650 ms");
  }

  @Test
  void shouldSendABurstToACrowdInSeveralTurns() {
    int burst = 100;
    for (int id = 1; id <= MOST; id++) {
      follow(id, 1);
    }
    sender.poll(0, true, null);
    late.work();
    sender.poll(0, true, null);
    state.at(1, 1, 0);
    state.onSessionOpen(1, 1, "", 0);
    BytesOperation operation = new BytesOperation();
    for (int i = 0; i < burst; i++) {
      state.onOperation(operation.wrap(new UnsafeBuffer(new byte[1]), 0, 1));
    }
    sent = 0;

    sender.poll(0, true, null);
    assertTrue(
        sent > 0 && sent < Capacity.OUTPUTS_PER_CYCLE.production() + burst, sent + " in one turn");

    for (int turn = 1; turn < MOST * burst / Capacity.OUTPUTS_PER_CYCLE.production(); turn++) {
      sender.poll(0, true, null);
    }
    assertEquals(MOST * burst, sent);
  }

  @Override
  public void onOutput(OutputRecord output) {
    sender.onOutput(output);
  }

  @Override
  public Result send(
      Status status,
      long followerId,
      long number,
      long sequence,
      DirectBuffer buffer,
      int offset,
      int length) {
    String reason =
        status == Status.OUTPUTS_UP_TO ? "" : buffer.getStringWithoutLengthUtf8(offset, length);
    if (status == Status.OUTPUT_PACK) {
      OutputPackReader pack = new OutputPackReader();
      pack.load(buffer, offset, length);
      while (pack.next()) {
        sent++;
      }
    } else {
      sent++;
    }
    told.put(followerId, (status + " " + reason).strip());
    return Result.SENT;
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    outputs.toStream(1, 0);
    return 0;
  }

  @Override
  public void close() {}
}
