package io.hotpair.benchmarks.rig;

import static io.hotpair.benchmarks.rig.Tasks.await;
import static io.hotpair.benchmarks.rig.Tasks.pause;
import static io.hotpair.benchmarks.rig.Tasks.result;
import static io.hotpair.benchmarks.rig.Tasks.start;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.lab.harness.runqueue.RunQueueSampler;
import io.hotpair.engine.process.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SleepingIdleStrategy;

/**
 * Injects faults into a node at random times under load, and measures the gap between answers at
 * the client. One thread injects the faults, and another generates the load.
 */
public final class FailoverRig implements Rig {
  private static final long LEAST_AFTER_MS = 300;

  /**
   * How long to keep measuring after a node rejoins. Commits wait for the node once it is added to
   * the view, and that delay must be included.
   */
  private static final long SETTLED_MS = 1_000;

  private static final long FLOWING_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * The minimum time between faults. Before then, the watchdog still uses the longer timeouts that
   * apply after a start (see WatchdogTimings).
   */
  private static final long LEAST_PAUSE_MS = 7_000;

  private static final int PAUSE_MS = 2_000;
  private static final long LONGEST_S = TimeUnit.HOURS.toSeconds(4);
  private static final double NS_PER_US = 1_000.0;
  private static final double NS_PER_MS = 1_000_000.0;

  /**
   * The client's idle sleep, which is negligible for gaps of milliseconds. A spinning client would
   * take a core from the surviving processes, which would not happen on separate hosts.
   */
  private static final long CLIENT_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(50);

  private static final String GAP = "gap µs";

  private static final String LOST = "answered and lost";
  private static final String ORDER = "order";

  /**
   * The possible first steps: detecting the failure, or delivering a switchover order to the
   * primary.
   */
  private static final List<String> FIRST_STEPS = List.of("detection", ORDER);

  private static final long LONGEST_GAP_NS = TimeUnit.MINUTES.toNanos(10);
  private static final int DIGITS = 3;

  private final LoadOptions options;
  private final long rate;
  private final int repeat;
  private final Victim target;
  private final Fault fault;
  private final boolean isRejoining;
  private final Random random;

  /** The node that the fault targets. */
  public enum Victim {
    /** The primary, or the leader of a Raft cluster. */
    PRIMARY,
    /** A hot standby, or a follower of a Raft cluster. */
    HOT
  }

  /** The type of fault. */
  public enum Fault {
    /** Sends SIGKILL, and later restarts the process. */
    KILL("SIGKILL"),
    /** Sends SIGSTOP, and then SIGCONT once the remaining nodes are serving. */
    STOP("SIGSTOP"),
    /**
     * Isolates the node from all other processes, and reconnects it once the remaining nodes are
     * serving.
     */
    CUT("cable pulled of"),
    /**
     * Partitions the two nodes from each other. The watchdog and the client can still reach both.
     */
    LINK("link between nodes cut, of"),
    /** Performs a planned switchover, while all nodes keep running. */
    MOVE("move away from");

    private final String label;

    Fault(String label) {
      this.label = label;
    }
  }

  /** Creates a rig that injects {@code repeat} faults per run. */
  public FailoverRig(LoadOptions options, long rate, int repeat, Victim target, Fault fault) {
    this(options, rate, repeat, target, fault, true);
  }

  /** Returns a rig that hits the primary once in each run, and does not bring that node back. */
  public static FailoverRig withoutRejoin(LoadOptions options, long rate, Fault fault) {
    return new FailoverRig(options, rate, 1, Victim.PRIMARY, fault, false);
  }

  private FailoverRig(
      LoadOptions options, long rate, int repeat, Victim target, Fault fault, boolean isRejoining) {
    if (rate < 1 || repeat < 1 || repeat > 10_000) {
      throw new IllegalArgumentException("rate must be 1 or more, repeat 1 to 10,000");
    }
    this.options = options;
    this.rate = rate;
    this.repeat = repeat;
    this.target = target;
    this.fault = fault;
    this.isRejoining = isRejoining;
    random = new Random(options.seed());
  }

  /**
   * Reports one result per fault, and a summary that includes lost operations. If the cluster does
   * not resume answering or become fully redundant in time, only this run is aborted.
   *
   * <p>The run uses a new thread, because with network faults that thread moves permanently into
   * the client's network namespace.
   */
  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    Callable<Object> work = Executors.callable(() -> injectUnderLoad(system, run, findings));
    findings.attempt(system.name() + " run " + run, () -> result(start("bench-failover", work)));
  }

  private void injectUnderLoad(BenchSystem system, int run, ResultCollector findings) {
    Histogram gaps = new Histogram(LONGEST_GAP_NS, DIGITS);
    try (Trial trial = new Trial(system, options, new SleepingIdleStrategy(CLIENT_SLEEP_NS))) {
      trial.warmUp(rate);
      LoadPlan load = LoadPlan.ofSeconds(rate, 0, LONGEST_S);
      Future<LoadResult> figures = start("bench-load", () -> trial.load(load));
      List<Long> faultsNs = new ArrayList<>();
      RuntimeException trouble = null;
      try {
        for (int kill = 1; kill <= repeat; kill++) {
          faultsNs.add(hit(system, trial, (run - 1) * repeat + kill, figures, gaps, findings));
        }
      } catch (RuntimeException e) {
        trouble = e;
      } finally {
        trial.loop().finish();
      }
      LoadResult all = result(figures);
      double seconds = (System.nanoTime() - trial.loop().startNs()) / 1e9;
      options.histograms().add(system.name(), label(), all.latencies(), seconds);
      RunResult summary = summary(system, run, all, gaps, trial, faultsNs);
      findings.add(summary);
      if (summary.figures().getOrDefault(LOST, 0.0) > 0) {
        throw new CommandException(
            "ACKNOWLEDGED OPERATIONS WERE LOST. Please report this"
                + (trouble == null ? "" : ". Also: " + trouble.getMessage()));
      }
      if (trouble != null) {
        throw trouble;
      }
    }
  }

  private long hit(
      BenchSystem system,
      Trial trial,
      int number,
      Future<LoadResult> load,
      Histogram histogram,
      ResultCollector findings) {
    RunningSystem running = trial.system();
    GapLog gaps = trial.gaps();
    int leader = awaitLeader(running, load);
    int follower = leader == 0 ? 1 : 0;
    int victim = target == Victim.PRIMARY ? leader : follower;
    List<ChildProcess> others = new ArrayList<>(running.processes());
    others.remove(running.node(victim));
    Runnable injection = prepare(running, victim);
    RunQueueLatency runQueue;
    long killedAtNs;
    try (RunQueueSampler sampler = trial.watch(others, () -> true)) {
      killedAtNs = System.nanoTime();
      injection.run();
      pause(LEAST_AFTER_MS);
      await(
          "answers after the " + fault,
          load,
          () -> System.nanoTime() - gaps.lastAnswerNs() < FLOWING_NS);
      runQueue = sampler.stop();
    }
    // Other hosts' events and signals pass through ssh, so only the answers have exact times.
    boolean isLocal = running.hosts().isLocal();
    Map<String, Double> steps =
        isLocal ? running.steps(killedAtNs, victim, gaps::answerAfter) : Map.of();
    double all = steps.values().stream().mapToDouble(Double::doubleValue).sum();
    // A switchover starts when the old primary receives the order. An earlier gap has another
    // cause.
    long fromNs = killedAtNs + (long) (steps.getOrDefault(ORDER, 0.0) * NS_PER_US);
    long toNs =
        steps.containsKey(ORDER) ? killedAtNs + (long) (all * NS_PER_US) : System.nanoTime();
    Map<String, Double> figures = new LinkedHashMap<>();
    GapLog.Gap gap = gaps.longest(fromNs, toNs);
    long gapNs = gap.lengthNs();
    figures.put(GAP, gapNs / NS_PER_US);
    figures.put(Measurement.RUN_QUEUE_MAX, runQueue.maxMicros());
    steps.forEach((step, micros) -> figures.put(step + " µs", micros));
    for (String first : FIRST_STEPS) {
      if (steps.containsKey(first)) {
        figures.put("all after " + first + " µs", all - steps.get(first));
      }
    }
    histogram.recordValue(gapNs);
    long returnsAtNs = System.nanoTime();
    try {
      if (isRejoining) {
        figures.put("rejoin ms", rejoin(running, victim, load) / NS_PER_MS);
        pause(SETTLED_MS);
        long silenceNs = gaps.longestNs(returnsAtNs, System.nanoTime());
        figures.put("silence while it returns ms", silenceNs / NS_PER_MS);
      } else {
        pause(SETTLED_MS);
        running.node(victim).kill(); // a stopped process would delay the end of the run
      }
    } finally {
      // If the node did not rejoin, the result lacks the rejoin metrics.
      findings.add(new RunResult(system.name(), label(), number, figures, List.of(), List.of()));
    }
    return isLocal ? killedAtNs : gap.fromNs();
  }

  /**
   * Waits for a random time, and returns the leader once the cluster is fully redundant. Redundancy
   * is checked again after the wait, because a node may have been removed from the view meanwhile.
   * A fault in the only member would stop the cluster, and the rig would then wait for answers that
   * never come.
   */
  private int awaitLeader(RunningSystem running, Future<LoadResult> load) {
    do {
      await("all nodes getting their roles", load, running::isFullyRedundant);
      // A switchover needs no failure detection, so the watchdog's timeouts do not matter.
      pause((fault == Fault.MOVE ? 0 : LEAST_PAUSE_MS) + random.nextInt(PAUSE_MS));
      if (options.warmUpSeconds() > 0) {
        await("the end of the nodes' warm-up", load, running::isWarm);
      }
    } while (!running.isFullyRedundant());
    return running.leader();
  }

  private Runnable prepare(RunningSystem running, int victim) {
    return switch (fault) {
      case KILL -> running.node(victim)::kill;
      case STOP -> running.hosts().prepareStop(running.node(victim));
      case CUT -> () -> running.cut(victim, false);
      case LINK -> () -> running.cut(victim, true);
      case MOVE -> () -> running.move(victim);
    };
  }

  private long rejoin(RunningSystem running, int victim, Future<LoadResult> load) {
    long fromNs = System.nanoTime();
    switch (fault) {
      case KILL -> running.start(victim);
      case STOP -> running.hosts().resume(running.node(victim));
      case CUT, LINK -> running.heal();
      case MOVE -> {
        // The node never left the view.
      }
    }
    await("the return of node " + victim, load, running::isFullyRedundant);
    return System.nanoTime() - fromNs;
  }

  private RunResult summary(
      BenchSystem system,
      int run,
      LoadResult load,
      Histogram gaps,
      Trial trial,
      List<Long> faultsNs) {
    Map<String, Double> figures = new LinkedHashMap<>();
    if (!faultsNs.isEmpty()) {
      figures.put("first blow at s", (faultsNs.get(0) - trial.loop().startNs()) / 1e9);
    }
    for (double percentile : new double[] {50, 90, 99, 100}) {
      figures.put(
          String.format(Locale.ROOT, "gap p%.0f µs", percentile),
          Latencies.micros(gaps, percentile));
    }
    figures.put("offered", (double) load.offered());
    figures.put("answered", (double) load.answered());
    figures.put("given up by the client", (double) load.givenUp());
    figures.put("never answered", (double) (load.lost() - load.givenUp()));
    long kept = trial.system().operationsKept();
    if (kept >= 0) {
      figures.put(LOST, (double) Math.max(0, trial.answered() - kept));
    }
    figures.putAll(trial.checkOutputsAfterFailover());
    return new RunResult(
        system.name(), label() + ", all", run, figures, List.of(), trial.series().rows());
  }

  private String label() {
    String role = target == Victim.PRIMARY ? "leader" : "follower";
    return String.format(Locale.ROOT, "%s %s at %,d/s", fault.label, role, rate);
  }
}
