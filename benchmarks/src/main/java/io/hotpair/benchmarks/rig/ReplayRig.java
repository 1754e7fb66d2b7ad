package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.OtherBuild;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.lab.harness.Collector;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a cluster journal operations, stops it, and times that build's {@code hotpair journal
 * replay}. Each replay has a new JVM, so its rate includes compilation.
 *
 * @param rate the number of operations for each second of the options
 */
public record ReplayRig(LoadOptions options, long rate) implements Rig {
  private static final int REPLAYS = 3;
  private static final int WINDOW = 1024;
  private static final double STEP_S = 0.1;
  private static final Pattern RATE = Pattern.compile("([0-9,]+) a second");

  @Override
  public void run(BenchSystem kind, int run, ResultCollector findings) {
    try (Scratch scratch = options.newScratch(kind)) {
      Path directory = HotpairSystem.directoryOf(scratch, record(kind, scratch));
      List<String> own =
          JavaCommand.of(
              JavaCommand.JAVA_HOME,
              List.of("-XX:+UseTransparentHugePages"),
              "journal",
              "replay",
              directory.toString(),
              "--service",
              Workload.service(options.size()).name().toLowerCase(Locale.ROOT));
      List<String> command =
          kind instanceof OtherBuild other ? other.command(own) : withoutNodeOptions(own);
      for (int i = 1; i <= REPLAYS; i++) {
        Map<String, Double> figures = Map.of("replayed/s", replay(command));
        findings.add(
            new RunResult(
                kind.name(), "replay", (run - 1) * REPLAYS + i, figures, List.of(), List.of()));
      }
    }
  }

  /** Returns the id of a node whose journal has all operations. */
  private int record(BenchSystem kind, Scratch scratch) {
    try (RunningSystem system = kind.start(scratch);
        ClosedLoop loop = new ClosedLoop(options.operations())) {
      loop.connect(system::connect);
      while (loop.offered() < rate * options.seconds()) {
        loop.run(WINDOW, STEP_S);
      }
      return system.leader();
    }
  }

  /** The launcher gives a concurrent collector and compiler options only to servers. */
  private static List<String> withoutNodeOptions(List<String> command) {
    return Collector.applyTo(Collector.replace(command, Collector.SERIAL)).stream()
        .filter(word -> !(JavaCommand.OF_NODES.contains(word) && word.contains("=")))
        .toList();
  }

  private static double replay(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher found = RATE.matcher(output);
      if (process.onExit().join().exitValue() != 0 || !found.find()) {
        throw new CommandException("the replay failed: " + output.strip());
      }
      return Double.parseDouble(found.group(1).replace(",", ""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
