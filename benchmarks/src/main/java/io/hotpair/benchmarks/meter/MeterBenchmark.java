package io.hotpair.benchmarks.meter;

import io.hotpair.benchmarks.system.Builds;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.process.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Runs the meter under JMH. Each iteration is one slice. With another build, the builds take turns
 * in the order AB BA AB, so that a drift of the host's speed favours neither.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class MeterBenchmark {
  /** The value of a parameter that is not set. */
  public static final String NONE = "none";

  private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(10);

  @Param("multicast")
  public String channel = "";

  @Param("1")
  public int batch;

  /** A LOBSTER or ITCH 5.0 file. */
  @Param(NONE)
  public String orders = NONE;

  /** The other build. */
  @Param(NONE)
  public String against = NONE;

  @Param("hotpair-bench")
  public String directory = "";

  private final List<Meter> meters = new ArrayList<>();
  private final List<Scratch> scratches = new ArrayList<>();
  private int slices;
  private int build;
  private long keptAliveNs = System.nanoTime();

  /** One slice's figures, by {@link Figure#counter}. JMH reads them after the slice. */
  @State(Scope.Thread)
  @AuxCounters(AuxCounters.Type.EVENTS)
  public static class Slice {
    /** 0 for this build, and 1 for the other. */
    public double build;

    public double pathNs;
    public double primaryNs;
    public double standbyNs;
    public double clientNs;
    public double systemCalls;
    public double clockReads;
    public double checksums;
    public double copies;

    private Meter meter;

    @TearDown(Level.Iteration)
    public void read() {
      Map<Figure, Double> figures = meter.read();
      pathNs = figures.getOrDefault(Figure.PATH_NS, Double.NaN);
      primaryNs = figures.get(Figure.PRIMARY_NS);
      standbyNs = figures.get(Figure.STANDBY_NS);
      clientNs = figures.get(Figure.CLIENT_NS);
      systemCalls = figures.get(Figure.SYSTEM_CALLS);
      clockReads = figures.get(Figure.CLOCK_READS);
      checksums = figures.get(Figure.CHECKSUMS);
      copies = figures.get(Figure.COPIES);
    }
  }

  @Setup
  public void start() {
    List<byte[]> day =
        Builds.encode(
            orders.equals(NONE) ? TradingDay.generate(1) : TradingDay.read(Path.of(orders)));
    open(Builds.own(), day);
    if (!against.equals(NONE)) {
      open(Builds.at(Path.of(against)), day);
    }
  }

  private void open(List<Path> classPath, List<byte[]> day) {
    Scratch scratch = Scratch.create(Path.of(directory), "meter");
    scratches.add(scratch);
    meters.add(
        Meter.open(
            classPath,
            new Meter.Setup(
                scratch.directory(), scratch.memory(), channel, FreePorts.findBase(), day)));
  }

  @Setup(Level.Iteration)
  public void takeTurn() {
    slices++;
    build = slices / 2 % meters.size();
  }

  @Benchmark
  public void trade(Slice slice) {
    slice.build = build;
    slice.meter = meters.get(build);
    slice.meter.trade(batch);
    long nowNs = System.nanoTime();
    if (nowNs - keptAliveNs > KEEP_ALIVE_NS) {
      keptAliveNs = nowNs;
      meters.forEach(Meter::keepAlive);
    }
  }

  @TearDown
  public void stop() {
    CloseHelper.closeAll(meters);
    CloseHelper.closeAll(scratches);
  }
}
