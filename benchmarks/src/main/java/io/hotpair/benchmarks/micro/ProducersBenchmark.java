package io.hotpair.benchmarks.micro;

import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.kv.KeyValueService;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;

/**
 * Measures the time from claim to answer for one or several in-process producers. The node runs on
 * a separate thread. The ring has no wait strategy, so the node's idle strategy determines how it
 * waits.
 */
@State(Scope.Benchmark)
public class ProducersBenchmark extends NanosBenchmark {
  private static final int SIZE = 100;

  /** The idle strategy of the node's thread. */
  @Param({"spin", "yield", "backoff"})
  public String idle;

  private final AtomicLong sessions = new AtomicLong();
  private PipelinePair node;
  private Thread thread;
  private volatile boolean isEnding;

  /** Starts a single node. */
  @Setup
  public void setUp() {
    isEnding = false;
    node = new PipelinePair(List.of(new NoJournal()), KeyValueService::new);
    IdleStrategy strategy = IdleMode.valueOf(idle.toUpperCase(Locale.ROOT)).newStrategy();
    thread =
        new Thread(
            () -> {
              while (!isEnding) {
                node.node(0).onDuty(System.nanoTime());
                strategy.idle(node.node(0).apply());
              }
            },
            "micro-node");
    thread.start();
  }

  @TearDown
  public void tearDown() throws InterruptedException {
    isEnding = true;
    thread.join();
    node.close();
  }

  /** A producer thread with its own in-process ingress. */
  @State(Scope.Thread)
  public static class Producer implements InProcessAnswers {
    private final UnsafeBuffer operation = new UnsafeBuffer(new byte[512]);
    private final OperationSource workload = Workload.of(SIZE, 1);
    private InProcessIngress ingress;
    private volatile long done;
    private long sent;

    /** Opens the ingress. */
    @Setup
    public void setUp(ProducersBenchmark benchmark) {
      long sessionId = -1 - benchmark.sessions.getAndIncrement();
      ingress = benchmark.node.node(0).inProcess().open(sessionId, this, () -> {});
    }

    @Override
    public void onAnswer(
        long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
      done++;
    }

    @Override
    public void onDropped(long clientSequence) {
      done++;
    }

    void roundTrip() {
      int length = workload.next(operation, 0);
      while (ingress.tryClaim(length) != InProcessIngress.CLAIMED) {
        Thread.onSpinWait();
      }
      ingress.buffer().putBytes(ingress.offset(), operation, 0, length);
      ingress.commit();
      sent++;
      while (done < sent) {
        Thread.onSpinWait();
      }
    }
  }

  @Benchmark
  @Threads(1)
  public void oneProducer(Producer producer) {
    producer.roundTrip();
  }

  @Benchmark
  @Threads(4)
  public void fourProducers(Producer producer) {
    producer.roundTrip();
  }
}
