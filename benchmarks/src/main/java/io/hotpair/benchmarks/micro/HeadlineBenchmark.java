package io.hotpair.benchmarks.micro;

import io.hotpair.benchmarks.system.TradingDay;
import java.nio.file.Path;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures one order of the headline workload on a primary and a hot standby. The time includes
 * journaling, matching, the answers, and logging and sending the outputs, but no network.
 */
@State(Scope.Thread)
public class HeadlineBenchmark extends NanosBenchmark {
  private static final String GENERATED = "generated";

  /** The path of a LOBSTER or ITCH 5.0 file, or "generated". */
  @Param(GENERATED)
  public String orders;

  private HeadlinePipeline pipeline;

  /** Reads the orders and starts the nodes. */
  @Setup
  public void setUp() {
    pipeline =
        new HeadlinePipeline(
            orders.equals(GENERATED) ? TradingDay.generate(1) : TradingDay.read(Path.of(orders)));
  }

  @TearDown
  public void tearDown() {
    pipeline.close();
  }

  @Benchmark
  public long orderToOutputs() {
    pipeline.keepAlive();
    pipeline.trade();
    return pipeline.subscriberOutputs();
  }
}
