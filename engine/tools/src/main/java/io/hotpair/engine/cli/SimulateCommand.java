package io.hotpair.engine.cli;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.simulation.Break;
import io.hotpair.engine.simulation.BreakResult;
import io.hotpair.engine.simulation.Fault;
import io.hotpair.engine.simulation.Guest;
import io.hotpair.engine.simulation.LeastWorld;
import io.hotpair.engine.simulation.SimulationOptions;
import io.hotpair.engine.simulation.SimulationReport;
import io.hotpair.engine.simulation.Simulator;
import io.hotpair.engine.simulation.WorldResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Runs simulated worlds, or the table of deliberate breaks. Exit code 0 only if all is well. */
@Command(
    name = "simulate",
    description = {
      "Tests the protocol with deterministic fault injection. Runs the production code once per"
          + " seed, and checks every invariant after every step. With --service or --jar, your"
          + " service runs beside the simulator's own.",
      "The exit code is 0 only if no run failed, or with --breaks if every injected bug was caught."
    })
final class SimulateCommand extends Subcommand {
  private static final int MOST_FAILURES_SHOWN = 5;
  private static final int MOST_OPERATIONS = 10_000;
  private static final long PROGRESS_INTERVAL = 5_000;
  private static final Set<String> OF_THE_WORLD =
      Set.of("--watchdogs", "--faults", "--service", "--jar", "--operations");

  @Option(
      names = "--seeds",
      description = "Number of seeds (default: ${DEFAULT-VALUE}).",
      defaultValue = "2000")
  private long seeds;

  @Option(
      names = "--from",
      description = "The first seed (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private long from;

  @Option(
      names = "--nodes",
      description = "Number of nodes, 2 or 3 (default: both, one after the other).")
  private Integer nodes;

  @Option(
      names = "--watchdogs",
      description = "Number of watchdogs, 1 to 3 (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private int watchdogs;

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      description =
          "Faults to inject. Each run uses its own mix of them (default: all):"
              + " ${COMPLETION-CANDIDATES}.")
  private List<Fault> faults = List.of();

  @Option(
      names = "--threads",
      description = "Number of parallel runs (default: ${DEFAULT-VALUE}).",
      defaultValue = "1")
  private int threads;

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
      description = "Number of final events to show for a failed run (default: ${DEFAULT-VALUE}).",
      defaultValue = "60")
  private int events;

  @Mixin private ServiceOptions serviceOptions;
  @Mixin private OperationsOption operations;

  @Option(
      names = "--breaks",
      description =
          "Inject known bugs one at a time, and show how many seeds it takes to catch each. --seeds"
              + " limits the search; 20000 is enough for all.")
  private boolean isBreaks;

  @Override
  public Integer call() {
    int[] counts = nodes == null ? new int[] {2, 3} : new int[] {nodes};
    if (isBreaks) {
      return showBreaks(counts) ? 0 : 1;
    }
    boolean isWell = true;
    for (int count : counts) {
      isWell &= simulate(count);
    }
    return isWell ? 0 : 1;
  }

  private boolean simulate(int count) {
    SimulationOptions options = options(count);
    AtomicLong done = new AtomicLong();
    SimulationReport report =
        Simulator.run(
            options,
            result -> {
              if (result.isFailed()) {
                say(oneLine(result));
              } else if (done.incrementAndGet() % PROGRESS_INTERVAL == 0) {
                printf("%d nodes: %d of %d seeds%n", count, done.get(), seeds);
              }
            });
    List<WorldResult> failures = report.failures();
    for (int i = 0; i < Math.min(MOST_FAILURES_SHOWN, failures.size()); i++) {
      show(failures.get(i), options);
    }
    printf("%d nodes, seeds %d to %d: %s%n", count, from, from + seeds - 1, report.summary());
    return failures.isEmpty();
  }

  private SimulationOptions options(int count) {
    Set<Fault> allowed = faults.isEmpty() ? Fault.all() : EnumSet.copyOf(faults);
    try {
      return new SimulationOptions(
          from, seeds, count, allowed, threads, isTwice, guest(), watchdogs);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage());
    }
  }

  /** Reads no more operations than a world can have. */
  private Guest guest() {
    if (!serviceOptions.isGiven()) {
      return Guest.NONE;
    }
    ServiceKind kind = ServiceKind.of(serviceOptions.over(Settings.defaults()));
    List<byte[]> played = new ArrayList<>();
    try (OperationSource source = kind.open(operations.anyFileFor(kind), 1, MOST_OPERATIONS)) {
      UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
      int length = source.next(buffer, 0);
      for (; length != OperationSource.END; length = source.next(buffer, 0)) {
        played.add(Arrays.copyOf(buffer.byteArray(), length));
      }
    }
    return new Guest(kind::newService, played);
  }

  private static String oneLine(WorldResult result) {
    String why = result.violation().getMessage();
    return "seed " + result.seed() + " with " + result.nodes() + " nodes: " + why;
  }

  /** What is left of a failed world. One that fails only at times is shown as it is. */
  private void show(WorldResult failed, SimulationOptions options) {
    out().println();
    WorldResult result = Simulator.trace(failed.seed(), options, events);
    if (result.isFailed()) {
      LeastWorld least = LeastWorld.of(result, options, events);
      result = least.result();
      out().println(oneLine(result));
      out().println(least);
    }
    out().println(result.mix());
    result.trace().forEach(out()::println);
    printf(
        "again: hotpair simulate --from %d --seeds 1 --nodes %d%s --trace 400%n%n",
        result.seed(), result.nodes(), optionsOfTheWorld());
  }

  /** What was given beside seed and nodes that makes a world, as a shell takes it. */
  private String optionsOfTheWorld() {
    StringBuilder text = new StringBuilder();
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
      if (OF_THE_WORLD.contains(option.longestName())) {
        String value = String.join(",", option.originalStringValues());
        boolean isPlain = value.matches("[\\w,./:-]+");
        text.append(' ').append(option.longestName()).append(' ');
        text.append(isPlain ? value : "'" + value.replace("'", "'\\''") + "'");
      }
    }
    return text.toString();
  }

  private boolean showBreaks(int[] counts) {
    printf("%-50s %-12s %-7s  %6s  %s%n", "break", "rule", "worlds", "seeds", "caught by");
    boolean isEachCaught = true;
    for (Break what : Break.values()) {
      int[] fitting = Arrays.stream(counts).filter(n -> n >= what.leastNodes()).toArray();
      boolean isCaught = fitting.length == 0;
      for (int count : fitting) {
        BreakResult result = BreakResult.search(what, count, from, seeds);
        isCaught |= result.isCaught();
        say(result);
      }
      isEachCaught &= isCaught;
    }
    say(isEachCaught ? "each break is caught" : "NOT EVERY BREAK IS CAUGHT");
    return isEachCaught;
  }
}
