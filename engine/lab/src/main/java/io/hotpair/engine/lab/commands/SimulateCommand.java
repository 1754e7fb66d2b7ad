package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.lab.simulator.InjectedBugResult;
import io.hotpair.engine.lab.simulator.MinimizedRun;
import io.hotpair.engine.lab.simulator.RunQueue;
import io.hotpair.engine.lab.simulator.SeedRange;
import io.hotpair.engine.lab.simulator.SeedRuns;
import io.hotpair.engine.lab.simulator.SimRunResult;
import io.hotpair.engine.lab.simulator.SimulationReport;
import io.hotpair.engine.lab.simulator.Simulator;
import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.ServiceFaults;
import io.hotpair.engine.lab.simulator.service.UserOperations;
import io.hotpair.engine.lab.simulator.service.UserService;
import io.hotpair.engine.process.loading.ServiceKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Runs the simulator, or checks that it detects injected bugs. */
@Command(
    name = "simulate",
    description = {
      "Runs the production code against a simulated network, disks and clocks, and checks most"
          + " invariants after every step. Each seed determines one run with its own faults. With"
          + " --service or --jar, your service runs alongside the simulator's own. The first fault of your service ends the command, unless you give --trace.",
      "The exit code is 0 only if no run failed (with --breaks: if every injected bug was detected)."
    })
public final class SimulateCommand extends Subcommand {
  private static final int MOST_FAILURES_SHOWN = 5;
  private static final int FIRST_TURNS = 20;
  private static final int MOST_DEFAULT_THREADS = 4;
  private static final long PROGRESS_INTERVAL = 5_000;

  /** A long-life run takes about as long as this many other runs. */
  private static final int SEEDS_PER_LONG_LIFE = 20;

  /** The options that determine a run, apart from its seed, kind and cluster size. */
  private static final Set<String> OF_THE_RUN =
      Set.of("--faults", "--service", "--jar", "--operations", "--from-snapshot");

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of seeds for each kind of run and cluster size (default: "
              + "${DEFAULT-VALUE}). If other kinds run too, the slow long-life kind uses only one"
              + " seed in "
              + SEEDS_PER_LONG_LIFE
              + ".",
      defaultValue = "1000")
  private long seeds;

  @Option(
      names = "--from",
      paramLabel = "SEED",
      description = "The first seed (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private long from;

  @Option(
      names = "--kinds",
      split = ",",
      paramLabel = "KIND",
      description =
          "Kinds of run (default: all). transient: faults come and go. permanent: most "
              + "faults are never repaired. One node, one watchdog and one client still work, and"
              + " must keep committing. long-life: hundreds of restarts, takeovers and sessions, "
              + "with size limits checked. recovery: an operator runs promote and accept, and "
              + "only the announced loss is allowed. system: two clusters with such faults, joined"
              + " by a link or by a cycle of links. site-switch and site-loss add a site with two nodes and a watchdog. An operator switches between the sites under transient faults, or recovers from the loss of one.")
  private List<RunKind> kinds = List.of(RunKind.values());

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "N",
      description = "Numbers of nodes, 2 or 3 (default: ${DEFAULT-VALUE}).",
      defaultValue = "2,3")
  private List<Integer> nodes;

  @Option(
      names = "--watchdogs",
      split = ",",
      paramLabel = "N",
      description = "Numbers of watchdogs, 1 to 3, such as 1,2,3 (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private List<Integer> watchdogs;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      description =
          "The faults from which each run draws its mix (default: all): ${COMPLETION-CANDIDATES}.")
  private List<Fault> faults = List.of();

  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "Number of concurrent runs (default: one for each processor, at most "
              + MOST_DEFAULT_THREADS
              + "; 1 with your own service).")
  private Integer threads;

  @Option(
      names = "--twice",
      negatable = true,
      fallbackValue = "true",
      defaultValue = "true",
      description =
          "Run each seed twice and compare the traces' digests (default: ${DEFAULT-VALUE}).")
  private boolean isTwice;

  @Option(
      names = "--trace",
      paramLabel = "N",
      description =
          "Number of events to show from the end of a failed run; 0 lists the failed runs without minimizing them (default: ${DEFAULT-VALUE}).",
      defaultValue = "60")
  private int events;

  @Mixin private ServiceOptions serviceOptions;
  @Mixin private OperationsOption operations;
  @Mixin private SnapshotOption start;

  @Option(
      names = "--breaks",
      description =
          "Inject one bug after another, and show which invariant detects each and after "
              + "how many seeds. --seeds limits the number of seeds tried for each bug. The "
              + "simulator chooses the faults and the cluster size that provoke each bug.")
  private boolean isBreaks;

  @Override
  public Integer call() {
    if (isBreaks) {
      return showBreaks() ? 0 : 1;
    }
    Map<RunKind, Long> runs = new EnumMap<>(RunKind.class);
    Reached reached = new Reached();
    long failed = 0;
    List<SeedRuns> batches = batches();
    try (RunQueue queue = new RunQueue(threads())) {
      startFirstSeeds(batches, queue);
      for (SeedRuns batch : batches) {
        failed += finish(batch, queue, reached);
        runs.merge(batch.options().kind(), batch.range().count(), Long::sum);
      }
    } catch (ServiceFaultShown e) {
      return 1;
    }
    reached.table().forEach(this::printLine);
    StringJoiner byKind = new StringJoiner(", ");
    runs.forEach((kind, count) -> byKind.add(count + " " + kind));
    long total = runs.values().stream().mapToLong(count -> count).sum();
    printf("total: %d runs (%s), %d failed%n", total, byKind, failed);
    UserService user = batches.get(0).options().userService();
    Optional<String> fault = user.isPresent() ? user.checkUsedInstance() : Optional.empty();
    if (fault.isPresent()) {
      printLine("FAILED: " + fault.get());
      return 1;
    }
    if (user.isPresent() && failed == 0) {
      printf("the longest run applied your first %d operations%n", user.operations().reached());
      user.operations().warnings().forEach(this::printLine);
    } else if (user.isPresent() && user.operations().hasQueries()) {
      printLine("if the nodes' states differ, 'hotpair check' tells whether a query is the cause");
    }
    return failed == 0 ? 0 : 1;
  }

  /**
   * Returns the options for each combination of run kind and cluster size that is to be simulated.
   * All combinations are validated before any run starts.
   */
  private List<SeedRuns> batches() {
    Set<Fault> allowed = faults.isEmpty() ? Fault.all() : EnumSet.copyOf(faults);
    Set<RunKind> selected = EnumSet.copyOf(kinds);
    List<SeedRuns> batches = new ArrayList<>();
    try {
      UserService userService = userService();
      for (RunKind kind : selected) {
        boolean isSampled = kind == RunKind.LONG_LIFE && selected.size() > 1 && seeds > 0;
        long count = isSampled ? Math.max(1, seeds / SEEDS_PER_LONG_LIFE) : seeds;
        for (int nodeCount : nodes) {
          for (int watchdogCount : watchdogs) {
            SimulationOptions options =
                new SimulationOptions(kind, nodeCount, watchdogCount, allowed, userService);
            SeedRange range = new SeedRange(from, count, threads(), isTwice);
            batches.add(new SeedRuns(range, options, printer(options, count)));
          }
        }
      }
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage());
    }
    return batches;
  }

  /** A user's service may have static state, which concurrent runs would share. */
  private int threads() {
    if (threads != null) {
      return threads;
    }
    int processors = Runtime.getRuntime().availableProcessors();
    return hasUserService() ? 1 : Math.min(processors, MOST_DEFAULT_THREADS);
  }

  private Consumer<SimRunResult> printer(SimulationOptions options, long count) {
    AtomicLong done = new AtomicLong();
    return result -> {
      if (result.isFailed()) {
        onFailed(result, options);
      } else if (done.incrementAndGet() % PROGRESS_INTERVAL == 0) {
        printf("%s: %d of %d seeds%n", options.label(), done.get(), count);
      }
    };
  }

  private void onFailed(SimRunResult failed, SimulationOptions options) {
    boolean isTraceAsked = spec.commandLine().getParseResult().hasMatchedOption("--trace");
    if (isTraceAsked || !ServiceFaults.includes(failed.violation())) {
      printLine(oneLine(failed, options));
      return;
    }
    printLine(
        oneLine(failed, options)
            + ServiceFaults.explain(failed.violation(), options.userService()));
    printAgain(failed, options);
    throw new ServiceFaultShown();
  }

  /** Ends the command. A service's fault fails most seeds alike, which would bury its report. */
  private static final class ServiceFaultShown extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Lets the kinds of run take turns, so that a bug that only the last kind finds shows early. */
  private static void startFirstSeeds(List<SeedRuns> batches, RunQueue queue) {
    for (int turn = 0; turn < FIRST_TURNS; turn++) {
      batches.forEach(batch -> batch.startEarly(queue, seedsPerTurn(batch.options().kind())));
    }
  }

  /** Quick kinds run more seeds, so that the slow kinds do not take most of the time. */
  private static int seedsPerTurn(RunKind kind) {
    return switch (kind) {
      case TRANSIENT -> 3;
      case PERMANENT, RECOVERY -> 2;
      case SYSTEM, SITE_SWITCH, SITE_LOSS -> 1;
      case LONG_LIFE -> 0;
    };
  }

  /** Runs the remaining seeds of a batch, and returns the number of its failed runs. */
  private int finish(SeedRuns batch, RunQueue queue, Reached reached) {
    SimulationOptions options = batch.options();
    SimulationReport report = batch.finish(queue);
    report.addReachedTo(reached);
    List<SimRunResult> failures = report.failures();
    failures.stream()
        .limit(events > 0 ? MOST_FAILURES_SHOWN : 0)
        .forEach(failed -> show(failed, options));
    printf(
        "%s, seeds %d to %d: %s%n",
        options.label(), from, from + batch.range().count() - 1, report.summary());
    return failures.size();
  }

  /**
   * Loads the user's service, if any, and its operations. Loads only as many operations as one run
   * can use.
   */
  private UserService userService() {
    if (!hasUserService()) {
      return UserService.NONE;
    }
    ServiceKind kind = ServiceKind.of(serviceOptions.over(Settings.defaults()));
    try (OperationSource source =
        kind.open(operations.anyFileFor(kind), 1, UserOperations.MAX_COUNT)) {
      return new UserService(
          kind::newService,
          new UserOperations(
              SentOperation.allOf(source), kind.link(), start.copyFor(kind), kind.newCodec()));
    }
  }

  private boolean hasUserService() {
    return serviceOptions.isGiven()
        || spec.commandLine().getParseResult().hasMatchedOption("--from-snapshot");
  }

  private static String oneLine(SimRunResult result, SimulationOptions options) {
    String why = result.violation().getMessage();
    return "seed " + result.seed() + " (" + options.label() + "): " + why;
  }

  /**
   * Prints a failed run. The run is minimized before it is printed, except if a script chooses its
   * faults or its failure is not reproducible.
   */
  private void show(SimRunResult failed, SimulationOptions options) {
    out().println();
    SimRunResult result = Simulator.trace(failed.seed(), options, events);
    if (result.isFailed()
        && (options.kind() == RunKind.TRANSIENT || options.kind() == RunKind.PERMANENT)) {
      MinimizedRun least = MinimizedRun.of(result, options, events, MinimizedRun.TIME_LIMIT);
      result = least.result();
      out().println(oneLine(result, options));
      out().println(least);
    }
    out().println(result.inputs().mix());
    result.trace().forEach(out()::println);
    printAgain(result, options);
  }

  private void printAgain(SimRunResult result, SimulationOptions options) {
    printf(
        "again: hotpair simulate --from %d --seeds 1 --kinds %s --nodes %d --watchdogs %d%s --trace 400%n%n",
        result.seed(), options.kind(), options.nodes(), options.watchdogs(), optionsOfTheRun());
  }

  /** Returns the options in {@link #OF_THE_RUN} that were given, quoted for a shell. */
  private String optionsOfTheRun() {
    StringBuilder text = new StringBuilder();
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
      if (OF_THE_RUN.contains(option.longestName())) {
        String value = String.join(",", option.originalStringValues());
        boolean isPlain = value.matches("[\\w,./:-]+");
        text.append(' ').append(option.longestName()).append(' ');
        text.append(isPlain ? value : "'" + value.replace("'", "'\\''") + "'");
      }
    }
    return text.toString();
  }

  private boolean showBreaks() {
    printLine(InjectedBugResult.HEADING);
    boolean isEachCaught = true;
    for (InjectedBug what : InjectedBug.values()) {
      InjectedBugResult result = InjectedBugResult.search(what, from, seeds);
      isEachCaught &= result.isCaught();
      printLine(result);
    }
    printLine(
        isEachCaught ? "every injected bug was detected" : "SOME INJECTED BUGS WERE NOT DETECTED");
    return isEachCaught;
  }
}
