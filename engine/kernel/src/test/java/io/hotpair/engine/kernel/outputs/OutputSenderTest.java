package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.Frames;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what one node sends to the subscribers of a stream. The background thread runs only where a
 * test calls it, so all other outputs come from memory.
 */
class OutputSenderTest implements AnswerOutput, AnswerChannel, EmptySnapshots {
  private static final String STREAM = "trades";
  private static final int SHORT = 100;

  /** An output of this length is not packed, and reaches the journal at once. */
  private static final int LONG = 1_025;

  private static final Capacities CAPACITIES =
      Capacities.PRODUCTION
          .with(Capacity.OUTPUTS_PER_CYCLE, 8)
          .with(Capacity.LAGGING_SINGLE_READS, 1)
          .with(Capacity.LAGGING_READS_PER_TURN, 4)
          .with(Capacity.LAGGING_NEAR_END, 2);

  @TempDir private Path directory;
  private final LaggingFeeds late = new LaggingFeeds(() -> {}, Assertions::fail);
  private final List<String> undeclared = new ArrayList<>();
  private final LinkHolds holds = new LinkHolds(List.of(), undeclared::add);
  private final Map<Long, List<Long>> received = new HashMap<>();
  private final Map<Long, String> stopped = new HashMap<>();
  private final ReplicatedState state = new ReplicatedState(this, this, 8);
  private Journal journal;
  private OutputLog log;
  private OutputSender sender;

  /** The messages with outputs that the channel still accepts. */
  private int room = Integer.MAX_VALUE;

  @BeforeEach
  void start() {
    journal = OutputRecords.openLog(directory);
    log = new OutputLog(journal, 0, Assertions::fail, CAPACITIES);
    sender =
        new OutputSender(state.outputStreams(), log, (id, to) -> this, late, holds, 8, CAPACITIES);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    sender.onRules(ReplicatedState.RULES);
  }

  @AfterEach
  void end() {
    late.close();
    sender.close();
    journal.close();
  }

  private static void publish(ReplicatedState on, int count, long epoch, int length) {
    for (int i = 0; i < count; i++) {
      long position = on.outputStreams().position() + 1;
      on.at(epoch, position, position);
      on.outputStreams().buffer().putLong(0, position);
      on.outputStreams().toStream(1, length);
    }
  }

  private void follow(long id, long number, long epoch) {
    sender.onFollow(new FollowRequest(id, 1, 1, 0, STREAM, number, epoch, 1, ""));
    poll();
  }

  private void poll() {
    sender.poll(0, true, null);
  }

  /** Runs the background thread, and then lets the stopped feeds report. */
  private void catchUp() {
    for (int turn = 0; turn < 5; turn++) {
      late.work();
      poll();
    }
    sender.poll(OutputMerge.FOLLOW_INTERVAL_NS, true, null);
  }

  private void assertReceived(long id, long from, long to) {
    assertEquals(LongStream.rangeClosed(from, to).boxed().toList(), received.get(id));
  }

  /** Subscriber 1 gets outputs 1 to 3 of epoch 3, and 4 to 9 of epoch 5, in three packs. */
  private void fillPacks() {
    follow(1, 0, 0);
    for (long epoch : new long[] {3, 5, 5}) {
      publish(state, 3, epoch, SHORT);
      poll();
    }
  }

  @Test
  void shouldServeEverySubscriberOfItsOwnHistoryFromMemory() {
    fillPacks();
    follow(2, 3, 3);
    follow(3, 4, 5);
    follow(4, 2, 0); // its epoch is unknown
    follow(5, 9, 5);
    publish(state, 1, 5, SHORT);
    poll();

    assertReceived(1, 1, 10);
    assertReceived(2, 4, 10);
    assertReceived(3, 5, 10);
    assertReceived(4, 3, 10);
    assertReceived(5, 10, 10);
  }

  @Test
  void shouldSendNoOutputToASubscriberOfAnotherHistory() {
    fillPacks();
    follow(2, 4, 3);
    follow(3, 8, 4);
    follow(4, 9, 4);
    publish(state, 1, 5, SHORT);
    poll();
    catchUp();

    assertEquals(List.of(1L), List.copyOf(received.keySet()));
    String refusal = "OUTPUTS_REFUSED 4";
    assertEquals(Map.of(2L, refusal, 3L, refusal, 4L, refusal), stopped);
  }

  @Test
  void shouldSendNoOutputOfAReplacedState() {
    follow(1, 0, 0);
    publish(state, 2, 3, SHORT);
    sender.flush();
    installSnapshotOfAnotherHistory();
    catchUp();

    assertEquals(Map.of(), received);
    assertEquals(Map.of(1L, "OUTPUTS_GONE 6"), stopped);
  }

  private void installSnapshotOfAnotherHistory() {
    ReplicatedState peer = new ReplicatedState(this, AnswerOutput.NONE, 8);
    peer.onRules(state.rules());
    publish(peer, 5, 4, SHORT);
    Frames.copy(peer, state);
    sender.onStateReplaced();
  }

  @Test
  void shouldShareNoPackOfAReplacedState() {
    follow(1, 0, 0);
    publish(state, 2, 3, SHORT);
    poll();
    installSnapshotOfAnotherHistory();
    follow(2, 0, 0);
    catchUp();

    assertNull(received.get(2L));
  }

  @Test
  void shouldSendAgainToACaughtUpSubscriberThatAsksAgain() {
    fillPacks();
    received.clear();
    sender.onFollow(new FollowRequest(1, 1, 2, 0, STREAM, 3, 3, 1, ""));
    poll();

    assertReceived(1, 4, 9);
  }

  @Test
  void shouldKeepServingAStreamAfterOneOfItsSubscribersHasLeft() {
    follow(1, 0, 0);
    follow(2, 0, 0);
    long laterNs = Capacity.SUBSCRIBER_SILENCE_NS.production() + 1;
    sender.onFollow(new FollowRequest(2, 1, 1, 0, STREAM, 0, 0, 1, ""));
    sender.poll(laterNs, true, null);
    publish(state, 2, 3, SHORT);
    sender.poll(laterNs, true, null);

    assertEquals(Map.of(2L, List.of(1L, 2L)), received);
  }

  @Test
  void shouldSearchTheLogInBoundedTurns() {
    publish(state, 40, 3, SHORT);
    sender.flush();
    OutputSearch search = new OutputSearch(log, 40, 2);

    assertEquals(List.of(false, true), List.of(search.advance(), search.advance()));
    assertEquals(List.of(2L, 3L), List.of(search.position(), search.epoch()));
  }

  @Test
  void shouldMeasureALinksLagEvery100Milliseconds() {
    long link = LinkHolds.newFollowerId("link", 0);
    follow(link, 0, 0);
    sender.onConfirmation(link, new LinkConfirmation(0, 0, 1, 1));
    List<Long> lags = new ArrayList<>();
    for (long nowMs : new long[] {100, 199, 200}) {
      publish(state, 1, 3, SHORT);
      sender.poll(nowMs * 1_000_000, true, null);
      lags.add(holds.links().get(0).lag());
    }

    assertEquals(List.of(1L, 1L, 3L), lags);
  }

  /** O10. */
  @Test
  void shouldReadTheLogOnlyUpToTheLastCallbackThatHasReturned() {
    publish(state, 2, 3, SHORT);
    sender.flush();
    follow(1, 0, 0);
    publish(state, 1, 3, LONG);
    late.work();

    assertEquals(3, journal.lastSequence());
    assertReceived(1, 1, 2);
    assertEquals(2, sender.readable());
    assertEquals(2, sender.published());
  }

  @Test
  void shouldCountReadingPastOtherStreamsAsWork() {
    publish(state, 1, 3, SHORT);
    for (int i = 0; i < 12; i++) {
      state.outputStreams().toOwner(7, 0);
    }
    publish(state, 1, 3, SHORT);
    follow(1, 0, 0);
    late.work();

    assertTrue(late.work() > 0, "a thread that sleeps here would let the log run away");
    assertReceived(1, 1, 1);
  }

  @Test
  void shouldReturnALaggingFeedNearTheEndOfTheLog() {
    publish(state, 9, 3, SHORT);
    follow(1, 0, 0);
    late.work(); // the search
    late.work();
    assertNull(late.pollFinished());
    late.work();

    assertEquals(9, late.pollFinished().next());
  }

  @Test
  void shouldLetSubscribersTakeTurnsOnAFullChannel() {
    follow(1, 0, 0);
    follow(2, 0, 0);
    publish(state, 4, 3, LONG);
    for (int cycle = 0; cycle < 4; cycle++) {
      room = 1;
      poll();
    }

    assertReceived(1, 1, 2);
    assertReceived(2, 1, 2);
  }

  @Test
  void shouldFillALargeDatagramWithOnePack() {
    follow(1, 0, 0);
    publish(state, 30, 3, SHORT);
    room = 1;
    poll();

    assertReceived(1, 1, 30);
  }

  @Test
  void shouldHoldOutputsForAnUndeclaredLinkOnlyIfItIsASubscriber() {
    long link = LinkHolds.newFollowerId("link", 0);
    long refused = LinkHolds.newFollowerId("refused", 0);
    long unknown = LinkHolds.newFollowerId("unknown", 0);
    sender.onFollow(new FollowRequest(refused, 1, 1, 0, "missing", 0, 0, 1, ""));
    follow(link, 0, 0);
    publish(state, 3, 3, SHORT);
    for (long id : new long[] {refused, unknown, link}) {
      sender.onConfirmation(id, new LinkConfirmation(3, 3, 1, 1));
    }
    poll();

    assertEquals(List.of(STREAM), undeclared);
    assertEquals(4, holds.heldFrom());
  }

  @Override
  public Result send(
      Status status, long id, long number, long sequence, DirectBuffer data, int at, int length) {
    if (status == Status.OUTPUTS_GONE || status == Status.OUTPUTS_REFUSED) {
      stopped.put(id, status + " " + number);
    } else if (status != Status.OUTPUTS_UP_TO) {
      if (room == 0) {
        return Result.BACK_PRESSURED;
      }
      room--;
      List<Long> numbers = received.computeIfAbsent(id, any -> new ArrayList<>());
      if (status == Status.OUTPUT) {
        numbers.add(number);
      } else {
        OutputPackReader pack = new OutputPackReader();
        assertEquals(RecordCheck.OK, pack.load(data, at, length));
        while (pack.next()) {
          numbers.add(pack.output().number());
        }
      }
    }
    return Result.SENT;
  }

  @Override
  public int datagramPayloadLength() {
    return 8_000;
  }

  @Override
  public void close() {}

  @Override
  public void onOutput(OutputRecord output) {
    sender.onOutput(output);
  }

  @Override
  public void onStart(ServiceContext context) {
    context.outputs(STREAM);
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    return 0;
  }
}
