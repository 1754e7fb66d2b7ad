package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.drill.DrilledSystem;
import io.hotpair.engine.lab.drill.Screen;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.lab.harness.load.SameAnswers;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.SnapshotRequest;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Keeps a cluster under load without injecting faults, and measures its resource use and latency.
 */
public final class Soak implements LoadObserver {
  private static final long STEP_MS = 20;
  private static final long WARM_UP_S = 3;
  private static final long TIMEOUT_S = 120;
  private static final long SNAPSHOT_TIMEOUT_S = 300;
  private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long RECORD_BYTES = 256;

  private final SoakPlan plan;
  private final Screen screen;
  private final DrilledSystem pair;
  private final PairSite site;
  private final PairObserver observer;
  private final SingleWriterRecorder latencies =
      new SingleWriterRecorder(TimeUnit.HOURS.toNanos(1), 3);
  private final List<String> problems = new ArrayList<>();
  private final SameAnswers answers = new SameAnswers();
  private final Json result = new Json();

  private Soak(SoakPlan plan, Screen screen, DrilledSystem pair) {
    this.plan = plan;
    this.screen = screen;
    this.pair = pair;
    site = pair.entry().site();
    observer = pair.entry().observer();
  }

  /**
   * Runs the soak test, and returns whether all checks passed. Always stops the processes that it
   * started. If {@code isTerminal} is true, the status line is redrawn in place.
   */
  public static boolean run(SoakPlan plan, PrintWriter out, boolean isTerminal)
      throws IOException, InterruptedException {
    Screen screen = new Screen(out, isTerminal);
    Site site =
        Site.ofPair(
            plan.directory(),
            plan.settings(),
            Testbed.LOOPBACK,
            ServiceKind.of(plan.settings()).sendersIn(plan.operations()));
    try (DrilledSystem pair = new DrilledSystem(site, screen)) {
      boolean isOk = new Soak(plan, screen, pair).carryOut();
      if (isOk && !plan.isKept() && plan.directory().isEmpty()) {
        pair.discard();
      }
      return isOk;
    }
  }

  private boolean carryOut() throws IOException, InterruptedException {
    screen.line("soak in " + pair.site().directory());
    pair.start();
    if (!until(observer::isFullyRedundant, TIMEOUT_S)) {
      throw new CommandException(
          "the cluster was not fully redundant within " + TIMEOUT_S + " s of its start");
    }
    fill();
    if (plan.isOfWindows()) {
      compare();
    } else {
      soak();
    }
    if (!until(() -> observer.isFullyRedundant() && pair.catchUp().isCaughtUp(), TIMEOUT_S)) {
      problems.add("the cluster was not fully redundant and caught up at the end");
    }
    for (LoggedEvent event : observer.events()) {
      if (event.is("snapshotFailed") || event.is("divergence") || event.is("snapshotSkipped")) {
        problems.add(event.source() + ": " + event.name() + ": " + event.text("message"));
      }
    }
    pair.end();
    result.put("ok", problems.isEmpty());
    result.put("problems", problems);
    if (plan.json().isPresent()) {
      Files.writeString(plan.json().get(), result + "\n");
    }
    answers.warning().ifPresent(screen::line);
    problems.forEach(problem -> screen.line("PROBLEM: " + problem));
    screen.line("VERDICT: " + (problems.isEmpty() ? "OK" : "FAILED"));
    return problems.isEmpty();
  }

  /**
   * Records a latency. Called on the load thread. The main thread collects the recorded values
   * periodically.
   */
  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    latencies.recordValue(latencyNs);
  }

  /** Reads new events, and throws if a process has exited. */
  private void step() {
    pair.poll();
    pair.fleet().requireAlive();
  }

  private boolean until(BooleanSupplier condition, long timeoutS) throws InterruptedException {
    return Polling.until(condition, timeoutS, STEP_MS, this::step);
  }

  private void untilNs(long atNs) throws InterruptedException {
    until(() -> System.nanoTime() - atNs >= 0, Polling.FOREVER);
  }

  /** Starts a load on a new thread. */
  private LoadRunner load(OperationSource source, long count, long rate, LoadObserver observer) {
    Settings settings = pair.site().clientSettings();
    LoadRunner load = new LoadRunner(settings, source, LoadPlan.of(count, rate), observer);
    new Thread(load, "soak-client").start();
    return load;
  }

  /** Waits until all operations have been offered and answered. */
  private LoadResult await(LoadRunner load, long aboutSeconds) throws InterruptedException {
    if (!until(load::isDone, aboutSeconds + TIMEOUT_S)) {
      throw new CommandException(
          "only "
              + load.answered()
              + " operations were answered in "
              + (aboutSeconds + TIMEOUT_S)
              + " s: choose a lower rate");
    }
    if (load.trouble() != null) {
      throw new CommandException(load.trouble());
    }
    return load.result();
  }

  private void fill() throws InterruptedException {
    if (plan.book() == 0) {
      return;
    }
    screen.line(String.format(Locale.ROOT, "filling the book with %,d orders", plan.book()));
    try (OperationSource source = FlowSources.restingOrders(plan.book())) {
      LoadRunner load = load(source, plan.book(), plan.fillRate(), LoadObserver.NONE);
      LoadResult filled = await(load, plan.book() / plan.fillRate());
      if (filled.answered() < plan.book()) {
        throw new CommandException(
            "only " + filled.answered() + " of " + plan.book() + " orders were answered");
      }
    }
    result.put("restingOrders", plan.book());
  }

  private void soak() throws IOException, InterruptedException {
    long count = Math.multiplyExact(plan.rate(), plan.seconds());
    List<SoakSample> samples = new ArrayList<>();
    try (OperationSource source = plan.open(count)) {
      LoadRunner load = load(source, count, plan.rate(), and(answers));
      until(load::isFlowing, SNAPSHOT_TIMEOUT_S);
      long startNs = System.nanoTime();
      long answered = 0;
      for (long at = plan.sampleSeconds(); at <= plan.seconds(); at += plan.sampleSeconds()) {
        untilNs(startNs + at * NS_PER_SECOND);
        long now = load.answered();
        SoakSample sample =
            new SoakSample(at, now - answered, latencies.getIntervalHistogram(), usage());
        answered = now;
        samples.add(sample);
        screen.line(sample.text());
      }
      requireAnswered(await(load, 1));
      load.queries().textFor(ServiceKind.of(plan.settings())).ifPresent(screen::line);
    }
    result.put("samples", samples.stream().map(SoakSample::json).toList());
    screen.line(ResourceGrowthCheck.rule());
    long segmentRecords = plan.settings().getLong(Setting.JOURNAL_SEGMENT_RECORDS);
    problems.addAll(new ResourceGrowthCheck(samples, segmentRecords * RECORD_BYTES).problems());
    Map<String, NodeUsage> last = samples.get(samples.size() - 1).nodes();
    last.forEach((letter, usage) -> {
      if (usage.snapshots() == 0 || usage.prunings() == 0) {
        problems.add(
            "node "
                + letter
                + " took "
                + usage.snapshots()
                + " snapshots and pruned its journal "
                + usage.prunings()
                + " times: soak longer, or lower the snapshot intervals");
      }
    });
  }

  /** Returns each node's current resource use, keyed by node letter. */
  private Map<String, NodeUsage> usage() throws IOException {
    Map<String, NodeUsage> usage = new LinkedHashMap<>();
    for (int nodeId : site.nodeIds()) {
      String name = Site.nameOf(nodeId);
      long pid = pair.fleet().process(name).pid();
      usage.put(
          site.letterOf(nodeId),
          NodeUsage.of(name, site.directoryOf(name), pid, observer.events()));
    }
    return usage;
  }

  private void requireAnswered(LoadResult load) {
    result.put("offered", load.offered());
    result.put("answered", load.answered());
    result.put("latencyMicros", Latencies.json(load.latencies()));
    screen.line(
        String.format(
            Locale.ROOT,
            "offered %,d at %,.0f/s  answered %,d  lost %d  out of order %d",
            load.offered(),
            load.measuredRate(),
            load.answered(),
            load.lost(),
            load.outOfOrder()));
    if (load.lost() != 0) {
      problems.add(load.lost() + " operations were never answered");
    }
  }

  private void compare() throws InterruptedException {
    List<SnapshotWindow> windows = new ArrayList<>();
    try (OperationSource source = plan.open(Long.MAX_VALUE)) {
      LoadRunner load = load(source, Long.MAX_VALUE >> 1, plan.rate(), and(answers));
      until(load::isFlowing, SNAPSHOT_TIMEOUT_S);
      // Take an unmeasured snapshot first, because it must replay the whole history.
      Path hot = site.directoryOf(observer.otherThan(observer.primary()));
      SnapshotRequest request = SnapshotRequest.of(new SnapshotStore(hot));
      request.make();
      awaitDone(request);
      // Do not measure this window either, because the node is still JIT-compiling the snapshot
      // code.
      screen.line("not measured: " + window(request, true).text());
      for (int i = 0; i < 2 * plan.windows(); i++) {
        // Alternate the order within each pair of windows, so that drift favors neither kind.
        boolean isWithSnapshots = (i % 2 == 1) != (i / 2 % 2 == 1);
        SnapshotWindow window = window(request, isWithSnapshots);
        windows.add(window);
        screen.line(window.text());
      }
      load.finish();
      requireAnswered(await(load, 1));
    }
    WindowComparison comparison = new WindowComparison(windows);
    comparison.lines().forEach(screen::line);
    screen.line(WindowComparison.rule());
    comparison.addTo(result);
    problems.addAll(comparison.problems());
  }

  private void awaitDone(SnapshotRequest request) throws InterruptedException {
    if (!until(request::isDone, SNAPSHOT_TIMEOUT_S)) {
      throw new CommandException(
          "the hot standby took no snapshot within " + SNAPSHOT_TIMEOUT_S + " s");
    }
  }

  private SnapshotWindow window(SnapshotRequest request, boolean isWithSnapshots)
      throws InterruptedException {
    awaitDone(request);
    untilNs(System.nanoTime() + WARM_UP_S * NS_PER_SECOND);
    // Count events, not requests: a request completes without a snapshot if there are no new
    // records.
    long before = snapshots();
    latencies.getIntervalHistogram();
    long endNs = System.nanoTime() + plan.windowSeconds() * NS_PER_SECOND;
    while (System.nanoTime() - endNs < 0) {
      if (isWithSnapshots && request.isDone()) {
        request.make();
      }
      step();
      Thread.sleep(STEP_MS);
    }
    int unfinished = request.isDone() ? 0 : 1;
    int taken = (int) (snapshots() - before) + unfinished;
    return new SnapshotWindow(isWithSnapshots, taken, latencies.getIntervalHistogram());
  }

  private long snapshots() {
    return observer.events().stream().filter(event -> event.is("snapshot")).count();
  }
}
