package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.Recipients;
import io.hotpair.benchmarks.system.ServiceCall;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.orderbook.OrderBookService;
import io.hotpair.engine.process.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that the owner and the subscriber received exactly the outputs of the offered operations.
 * The expected outputs come from replaying those operations on a local order book after the load.
 * The replay also links outputs to their operations, which gives the subscriber's latency. Not
 * thread-safe.
 */
final class OutputCheck {
  static final String P50 = "output p50 µs";
  static final String P99 = "output p99 µs";

  /** How long the recipients may receive nothing before the remaining outputs count as lost. */
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(30);

  /** One in this many of the subscriber's outputs is timed. */
  private static final int SAMPLE_INTERVAL = 8;

  /** The number of most recent samples that are kept. */
  private static final int SAMPLES = 1 << 19;

  private static final int OPERATIONS_PER_POLL = 64;
  private static final int DIGITS = 3;

  private final NanoClock clock;
  private final OperationSource operations;
  private final UnsafeBuffer operation;
  private final long[] dueNs = new long[SAMPLES];
  private final long[] arrivalNs = new long[SAMPLES];
  private final OutputTally expected = new OutputTally();
  private final OutputTally received = new Timed();
  private final ServiceCall book = new ServiceCall(new OrderBookService(), expected);
  private long replayed;

  OutputCheck(TradingDay day, NanoClock clock) {
    this.clock = clock;
    operations = day.repeated();
    operation = new UnsafeBuffer(new byte[operations.longest()]);
    book.activateLatestVersion();
  }

  /** Returns the recipients to connect to the measured system. */
  Recipients recipients() {
    return received;
  }

  /** Returns the number of outputs that have arrived. */
  long received() {
    return received.count();
  }

  /**
   * Waits for all outputs since the start, checks them, and returns the metrics of the measured
   * operations. Operations are numbered from 1 across all loads.
   *
   * @param firstMeasured the first measured operation, which must follow any earlier check
   * @param last the last offered operation
   * @param intendedNs maps a measured operation to its intended send time
   * @param poll polls the recipients
   * @throws CommandException if an output is missing or differs
   */
  Map<String, Double> check(
      long firstMeasured, long last, LongUnaryOperator intendedNs, Runnable poll) {
    replay(Math.min(last, firstMeasured - 1), number -> 0, poll);
    long countBefore = expected.count();
    long fillsBefore = expected.fills();
    long firstSample = expected.subscriberCount() / SAMPLE_INTERVAL + 1;
    replay(last, intendedNs, poll);
    awaitOutputs(poll);
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("outputs", (double) (expected.count() - countBefore));
    figures.put("fills", (double) (expected.fills() - fillsBefore));
    Histogram latencies = latenciesFrom(firstSample);
    if (latencies.getTotalCount() > 0) {
      figures.put(P50, Latencies.micros(latencies, 50));
      figures.put(P99, Latencies.micros(latencies, 99));
    }
    return figures;
  }

  private void replay(long last, LongUnaryOperator intendedNs, Runnable poll) {
    while (replayed < last) {
      replayed++;
      long before = expected.subscriberCount() / SAMPLE_INTERVAL;
      book.apply(operation, 0, operations.next(operation, 0), 0);
      long after = expected.subscriberCount() / SAMPLE_INTERVAL;
      for (long sample = before + 1; sample <= after; sample++) {
        dueNs[slot(sample)] = intendedNs.applyAsLong(replayed);
      }
      if (replayed % OPERATIONS_PER_POLL == 0) {
        poll.run();
      }
    }
  }

  private void awaitOutputs(Runnable poll) {
    long deadlineNs = clock.nanoTime() + SILENCE_NS;
    while (received.count() < expected.count() && clock.nanoTime() - deadlineNs < 0) {
      long before = received.count();
      poll.run();
      if (received.count() > before) {
        deadlineNs = clock.nanoTime() + SILENCE_NS;
      }
    }
    if (!received.matches(expected)) {
      throw new CommandException(
          "the received outputs differ from a replay of the orders, so the run is invalid. Expected "
              + expected
              + ", received "
              + received
              + (received.count() == expected.count() ? ", with different content" : "")
              + ". On one machine, set HOTPAIR_BENCH_KEEP=1 to keep the nodes' logs");
    }
  }

  private Histogram latenciesFrom(long firstSample) {
    Histogram latencies = new Histogram(DIGITS);
    long last = expected.subscriberCount() / SAMPLE_INTERVAL;
    for (long sample = Math.max(firstSample, last - SAMPLES + 1); sample <= last; sample++) {
      latencies.recordValue(Math.max(0, arrivalNs[slot(sample)] - dueNs[slot(sample)]));
    }
    return latencies;
  }

  private static int slot(long sample) {
    return (int) (sample % SAMPLES);
  }

  /** Also records when the subscriber's sampled outputs arrive. */
  private final class Timed extends OutputTally {
    @Override
    public void toSubscriber(DirectBuffer buffer, int offset, int length) {
      super.toSubscriber(buffer, offset, length);
      if (subscriberCount() % SAMPLE_INTERVAL == 0) {
        arrivalNs[slot(subscriberCount() / SAMPLE_INTERVAL)] = clock.nanoTime();
      }
    }
  }
}
