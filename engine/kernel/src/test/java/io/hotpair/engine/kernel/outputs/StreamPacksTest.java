package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class StreamPacksTest {
  private final PackSlab slab = new PackSlab(Capacities.PRODUCTION.get(Capacity.PACK_SLAB_BYTES));
  private final StreamPacks packs = new StreamPacks(slab, PackLayout.MAX_LENGTH);
  private final List<Integer> counts = new ArrayList<>();
  private boolean isFull;
  private long position;

  private OutputRecord output(long stream, long number, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(number).nextBytes(bytes);
    return new OutputRecord()
        .at(stream, number, ++position)
        .causedBy(3, number, number)
        .after(3, position - 1, 0)
        .payload(bytes, 0, length);
  }

  private List<Long> numbersIn(long pack) {
    OutputPackReader reader = new OutputPackReader();
    assertEquals(RecordCheck.OK, reader.load(slab.buffer(), slab.offset(pack), slab.length(pack)));
    List<Long> numbers = new ArrayList<>();
    while (reader.next()) {
      numbers.add(reader.output().number());
    }
    return numbers;
  }

  @Test
  void shouldSealAPackOnlyWhenItIsWantedAndThenShareIt() {
    packs.add(output(-1, 5, 8));
    packs.add(output(-1, 6, 8));
    long first = packs.find(5, PackSlab.NONE);
    packs.add(output(-1, 7, 8));
    assertEquals(first, packs.find(6, PackSlab.NONE), "another subscriber gets the same pack");
    packs.add(output(-1, 8, 8));

    assertEquals(List.of(5L, 6L), numbersIn(first));
    assertEquals(List.of(7L, 8L), numbersIn(packs.find(7, first)));
    assertEquals(PackSlab.NONE, packs.find(4, first), "it precedes the subscription");
  }

  @Test
  void shouldKeepALongOutputAsARecordBetweenPacks() {
    packs.add(output(-1, 1, 8));
    packs.add(output(-1, 2, 1025));
    packs.add(output(-1, 3, 8));

    long record = packs.find(2, PackSlab.NONE);
    OutputRecord stored = new OutputRecord();
    assertTrue(stored.tryWrap(slab.buffer(), slab.offset(record), slab.length(record)));
    assertEquals(1025, stored.length());
    assertEquals(3, slab.lastEpoch(record));
    assertEquals(PackSlab.NONE, slab.next(record), "the next pack is still open");
    assertEquals(List.of(3L), numbersIn(packs.find(3, record)));
    assertEquals(List.of(1L), numbersIn(packs.find(1, record)));
  }

  @Test
  void shouldGiveTheOldestPacksOfAnyStreamUpForNewOnes() {
    packs.add(output(-1, 1, 8));
    long quiet = packs.find(1, PackSlab.NONE);
    StreamPacks busy = new StreamPacks(slab, PackLayout.MAX_LENGTH);
    int count = 3 * (int) Capacity.PACK_SLAB_BYTES.production() / 500;
    for (int number = 1; number <= count; number++) {
      busy.add(output(7, number, 500));
    }
    packs.add(output(-1, 2, 8));

    assertEquals(PackSlab.NONE, packs.find(1, quiet));
    assertEquals(List.of(2L), numbersIn(packs.find(2, quiet)));
    assertEquals(PackSlab.NONE, busy.find(count / 2, PackSlab.NONE));
    long pack = PackSlab.NONE;
    for (long number = count - count / 4L; number <= count; number++) {
      pack = busy.find(number, pack);
      assertTrue(numbersIn(pack).contains(number));
    }
  }

  /** Returns a feed from the first output on, whose messages go to {@link #counts}. */
  private Feed feedBehind(int outputs, int length) {
    for (long number = 1; number <= outputs; number++) {
      packs.add(output(-1, number, length));
      packs.find(number, PackSlab.NONE); // a subscriber that keeps up
    }
    AnswerChannel channel =
        new AnswerChannel() {
          @Override
          public Result send(
              Status status, long a, long b, long c, DirectBuffer pack, int at, int length) {
            if (isFull) {
              return Result.BACK_PRESSURED;
            }
            OutputPackReader sent = new OutputPackReader();
            sent.load(pack, at, length);
            counts.add(sent.remaining());
            return Result.SENT;
          }

          @Override
          public void close() {}
        };
    return new Feed(
        new FollowRequest(1, 0, 1, -1, "", 0, 0, 1, ""),
        -1,
        channel,
        PackLayout.MAX_LENGTH,
        () -> 0);
  }

  private boolean sendNext(Feed feed) {
    return feed.send(slab, packs.find(feed.next(), PackSlab.NONE), new OutputPackReader());
  }

  @Test
  void shouldJoinShortPacksForASubscriberThatIsBehind() {
    Feed slow = feedBehind(20, 8);

    while (slow.next() <= 20) {
      assertTrue(sendNext(slow));
    }
    slow.flush();

    assertEquals(List.of(20), counts);
  }

  @Test
  void shouldReportBackPressureWhileItJoinsPacks() {
    Feed slow = feedBehind(3, 500);
    isFull = true;
    assertEquals(
        List.of(true, true, false), List.of(sendNext(slow), sendNext(slow), sendNext(slow)));

    isFull = false;
    assertTrue(sendNext(slow));
    slow.flush();

    assertEquals(List.of(2, 1), counts);
  }

  @Test
  void shouldSendALongPackAtOnceAndAsItIs() {
    assertTrue(sendNext(feedBehind(2, 700)));

    assertEquals(List.of(1), counts);
  }

  @Test
  void shouldFindAnOutputFarAfterTheHint() {
    feedBehind(3, 8);

    assertEquals(List.of(3L), numbersIn(packs.find(3, packs.find(1, PackSlab.NONE))));
  }

  @Test
  void shouldHaveNothingOfAReplacedState() {
    packs.add(output(-1, 1, 8));
    long former = packs.find(1, PackSlab.NONE);
    packs.add(output(-1, 2, 8));
    slab.clear();
    packs.clear();
    packs.add(output(-1, 9, 8));

    assertEquals(PackSlab.NONE, packs.find(1, former));
    assertEquals(PackSlab.NONE, packs.find(2, former));
    assertEquals(List.of(9L), numbersIn(packs.find(9, former)));
  }

  @Test
  void shouldFreeAStreamsPacksWithItsLastSubscriber() {
    SubscriberQueue queue = new SubscriberQueue(Capacities.PRODUCTION);
    StreamPacks first = queue.join(-1);

    queue.move(new Subscriber(feedBehind(0, 0), first, any -> 0, 0), Subscriber.State.REMOVED);

    assertNotSame(first, queue.join(-1));
  }
}
