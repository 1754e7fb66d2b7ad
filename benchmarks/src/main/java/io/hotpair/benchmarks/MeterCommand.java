package io.hotpair.benchmarks;

import io.hotpair.benchmarks.meter.Figure;
import io.hotpair.benchmarks.meter.MeterBenchmark;
import io.hotpair.benchmarks.report.TerminalReport;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.Builds;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs {@link MeterBenchmark}, and compares its slices in pairs. */
@Command(
    name = "meter",
    description =
        "Measures the time and the calls that one order costs, without the scheduler. One thread runs a client and both nodes.",
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class)
final class MeterCommand implements Runnable {
  private static final List<String> BUILDS = List.of("hotpair", "other build");

  enum Load {
    IPC("ipc", 1, "one order over IPC"),
    UDP("multicast", 1, "one order over UDP"),
    BATCH("multicast", 1_000, "batches of 1,000 over UDP");

    private final String channel;
    private final int batch;
    private final String label;

    Load(String channel, int batch, String label) {
      this.channel = channel;
      this.batch = batch;
      this.label = label;
    }
  }

  @Spec private CommandSpec spec;

  @Option(
      names = "--load",
      split = ",",
      paramLabel = "LOAD",
      description = "One order over ipc or udp, or a batch of 1,000. Default: ${DEFAULT-VALUE}.",
      defaultValue = "ipc,udp,batch")
  private List<Load> loads;

  @Option(
      names = "--against-build",
      paramLabel = "PATH",
      description = "Run the jars of this unpacked archive or built checkout in turn.")
  private @Nullable Path against;

  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description = "Use the orders of this LOBSTER or ITCH 5.0 file, instead of generated orders.")
  private @Nullable Path orders;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Measured slices per build. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10")
  private int runs;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Seconds per slice. Default: ${DEFAULT-VALUE}.",
      defaultValue = "1")
  private double seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Warm-up per build and load. Default: ${DEFAULT-VALUE}.",
      defaultValue = "30")
  private double warmUp;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Directory for journals during the run. Default: ${DEFAULT-VALUE}.",
      defaultValue = "hotpair-bench")
  private Path directory;

  @Option(names = "--json", paramLabel = "FILE", description = "Write the results to this file.")
  private @Nullable Path json;

  @Override
  public void run() {
    if (runs < 1 || !(seconds >= 0.001) || !(warmUp >= 0)) {
      throw new IllegalArgumentException(
          "--runs must be at least 1, --seconds at least 0.001, and --warm-up at least 0");
    }
    // Bad input is reported here, because JMH would bury it in a stack trace.
    TradingDay day = orders == null ? TradingDay.generate(1) : TradingDay.read(orders);
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    settings.put(BUILDS.get(0), Map.of("workload", "headline: " + day));
    if (against != null) {
      settings.put(BUILDS.get(1), Map.of("jars", Builds.at(against).toString()));
    }
    Machine machine = Machine.here();
    print(machine.line() + "\n");

    List<RunResult> slices = new ArrayList<>();
    for (Load load : loads) {
      print("Measuring " + load.label + ".\n");
      slices.addAll(measure(load, settings.size()));
    }
    String command = String.join(" ", spec.root().commandLine().getParseResult().originalArgs());
    BenchResult result = BenchResult.of("bench " + command, machine, settings, slices);
    print("\n" + TerminalReport.of(result));
    if (json != null) {
      result.write(json);
    }
  }

  private void print(String text) {
    spec.commandLine().getOut().append(text).flush();
  }

  private List<RunResult> measure(Load load, int builds) {
    List<RunResult> slices = new ArrayList<>();
    try {
      for (var fork : new Runner(options(load, builds)).runSingle().getBenchmarkResults()) {
        for (IterationResult slice : fork.getIterationResults()) {
          String build = BUILDS.get((int) counter(slice, "build"));
          int pair = 1 + slices.size() / builds;
          slices.add(new RunResult(build, load.label, pair, figures(slice), List.of(), List.of()));
        }
      }
    } catch (RunnerException e) {
      Throwable[] causes = e.getCause() == null ? new Throwable[0] : e.getCause().getSuppressed();
      throw new CommandException("the meter failed: " + (causes.length == 0 ? e : causes[0]), e);
    }
    return slices;
  }

  private static Map<String, Double> figures(IterationResult slice) {
    Map<String, Double> figures = new LinkedHashMap<>();
    for (Figure figure : Figure.values()) {
      figures.put(figure.label(), counter(slice, figure.counter()));
    }
    figures.values().removeIf(value -> value.isNaN());
    return figures;
  }

  private static double counter(IterationResult slice, String name) {
    return slice.getSecondaryResults().get(name).getScore();
  }

  private Options options(Load load, int builds) {
    TimeValue slice = TimeValue.milliseconds((long) (seconds * 1_000));
    return new OptionsBuilder()
        .include(MeterBenchmark.class.getName())
        .param("channel", load.channel)
        .param("batch", Integer.toString(load.batch))
        .param("orders", textOf(orders))
        .param("against", textOf(against))
        .param("directory", textOf(directory))
        .warmupIterations(builds * (int) Math.ceil(warmUp / seconds))
        .warmupTime(slice)
        .measurementIterations(builds * runs)
        .measurementTime(slice)
        .forks(1)
        .jvmArgsAppend(
            JavaCommand.OF_NODES.stream()
                .filter(option -> option.startsWith("-XX:") && !option.endsWith("GC"))
                .toArray(String[]::new))
        .shouldFailOnError(true)
        .verbosity(VerboseMode.SILENT)
        .build();
  }

  private static String textOf(@Nullable Path path) {
    return path == null ? MeterBenchmark.NONE : path.toAbsolutePath().toString();
  }
}
