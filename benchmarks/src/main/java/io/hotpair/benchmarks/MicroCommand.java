package io.hotpair.benchmarks;

import io.hotpair.benchmarks.meter.MeterBenchmark;
import io.hotpair.engine.command.BuildVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Runs the JMH microbenchmarks. */
@Command(
    name = "micro",
    description = {
      "Runs the JMH microbenchmarks. All arguments after 'micro' go to JMH, for example:",
      "  micro -prof gc                    all, with bytes allocated per operation",
      "  micro Journal -p size=64 -f 1     those whose name contains Journal",
      "  micro -l                          a list",
      "  micro -rf json -rff FILE          results as JSON"
    },
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class)
final class MicroCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  /** Keeps picocli from rejecting JMH's options. JMH receives the original arguments in order. */
  @Unmatched private final List<String> options = new ArrayList<>();

  @Parameters(hidden = true)
  private final List<String> patterns = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    List<String> all = spec.root().commandLine().getParseResult().originalArgs();
    // The meter's counters make sense only slice by slice, as its own command reads them.
    Stream<String> withoutMeter = Stream.of("-e", MeterBenchmark.class.getSimpleName());
    org.openjdk.jmh.Main.main(
        Stream.concat(all.stream().skip(1), withoutMeter).toArray(String[]::new));
    return 0;
  }
}
