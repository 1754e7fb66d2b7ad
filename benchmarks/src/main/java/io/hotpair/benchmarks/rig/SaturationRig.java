package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.GatewaySystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Measures how many operations a system answers in a closed loop. With the headline workload, the
 * time runs until the subscriber has its last output, so a system gains nothing by neglecting it.
 *
 * @param sessions the numbers of sessions to measure, in ascending order
 * @param inFlight the number of unanswered operations, which the sessions share equally
 * @param polled how many sessions on a polled driver replace the only session, or 0
 * @param timesThreads whether to report the busiest threads, none of which may spin
 */
public record SaturationRig(
    LoadOptions options, List<Integer> sessions, int inFlight, int polled, boolean timesThreads)
    implements SteadyRig {
  private static final int MAX_SESSIONS = 64;
  private static final long WARM_TIMEOUT_S = 300;
  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final long BRIEFLY_QUIET_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The warm-up alternates load and rest, because saturated cores starve the JIT compilers. */
  private static final double WARM_UP_STEP_S = 0.25;

  /** A sample of the compilers covers a second of load. */
  private static final int STEPS_PER_SAMPLE = 4;

  private static final double FILL_STEP_S = 1;

  public SaturationRig {
    sessions = sessions.stream().distinct().sorted().toList();
    if (sessions.stream()
        .anyMatch(count -> count < 1 || count > Math.min(MAX_SESSIONS, inFlight))) {
      throw new IllegalArgumentException(
          "--sessions (by default 1,16) must be from 1 to "
              + MAX_SESSIONS
              + ", and at most --in-flight");
    }
    if (options.clients() != 1) {
      throw new IllegalArgumentException(
          "for the saturated rate, use --sessions instead of --clients");
    }
  }

  public SaturationRig(LoadOptions options, List<Integer> sessions, int inFlight) {
    this(options, sessions, inFlight, 0, false);
  }

  @Override
  public int loads() {
    return sessions.size();
  }

  @Override
  public Contender start(BenchSystem kind) {
    Scratch scratch = options.newScratch(kind);
    try {
      RunningSystem system = kind.start(scratch);
      if (options.warmUpSeconds() > 0) {
        RunningSystem.await(
            "the end of the nodes' warm-up", WARM_TIMEOUT_S, system::isWarm, () -> Tasks.pause(10));
      }
      return new Saturated(kind, scratch, system);
    } catch (RuntimeException e) {
      scratch.close();
      throw e;
    }
  }

  private final class Saturated implements Contender {
    private final BenchSystem kind;
    private final Scratch scratch;
    private final RunningSystem system;
    private final ClosedLoop loop = new ClosedLoop(options.operations());
    private final Optional<OutputCheck> outputs =
        options.headline().map(day -> new OutputCheck(day, SystemNanoClock.INSTANCE));
    private final Optional<CacheFill> fill;
    private int connected = 1;
    private ThreadTimes threadsAtLastOutput = new ThreadTimes(Map.of());
    private Optional<ResourceUse> atLastOutput = Optional.empty();

    Saturated(BenchSystem kind, Scratch scratch, RunningSystem system) {
      this.kind = kind;
      this.scratch = scratch;
      this.system = system;
      int many = kind instanceof GatewaySystem gateway ? gateway.users() : polled;
      fill = many > 0 ? Optional.of(CacheFill.of(system, many)) : Optional.empty();
      loop.connect(this::connect);
    }

    private LoadTarget connect(LoadTarget.AnswerSink sink) {
      if (polled > 0) {
        return system.connectPolled(polled, sink);
      }
      return outputs.isPresent()
          ? system.connect(sink, outputs.get().recipients())
          : system.connect(sink);
    }

    @Override
    public RunningSystem system() {
      return system;
    }

    @Override
    public void poll() {
      loop.poll();
    }

    @Override
    public void warmUp(int load) {
      for (; connected < sessions.get(load); connected++) {
        loop.connect(system::connect);
      }
      fill.ifPresent(it ->
          it.run(loop::offered, () -> loop.run(inFlight, FILL_STEP_S), options.warmUpSeconds()));
      long endNs =
          System.nanoTime() + (long) (options.warmUpSeconds() * TimeUnit.SECONDS.toNanos(1));
      JitActivity jit = JitActivity.ofClientAnd(system, loop::poll);
      for (int step = 1; System.nanoTime() - endNs < 0; step++) {
        saturate(WARM_UP_STEP_S);
        if (step % STEPS_PER_SAMPLE == 0 && jit.isQuiet(System.nanoTime())) {
          return;
        }
      }
    }

    @Override
    public RunResult measure(int load, int run, double leadSeconds, double seconds) {
      if (leadSeconds > 0) {
        saturate(leadSeconds);
      }
      long disruptions = system.awaitRedundancy(loop::poll);
      Optional<ResourceUse> before = resources();
      ThreadTimes threads = threads();
      SnapshotActivity snapshots = new SnapshotActivity(system, loop::poll);
      JitActivity jit = JitActivity.ofClientAnd(system, loop::poll);
      long offeredBefore = loop.offered();
      long receivedBefore = received();
      long startNs = System.nanoTime();
      long tookNs = saturate(seconds) - startNs;
      long count = Math.max(1, loop.offered() - offeredBefore);
      Map<String, Double> figures = new LinkedHashMap<>();
      figures.put("answers/s", count * (double) TimeUnit.SECONDS.toNanos(1) / tookNs);
      if (timesThreads) {
        figures.putAll(threadsAtLastOutput.since(threads, count));
      }
      fill.ifPresent(it -> figures.putAll(it.figures(offeredBefore)));
      figures.put("outputs/op", (received() - receivedBefore) / (double) count);
      before.ifPresent(start -> figures.putAll(atLastOutput.orElseThrow().costSince(start, count)));
      figures.put(RunResult.COMPILERS, jit.percentOfCore());
      figures.putAll(snapshots.figures());
      system.requireUndisrupted(disruptions);
      if (connected == 1) { // the order of several sessions' operations is unknown
        outputs.ifPresent(
            check -> check.check(loop.offered() + 1, loop.offered(), number -> 0, loop::poll));
      }
      return new RunResult(kind.name(), label(), run, figures, List.of(), List.of());
    }

    private String label() {
      if (kind instanceof GatewaySystem gateway) {
        return gateway.users() == 1 ? "1 trader" : gateway.users() + " traders";
      }
      if (polled > 0) {
        return polled == 1 ? "1 polled session" : polled + " polled sessions";
      }
      return connected == 1 ? "1 session" : connected + " sessions";
    }

    /** Runs the load, polls until no more outputs arrive, and returns the time of the last one. */
    private long saturate(double seconds) {
      loop.run(inFlight / connected, seconds);
      long lastNs = System.nanoTime();
      boolean isRead = false;
      while (!isRead || System.nanoTime() - lastNs < QUIET_NS) {
        long before = received();
        loop.poll();
        if (received() > before) {
          lastNs = System.nanoTime();
          isRead = false;
        } else if (!isRead && System.nanoTime() - lastNs > BRIEFLY_QUIET_NS) {
          threadsAtLastOutput = threads();
          atLastOutput = resources(); // threads that spin must not be charged for the wait
          isRead = true;
        } else {
          Tasks.pause(1);
        }
      }
      return lastNs;
    }

    private long received() {
      return outputs.map(OutputCheck::received).orElse(0L);
    }

    private ThreadTimes threads() {
      return ThreadTimes.read(timesThreads ? system.processes() : List.of());
    }

    private Optional<ResourceUse> resources() {
      return system.hosts().isLocal()
          ? Optional.of(ResourceUse.read(system.processes(), scratch.directory()))
          : Optional.empty();
    }

    @Override
    public void close() {
      CloseHelper.closeAll(loop, system, scratch);
    }
  }
}
