package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.OperationSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An open-loop load generator, which sends operations at a fixed rate without waiting for answers.
 * Latency is measured from each operation's intended send time, which avoids coordinated omission.
 * Multiple clients are used round-robin. Nothing is allocated per operation.
 *
 * <p>One thread connects and runs the load. Other threads may read its progress and stop it.
 */
public class OpenLoop implements AutoCloseable {
  private enum Phase {
    IDLE,
    WARMING_UP,
    SETTLING,
    COUNTING,
    ENDING
  }

  /** A longer latency is reported as this one. */
  public static final long LONGEST_LATENCY_NS = TimeUnit.HOURS.toNanos(1);

  /** A load of this length hardly meets a GC pause, and a collection would delay it too much. */
  private static final long SHORT_LOAD_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int DIGITS = 3;
  private static final int BURST_LIMIT = 16;
  private static final double NS_PER_SECOND = 1e9;

  private final OperationSource source;
  private final LoadObserver observer;
  private final NanoClock clock;
  private final UnsafeBuffer operation;
  private final List<LoadTarget> targets = new ArrayList<>();
  private final AtomicLong offered = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private volatile Phase phase = Phase.IDLE;
  private volatile long startNs;
  private volatile boolean isExtended;
  private volatile boolean isFinishing;
  private volatile boolean isStopping;
  private Histogram latencies = new Histogram(LONGEST_LATENCY_NS, DIGITS);
  private LoadPlan plan;
  private long offeredBefore;
  private long givenUpBefore;
  private long warmUpNs;
  private long measuredNs = 1;
  private long deadlineNs;
  private long lastOfferNs;
  private long lastAnswered;
  private long outOfOrder;
  private long counted;
  private long late;
  private int operationLength;

  /**
   * Creates a generator that reports every operation and answer to the observer. The caller must
   * close the source.
   */
  public OpenLoop(OperationSource source, LoadObserver observer, NanoClock clock) {
    this.source = source;
    this.observer = observer;
    this.clock = clock;
    operation = new UnsafeBuffer(new byte[source.longest()]);
  }

  /**
   * Connects the clients. If any connection fails, the clients that are already connected are
   * closed.
   */
  public void connect(int clients, Function<LoadTarget.AnswerSink, LoadTarget> connector) {
    try {
      for (int i = 0; i < clients; i++) {
        int lane = i;
        targets.add(
            connector.apply((number, nodeId, atNs, buffer, offset, length) ->
                onAnswer((number - 1) * clients + lane, nodeId, atNs, buffer, offset, length)));
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Sends the planned operations, waits for the answers, and returns the result. May be called
   * repeatedly.
   */
  public LoadResult run(LoadPlan newPlan, IdleStrategy idle) {
    begin(newPlan);
    while (phase != Phase.IDLE) {
      long before = offered.get();
      int work = turn();
      // Count offers as work. A sender that idled after each burst would never catch up.
      idle.idle(work + (int) (offered.get() - before));
    }
    return result();
  }

  private void begin(LoadPlan newPlan) {
    plan = newPlan;
    warmUpNs = plan.intendedNs(plan.warmUpCount());
    measuredNs = Math.max(1, plan.intendedNs(plan.count()) - warmUpNs);
    latencies = new Histogram(LONGEST_LATENCY_NS, DIGITS);
    offeredBefore += offered.get();
    offered.set(0);
    answered.set(0);
    lastAnswered = 0;
    outOfOrder = 0;
    counted = 0;
    late = 0;
    givenUpBefore = givenUp();
    isFinishing = false;
    collectGarbage();
    startNs = clock.nanoTime();
    phase = Phase.WARMING_UP;
  }

  /** Collects now, because a later GC pause in this thread would look like a slow answer. */
  private void collectGarbage() {
    if (measuredNs > SHORT_LOAD_NS) {
      System.gc();
    }
  }

  private int turn() {
    int work = 0;
    for (int i = 0; i < targets.size(); i++) {
      work += targets.get(i).poll();
    }
    switch (phase) {
      case WARMING_UP -> {
        if (offerDue(plan.warmUpCount())) {
          await(plan.isSettling() ? Phase.SETTLING : Phase.COUNTING);
        }
      }
      case SETTLING -> {
        if (isWaitOver()) {
          collectGarbage();
          startNs = Math.max(startNs, clock.nanoTime() - warmUpNs);
          counted = 0;
          late = 0;
          phase = Phase.COUNTING;
        }
      }
      case COUNTING -> {
        if (offerDue(isExtended ? plan.mostCount() : plan.count())) {
          await(Phase.ENDING);
        }
      }
      case ENDING -> {
        if (isWaitOver()) {
          phase = Phase.IDLE;
        }
      }
      case IDLE -> {}
    }
    return work;
  }

  private void await(Phase next) {
    deadlineNs = clock.nanoTime() + plan.answerTimeoutNs();
    phase = next;
  }

  private boolean isWaitOver() {
    return answered.get() + givenUp() - givenUpBefore >= offered.get()
        || isStopping
        || clock.nanoTime() - deadlineNs > 0;
  }

  /**
   * Sends the operations that are due. Returns true if the current phase has nothing more to send.
   */
  private boolean offerDue(long end) {
    for (int i = 0; i < BURST_LIMIT; i++) {
      long done = offered.get();
      long nowNs = clock.nanoTime();
      long sinceStartNs = nowNs - startNs;
      boolean isTooLate = sinceStartNs - plan.intendedNs(end) > plan.mostLagNs();
      if (done >= end || isTooLate || isFinishing || isStopping) {
        return true;
      }
      if (sinceStartNs < plan.intendedNs(done)) {
        return false;
      }
      boolean isFirstTry = operationLength == 0;
      if (isFirstTry) {
        operationLength = Math.max(0, source.next(operation, 0));
        if (operationLength == 0) {
          return true; // The source is exhausted.
        }
      }
      LoadTarget target = targets.get((int) ((offeredBefore + done) % targets.size()));
      for (int q = 0; isFirstTry && q < source.queries().size(); q++) {
        target.query(source.queries().get(q));
      }
      if (target.offer(operation, 0, operationLength) < 0) {
        late += isFirstTry ? 1 : 0;
        return false;
      }
      operationLength = 0;
      observer.onOffered(done + 1, nowNs);
      lastOfferNs = nowNs;
      offered.lazySet(done + 1);
    }
    return false;
  }

  private void onAnswer(
      long index, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    long own = index - offeredBefore;
    observer.onAnswer(own + 1, nodeId, atNs, buffer, offset, length);
    if (own < 0) {
      return; // This answer belongs to an earlier run.
    }
    long intendedNs = plan.intendedNs(own);
    long sinceStartNs = atNs - startNs;
    long latencyNs = Math.min(LONGEST_LATENCY_NS, Math.max(0, sinceStartNs - intendedNs));
    observer.onLatency(intendedNs, latencyNs);
    if (own >= plan.warmUpCount()) {
      latencies.recordValue(latencyNs);
    }
    if (sinceStartNs >= warmUpNs && sinceStartNs - warmUpNs <= measuredNs) {
      counted++;
    }
    outOfOrder += own < lastAnswered ? 1 : 0;
    lastAnswered = Math.max(lastAnswered, own);
    answered.lazySet(answered.get() + 1);
  }

  private long givenUp() {
    long sum = 0;
    for (int i = 0; i < targets.size(); i++) {
      sum += targets.get(i).givenUp();
    }
    return sum;
  }

  /** Returns the result. Call this after {@link #run} has returned. */
  public LoadResult result() {
    long count = offered.get();
    return new LoadResult(
        count,
        answered.get(),
        outOfOrder,
        givenUp() - givenUpBefore,
        late,
        count < 2 ? 0 : (count - 1) * NS_PER_SECOND / Math.max(1, lastOfferNs - startNs),
        counted * NS_PER_SECOND / measuredNs,
        latencies);
  }

  /** Sets whether the load continues beyond the planned count, up to {@link LoadPlan#mostCount}. */
  public void setExtended(boolean value) {
    isExtended = value;
  }

  /**
   * Stops sending. The current {@link #run} returns when all outstanding operations are answered.
   */
  public void finish() {
    isFinishing = true;
  }

  /** Makes {@link #run} return soon, without waiting for outstanding answers. */
  public void stop() {
    isStopping = true;
  }

  boolean isStopping() {
    return isStopping;
  }

  /** Returns whether the load has started and has not finished sending. */
  public boolean isFlowing() {
    Phase now = phase;
    return now != Phase.IDLE && now != Phase.ENDING;
  }

  /** Returns whether the load is in its measured period. */
  public boolean isCounting() {
    return phase == Phase.COUNTING;
  }

  public long offered() {
    return offered.get();
  }

  public long answered() {
    return answered.get();
  }

  /** Returns the intended send time of the first operation, or 0 before the load starts. */
  public long startNs() {
    return startNs;
  }

  /**
   * Returns an operation's intended send time. Operations are numbered from 1. Call this only after
   * the load has started.
   */
  public long intendedNs(long clientSequence) {
    return startNs + plan.intendedNs(clientSequence - 1);
  }

  @Override
  public void close() {
    phase = Phase.IDLE;
    targets.forEach(LoadTarget::close);
    targets.clear();
  }
}
