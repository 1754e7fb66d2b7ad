package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.lab.harness.load.LoadTrace;
import io.hotpair.engine.lab.harness.load.SameAnswers;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Sends load to a running cluster as a remote client. */
@Command(
    name = "load",
    description = {
      "Sends operations to a running cluster, and reports latencies. The rate is fixed (open loop),"
          + " and each latency is measured from the intended send time.",
      "If the operations name their senders, the load opens those session names. It refuses a name that another program has opened.",
      "The exit code is 0 only if every operation was answered."
    },
    showDefaultValues = true)
public final class LoadCommand extends Subcommand {
  private static final int MAX_RATE = 10_000_000;
  private static final long SHOW_MS = 1_000;
  private static final long LAST_ANSWERS_S = 5;

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions serviceOptions;
  @Mixin private FlowOptions flow;
  @Mixin private OrderOption order;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed for generated operations.",
      defaultValue = "1")
  private long seed;

  @Option(
      names = "--rate",
      paramLabel = "RATE",
      description = "Operations per second.",
      defaultValue = "10000")
  private long rate;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Maximum number of operations. Default: no limit.")
  private Long count;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Maximum duration in seconds.",
      defaultValue = "10")
  private long seconds;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean isJson;

  @Option(
      names = "--gap-ms",
      paramLabel = "MS",
      description =
          "List each period of at least this length in which an operation was due, but no answer arrived.",
      defaultValue = "10")
  private long gapMs;

  @Option(
      names = "--histogram-log",
      paramLabel = "FILE",
      description =
          "Write each second's latencies to a new file, as an HdrHistogram log in nanoseconds.")
  private Path histogramLog;

  @Option(
      names = "--take-over",
      description = "Open the senders' names even if that fences another program.")
  private boolean takesOver;

  @Option(names = "--trace", hidden = true)
  private Path trace;

  private volatile boolean isEnding;

  @Override
  public Integer call() throws Exception {
    OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE);
    OptionChecks.require(spec, count == null || count >= 1, "--count " + count, "1 or more");
    OptionChecks.require(spec, seconds >= 1, "--seconds " + seconds, "1 or more");
    OptionChecks.require(spec, gapMs >= 1, "--gap-ms " + gapMs, "1 or more");
    Settings settings = serviceOptions.over(options.settings());
    ServiceKind service = ServiceKind.of(settings);
    Optional<Path> file = flow.fileFor(service);
    Optional<String> remark = FlowSources.check(service.flow(), file);
    if (!isJson) {
      remark.ifPresent(this::printLine);
    }
    long most = count == null ? Math.multiplyExact(rate, seconds) : count;
    LoadPlan plan = LoadPlan.of(most, rate);
    if (count == null) {
      plan = plan.inTime();
    }
    long warmUpNs = plan.intendedNs(plan.warmUpCount());
    Gaps gaps = new Gaps(TimeUnit.MILLISECONDS.toNanos(gapMs), warmUpNs);
    boolean isStrict =
        order.isStrictFor(service, file, most, isJson ? this::printError : this::printLine);
    try (OperationSource source = FlowSources.ordered(service.open(file, seed, most), isStrict);
        LoadTrace traced = trace == null ? null : LoadTrace.create(trace);
        HistogramLog log = histogramLog == null ? null : new HistogramLog(histogramLog, warmUpNs)) {
      SameAnswers answers = new SameAnswers();
      LoadObserver observer = answers.and(traced == null ? gaps : gaps.and(traced));
      LoadRunner load =
          new LoadRunner(settings, source, plan, log == null ? observer : observer.and(log));
      if (takesOver) {
        load.takeOverNames();
      }
      if (traced != null) {
        traced.session(load::sessionId);
      }
      run(load, log == null ? () -> {} : log::writeInterval);
      int exitCode = report(load, gaps);
      load.queries().textFor(service).ifPresent(isJson ? this::printError : this::printLine);
      answers.warning().ifPresent(spec.commandLine().getErr()::println);
      return exitCode;
    }
  }

  /**
   * Handles a termination signal. After the first signal, the load stops sending and waits briefly
   * for the outstanding answers. A second signal stops the load immediately.
   */
  private void end(LoadRunner load) {
    if (isEnding || load.startNs() == 0) {
      load.stop();
    }
    isEnding = true;
    load.finish();
    CompletableFuture.delayedExecutor(LAST_ANSWERS_S, TimeUnit.SECONDS).execute(load::stop);
  }

  private void run(LoadRunner load, Runnable everySecond) throws InterruptedException {
    EndSignals.handle(() -> end(load));
    Thread thread = new Thread(load, "load-client");
    thread.start();
    for (thread.join(SHOW_MS); thread.isAlive(); thread.join(SHOW_MS)) {
      everySecond.run();
      if (load.startNs() != 0 && !isJson) {
        printLine(
            String.format(
                Locale.ROOT, "offered %,d  answered %,d", load.offered(), load.answered()));
      }
    }
  }

  private int report(LoadRunner load, Gaps gaps) {
    if (load.trouble() != null && load.offered() == 0) {
      throw new CommandException(load.trouble());
    }
    gaps.onEnd(System.nanoTime());
    LoadReport report = new LoadReport(load, gaps);
    printLine(isJson ? report.json() : report.text());
    if (load.trouble() != null) {
      throw new CommandException(load.trouble());
    }
    return load.result().lost() == 0 ? 0 : 1;
  }
}
