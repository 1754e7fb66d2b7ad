package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.kernel.state.ReplacedRecords;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.EmptySnapshots;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests subscribers that lag behind a log of 5,000 outputs. Every hundredth output is for an owner.
 */
class LaggingFeedsTest implements AnswerOutput, AnswerChannel, EmptySnapshots {
  private static final int COUNT = 5_000;
  private static final int SEGMENT_RECORDS = 1_000;
  private static final long OWNER = 9;

  /** An owner with only one output, near the start of the log. */
  private static final long SILENT_OWNER = 8;

  private static final long STREAM = -1;

  @TempDir private Path directory;
  private final LaggingFeeds late = new LaggingFeeds(() -> {}, this::fail);
  private final List<Long> sent = new ArrayList<>();
  private final List<Long> reported = new ArrayList<>();
  private ChronicleJournal journal;
  private OutputLog log;
  private Outputs outputs;
  private OutputStreams streams;
  private ReplicatedState state;
  private long goneEpoch;
  private String refusal = "";
  private long nowNs;

  @BeforeEach
  void fill() {
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory)
                .clusterName("test")
                .nodeId(0)
                .blockBytes(1 << 20)
                .segmentMaxRecords(SEGMENT_RECORDS)
                .minFreeBytes(0));
    log = new OutputLog(journal, 0, Assertions::fail, Capacities.PRODUCTION);
    state = new ReplicatedState(this, this, 8);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    streams = state.outputStreams();
    for (int i = 1; i <= COUNT; i++) {
      state.at(i <= COUNT / 2 ? 3 : 5, i, i);
      if (i == 50) {
        outputs.toOwner(SILENT_OWNER, 0);
      } else if (i % 100 == 0) {
        outputs.toOwner(OWNER, 0);
      } else {
        outputs.toStream(1, 0);
      }
    }
  }

  private void fail(String why) {
    throw new AssertionError(why);
  }

  @AfterEach
  @Override
  public void close() {
    late.close();
    log.close();
    journal.close();
  }

  private ReplacedRecords replaced = new ReplacedRecords(List.of());

  private Feed follow(long streamId, long number, long epoch) {
    FollowRequest request = new FollowRequest(1, 1, 1, streamId, "", number, epoch, 1, "");
    Feed feed = new Feed(request, streamId, this, PackLayout.MAX_LENGTH, () -> 0);
    late.take(
        new LaggingFeed(
            feed,
            log,
            new LaggingFeed.Last(
                streams.lastNumber(streamId),
                streams.lastEpoch(streamId),
                streams.lastPosition(streamId),
                0),
            streams.epoch(),
            replaced,
            new AheadCheck().isDiverged(feed, streams)));
    Feed back = null;
    for (int turns = 0; back == null && turns < COUNT; turns++) {
      late.work();
      back = late.pollFinished();
    }
    assertEquals(feed, back);
    return feed;
  }

  /**
   * Repeats a link's confirmation for ten seconds, and returns the first position that it holds.
   */
  private long confirm(LinkHold hold, long number, long epoch) {
    for (int i = 0; i < 100; i++) {
      nowNs += 100_000_000;
      hold.onConfirmation(new LinkConfirmation(number, epoch, 1, nowNs), streams, nowNs);
      hold.locateConfirmed(streams, log, late, nowNs);
      late.work();
    }
    return hold.heldFrom();
  }

  private LinkHold newHold() {
    return new LinkHold("link", streams.names().get(0), 0, Capacities.PRODUCTION);
  }

  @Test
  void shouldReleaseTheOutputsThatALinkConfirmsBeforeAllSamples() {
    LinkHold hold = newHold();

    assertEquals(1002, confirm(hold, 990, 3));
    assertEquals(3000, confirm(hold, 2969, 5));
    assertEquals(1002, confirm(hold, 990, 3), "the target has lost history");
    assertEquals(0, late.work(), "a link that stands still needs no further search");
  }

  @Test
  void shouldReleaseNoOutputThatHasReplacedAConfirmedOne() {
    assertEquals(1, confirm(newHold(), 2969, 3));
    assertEquals(1, confirm(newHold(), 2969, 4));
  }

  @Test
  void shouldReleaseNothingForAConfirmedOutputThatIsPruned() {
    journal.prune(2 * SEGMENT_RECORDS);

    assertEquals(1, confirm(newHold(), 990, 3));
  }

  private void assertSent(long from, long to) {
    assertEquals(to - from + 1, sent.size());
    for (int i = 0; i < sent.size(); i++) {
      assertEquals(from + i, sent.get(i));
    }
  }

  @Test
  void shouldSendAllFromTheFirstOn() {
    Feed feed = follow(STREAM, 0, 0);
    assertSent(1, feed.next() - 1);
    assertTrue(streams.lastNumber(STREAM) - feed.next() < Capacity.LAGGING_NEAR_END.production());
  }

  @Test
  void shouldFindTheStartAmongThousandsOfOutputs() {
    follow(STREAM, 2_345, 3);
    assertEquals(2_346, sent.get(0));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 97, 98, 2_473, 2_474, 2_475, 4_000, 4_400})
  void shouldContinueAfterAnyOutputOfItsOwnHistoryOnly(long last) {
    long epoch = last <= 2_474 ? 3 : 5;
    Feed feed = follow(STREAM, last, epoch);
    assertSent(last + 1, feed.next() - 1);

    sent.clear();
    follow(STREAM, last, 4);
    assertEquals(List.of(), sent.stream().filter(number -> number > 0).toList());
  }

  @Test
  void shouldReportToASubscriberWhileALongSearchLasts() {
    OutputSender sender = newSender();
    sender.onFollow(request(1, 2_345));
    sender.poll(0, true, null);

    assertTrue(late.work() > 0, "the thread must not sleep during a search");
    assertEquals(List.of(streams.lastNumber(STREAM)), reported);
    assertEquals(List.of(), sent);
  }

  @Test
  void shouldScanForAnOutputOnlyIfThatIsCheaperThanSteppingBack() {
    List<Capacity> reached = new ArrayList<>();
    log =
        new OutputLog(
            journal, 0, Assertions::fail, new Capacities(Capacity::production, reached::add));
    log.start(COUNT);

    follow(OWNER, 40, 5);
    assertFalse(reached.contains(Capacity.READS_PER_SEEK));
    follow(STREAM, 4_920, 5);
    assertTrue(reached.contains(Capacity.READS_PER_SEEK));
  }

  @Test
  void shouldSelectTheFewOutputsOfAnOwner() {
    Feed feed = follow(OWNER, 40, 5);
    assertSent(41, 50);
    assertEquals(51, feed.next());
  }

  @Test
  void shouldRestartImmediatelyWhenASubscriberChangesPosition() {
    OutputSender sender = newSender();
    sender.onFollow(new FollowRequest(1, 1, 1, STREAM, "", 0, 0, 1, ""));
    sender.poll(0, true, null);
    for (int turns = 0; sent.isEmpty() && turns < COUNT; turns++) {
      late.work();
    }
    assertEquals(1, sent.get(0));
    sender.onFollow(new FollowRequest(1, 1, 2, STREAM, "", 4_900, 0, 1, ""));
    for (int turns = 0; !sent.contains(4_901L) && turns < COUNT; turns++) {
      sender.poll(0, true, null);
      late.work();
    }
    assertTrue(sent.contains(4_901L));
    assertTrue(sent.size() < COUNT / 5, "it was sent " + sent.size() + " that it did not want");
  }

  @Test
  void shouldFinishASearchThatOutlastsTheSubscribersTimeout() {
    AtomicInteger asks = new AtomicInteger(1);
    catchUp(() -> request(asks.incrementAndGet(), sent.size()));
    assertSent(1, streams.lastNumber(STREAM));
  }

  @Test
  void shouldSendNothingFromASearchThatANewPositionHasOutdated() {
    catchUp(() -> request(2, 300));
    assertSent(301, streams.lastNumber(STREAM));
  }

  @Test
  void shouldRestartForTheSamePositionAfterOutputsWereLost() {
    OutputSender sender = newSender();
    sender.onFollow(request(1, 0));
    turn(sender, 1);
    sent.clear();
    sender.onFollow(request(2, 0));
    turn(sender, 100);
    assertSent(1, streams.lastNumber(STREAM));
  }

  /** The subscriber has lost some of the 256 outputs, has all, or has more from another node. */
  @ParameterizedTest
  @ValueSource(longs = {200, 254, 400})
  void shouldContinueWithoutASearchFromTheEndWhenASubscriberAsksAgain(long received) {
    AtomicInteger searches = new AtomicInteger();
    Capacities capacities = Capacities.PRODUCTION.with(Capacity.LAGGING_SKIPPED, 200);
    log = new OutputLog(onEachCursor(searches::incrementAndGet), 0, Assertions::fail, capacities);
    log.start(COUNT);
    OutputSender sender = newSender();
    sender.onFollow(request(1, 0));
    while (sent.isEmpty()) {
      turn(sender, 1);
    }
    sent.clear();
    sender.onFollow(request(2, received));
    turn(sender, 5);

    assertEquals(1, searches.get());
    assertSent(received + 1, sent.get(sent.size() - 1));
  }

  private Journal onEachCursor(Runnable action) {
    InvocationHandler observed =
        (proxy, method, arguments) -> {
          if (method.getName().equals("cursor")) {
            action.run();
          }
          return method.invoke(journal, arguments);
        };
    return (Journal)
        Proxy.newProxyInstance(
            Journal.class.getClassLoader(), new Class<?>[] {Journal.class}, observed);
  }

  private static FollowRequest request(int ask, long number) {
    return new FollowRequest(1, 1, ask, STREAM, "", number, 0, 1, "");
  }

  /** Serves a subscriber from the start. Another request arrives during each search of the log. */
  private void catchUp(Supplier<FollowRequest> duringSearch) {
    AtomicReference<OutputSender> sender = new AtomicReference<>();
    Runnable interruption =
        () -> {
          sender.get().onFollow(duringSearch.get());
          sender.get().poll(0, true, null);
        };
    log = new OutputLog(onEachCursor(interruption), 0, Assertions::fail, Capacities.PRODUCTION);
    log.start(COUNT);
    sender.set(newSender());
    sender.get().onFollow(request(1, 0));
    turn(sender.get(), 100);
  }

  private void turn(OutputSender sender, int turns) {
    for (int i = 0; i < turns; i++) {
      sender.poll(0, true, null);
      late.work();
    }
  }

  @Test
  void shouldReportTheFirstRetainedNumber() {
    journal.prune(2 * SEGMENT_RECORDS);
    Feed feed = follow(STREAM, 7, 3);
    assertTrue(feed.isStopped());
    assertTrue(sent.isEmpty());
    feed.sendStatus(0, 0);
    // Of the first 2,000 outputs 21 were to owners.
    assertEquals(List.of(-1_980L), sent);
    assertEquals(3, goneEpoch);
  }

  @Test
  void shouldReportThatAnEntireStreamIsPruned() {
    journal.prune(2 * SEGMENT_RECORDS);
    Feed feed = follow(SILENT_OWNER, 0, 0);
    assertTrue(feed.isStopped());
    feed.sendStatus(0, 0);
    assertEquals(List.of(-2L), sent);
    assertEquals(3, goneEpoch);
  }

  @Test
  void shouldReportTheFirstNumberAtWhichHistoryDiffers() {
    Feed feed = follow(OWNER, 40, 4);
    assertTrue(feed.isStopped());
    feed.sendStatus(0, 0);
    assertEquals(List.of(-26L), sent);
  }

  /** The owner's outputs 26 to 50 are of epoch 5, and the subscriber has others, of epoch 4. */
  @ParameterizedTest
  @ValueSource(longs = {50, 70})
  void shouldNameTheFirstDifferentOutputToASubscriberAtOrBeyondTheEnd(long taken) {
    follow(OWNER, taken, 4).sendStatus(0, 0);
    assertEquals(List.of(-26L), sent);
    assertTrue(refusal.endsWith("resume after output 25"), refusal);
  }

  @Test
  void shouldServeASubscriberThatIsAtTheEndOrAheadOfThisNode() {
    assertFalse(follow(OWNER, 50, 5).isStopped());
    assertFalse(follow(OWNER, 70, 5).isStopped());
    assertFalse(follow(OWNER, 70, 6).isStopped());
  }

  @Test
  void shouldNotAdviseToKeepAnOutputOfADiscardedHigherEpoch() {
    follow(OWNER, 40, 9).sendStatus(0, 0);
    assertTrue(refusal.contains("from output 40 on, or from an earlier one"), refusal);
  }

  @Test
  void shouldStopASubscriberThatReconnectedBeforeTheNewEpochBegan() {
    OutputSender sender = newSender();
    look(sender, 70, 5, 0);
    assertEquals("", refusal);
    state.at(6, COUNT + 1, COUNT + 1);
    look(sender, 70, 5, 0);
    assertTrue(refusal.endsWith("resume after output 50"), refusal);
  }

  @Test
  void shouldStopASubscriberOfAHigherEpochOnlyIfTheWatchdogKeepsPublishingALowerOne() {
    OutputSender sender = newSender();
    for (long published : new long[] {0, 9}) { // cut off from the watchdog, then behind it
      for (int i = 0; i < 2 * AheadCheck.CONFIRMATIONS; i++) {
        look(sender, 70, 9, published);
      }
    }
    look(sender, 70, 9, 5); // a delayed view
    assertEquals("", refusal);
    for (int i = 0; i < AheadCheck.CONFIRMATIONS; i++) {
      look(sender, 70, 9, 5);
    }
    assertTrue(refusal.contains("from output 51 on, or from an earlier one"), refusal);
  }

  private OutputSender newSender() {
    return new OutputSender(
        streams,
        log,
        (streamId, channel) -> this,
        late,
        LinkHolds.NONE,
        1024,
        Capacities.PRODUCTION);
  }

  /** A subscriber reports its position, the watchdog its epoch (0 for silence), and time passes. */
  private void look(OutputSender sender, long taken, long epoch, long publishedEpoch) {
    sender.onFollow(new FollowRequest(1, 1, 1, OWNER, "", taken, epoch, 1, ""));
    sender.onCurrentEpoch(publishedEpoch);
    for (int turn = 0; turn < 3; turn++) {
      nowNs += TimeUnit.MILLISECONDS.toNanos(50);
      sender.poll(nowNs, true, null);
      late.work();
    }
  }

  @Override
  public AnswerChannel.Result send(
      AnswerChannel.Status status,
      long sessionId,
      long number,
      long sequence,
      DirectBuffer buffer,
      int offset,
      int length) {
    switch (status) {
      case OUTPUT_PACK -> {
        OutputPackReader pack = new OutputPackReader();
        assertEquals(RecordCheck.OK, pack.load(buffer, offset, length));
        while (pack.next()) {
          OutputRecord output = new OutputRecord();
          assertTrue(output.tryWrap(pack.record(), 0, pack.recordLength()));
          sent.add(output.number());
        }
      }
      case OUTPUTS_GONE -> {
        sent.add(-number);
        goneEpoch = sequence;
      }
      case OUTPUTS_REFUSED -> {
        String reason = buffer.getStringWithoutLengthUtf8(offset, length);
        refusal = reason;
        assertTrue(
            reason.contains("from output " + number + " on"), "the frame has the number, too");
        sent.add(-Long.parseLong(reason.replaceAll(".*from output (\\d+) on.*", "$1")));
      }
      case OUTPUTS_UP_TO -> reported.add(number);
      default -> throw new AssertionError(status);
    }
    return AnswerChannel.Result.SENT;
  }

  @Override
  public void onOutput(OutputRecord output) {
    log.append(output);
    log.flush();
  }

  @Override
  public void onStart(ServiceContext context) {
    outputs = context.outputs("all");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    return 0;
  }
}
