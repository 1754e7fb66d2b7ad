package io.hotpair.engine.lab.harness.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class OpenLoopTest {
  private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(80);

  private final AtomicLong nowNs = new AtomicLong();

  /** Advances with each reading, so that a stall of the machine changes no result. */
  private final NanoClock clock = () -> nowNs.addAndGet(100);

  /** Answers at the next poll, except during a single stall. */
  private final class StallingTarget implements LoadTarget {
    private final AnswerSink sink;
    private final long stallAt;
    private final long stallNs;
    private long offered;
    private long answered;
    private long stalledSinceNs;
    private boolean isClosed;

    StallingTarget(AnswerSink sink, long stallAt, long stallNs) {
      this.sink = sink;
      this.stallAt = stallAt;
      this.stallNs = stallNs;
    }

    private boolean isStalled() {
      if (offered == stallAt && stalledSinceNs == 0) {
        stalledSinceNs = clock.nanoTime();
      }
      return stalledSinceNs != 0 && clock.nanoTime() - stalledSinceNs < stallNs;
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      return isStalled() ? NO_ROOM : ++offered;
    }

    @Override
    public int poll() {
      int count = 0;
      while (!isStalled() && answered < offered) {
        sink.onAnswer(++answered, clock.nanoTime());
        count++;
      }
      return count;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  /** Simulates losing the core for {@code awayNs} whenever the thread idles. */
  private record LostCore(AtomicLong nowNs, long awayNs) implements IdleStrategy {
    @Override
    public void idle(int workCount) {
      if (workCount == 0) {
        idle();
      }
    }

    @Override
    public void idle() {
      nowNs.addAndGet(awayNs);
    }

    @Override
    public void reset() {
      // There is no state to reset.
    }
  }

  /** Answers immediately, so that polling never finds work. */
  private static final class AnsweringTarget implements LoadTarget {
    private final AnswerSink sink;
    private final NanoClock clock;
    private long offered;

    AnsweringTarget(AnswerSink sink, NanoClock clock) {
      this.sink = sink;
      this.clock = clock;
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
      sink.onAnswer(++offered, clock.nanoTime());
      return offered;
    }

    @Override
    public int poll() {
      return 0;
    }

    @Override
    public void close() {
      // There is nothing to close.
    }
  }

  private OpenLoop loop(Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    return loop(1, connector);
  }

  private OpenLoop loop(int clients, Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    OperationSource operations = FlowSources.generatedKeyValues(1, Long.MAX_VALUE);
    OpenLoop loop = new OpenLoop(operations, LoadObserver.NONE, clock);
    loop.connect(clients, connector);
    return loop;
  }

  private LoadResult run(OpenLoop loop, LoadPlan plan) {
    return loop.run(plan, new LostCore(nowNs, TimeUnit.MICROSECONDS.toNanos(10)));
  }

  @Test
  void shouldCountAStallForEveryOperationThatWasDueInIt() {
    try (OpenLoop loop = loop(sink -> new StallingTarget(sink, 200, STALL_NS))) {
      LoadResult result = run(loop, LoadPlan.ofSeconds(1000, 0, 0.5));
      assertEquals(500, result.offered());
      assertEquals(500, result.answered());
      long slow = result.latencies().getCountBetweenValues(STALL_NS / 2, Long.MAX_VALUE);
      assertTrue(slow >= 39, "operations due in the first half of the stall, slow: " + slow);
      assertTrue(result.late() >= 1, "operations that found no room: " + result.late());
    }
  }

  @Test
  void shouldNotGiveTheCoreAwayWhileOperationsAreDue() {
    long awayNs = TimeUnit.MILLISECONDS.toNanos(1);
    try (OpenLoop loop = loop(sink -> new AnsweringTarget(sink, clock))) {
      LoadResult result =
          loop.run(LoadPlan.ofSeconds(100_000, 0, 0.1), new LostCore(nowNs, awayNs));
      assertEquals(10_000, result.answered());
      long longestNs = result.latencies().getMaxValue();
      assertTrue(longestNs < 2 * awayNs, "behind by at most one absence, ns: " + longestNs);
    }
  }

  @Test
  @Tag("slow")
  void shouldBeginToCountOnlyWhenTheWarmUpIsAnswered() {
    long longNs = TimeUnit.SECONDS.toNanos(1);
    try (OpenLoop loop = loop(sink -> new StallingTarget(sink, 200, longNs))) {
      LoadResult result = run(loop, LoadPlan.ofSeconds(1000, 0.2, 0.3));
      assertEquals(500, result.answered());
      assertEquals(300, result.latencies().getTotalCount());
      long slow = result.latencies().getCountBetweenValues(longNs / 2, Long.MAX_VALUE);
      assertEquals(0, slow, "operations that waited for the warm-up's");
    }
  }

  @Test
  void shouldCountNeitherAnswersNorLateOperationsOfAWarmUpThatLastedLonger() {
    long longNs = TimeUnit.MILLISECONDS.toNanos(300);
    try (OpenLoop loop = loop(sink -> new StallingTarget(sink, 50, longNs))) {
      LoadResult result = run(loop, LoadPlan.ofSeconds(1000, 0.2, 0.3));
      assertEquals(500, result.answered());
      assertEquals(0, result.late());
      assertTrue(result.answersPerSecond() <= 1000, "answers/s " + result.answersPerSecond());
    }
  }

  @Test
  void shouldShareOperationsAmongClientsInEveryRun() {
    List<StallingTarget> targets = new ArrayList<>();
    try (OpenLoop loop =
        loop(
            3,
            sink -> {
              targets.add(new StallingTarget(sink, Long.MAX_VALUE, 0));
              return targets.get(targets.size() - 1);
            })) {
      LoadResult first = run(loop, LoadPlan.ofSeconds(1000, 0, 0.1));
      LoadResult second = run(loop, LoadPlan.ofSeconds(1000, 0.05, 0.05));
      assertEquals(100, first.answered());
      assertEquals(100, second.answered());
      assertEquals(50, second.latencies().getTotalCount());
    }
    assertEquals(200, targets.stream().mapToLong(target -> target.offered).sum());
    assertTrue(targets.stream().allMatch(target -> target.offered >= 66 && target.isClosed));
  }

  @Test
  void shouldContinueBeyondItsCountWhenExtended() {
    try (OpenLoop loop = loop(sink -> new StallingTarget(sink, Long.MAX_VALUE, 0))) {
      LoadPlan plan = LoadPlan.of(100, 1000);
      assertEquals(100, run(loop, plan.upTo(150)).answered());
      loop.setExtended(true);
      LoadResult all = run(loop, plan.upTo(150));
      assertEquals(150, all.answered());
      assertEquals(125, all.latencies().getTotalCount(), "a quarter of the count warms up");
    }
  }
}
