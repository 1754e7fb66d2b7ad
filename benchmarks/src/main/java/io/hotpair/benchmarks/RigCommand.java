package io.hotpair.benchmarks;

import io.hotpair.benchmarks.report.Markdown;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.rig.Findings;
import io.hotpair.benchmarks.rig.Rig;
import io.hotpair.benchmarks.system.BenchSystem;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that has a rig measure some systems, and says what it found. */
@Command(mixinStandardHelpOptions = true)
abstract class RigCommand implements Runnable {
  @Spec private CommandSpec spec;
  @Mixin LoadArguments load;

  @Option(names = "--json", paramLabel = "FILE", description = "Write everything for machines.")
  private Path json;

  /** The first system is compared with each other one. */
  final void measure(List<BenchSystem> systems, Rig rig) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Machine machine = Machine.here();
    out.println("machine: " + machine.line());
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    for (BenchSystem system : systems) {
      settings.put(system.name(), system.settings());
      out.println(system.name() + ": " + system.settings());
    }
    Findings findings = new Findings(out);
    findings.gather(rig, systems, load.runs());
    String command = String.join(" ", spec.root().commandLine().getParseResult().originalArgs());
    BenchResult result = BenchResult.of("bench " + command, machine, settings, findings.results());
    out.println();
    out.print(Markdown.of(result));
    if (json != null) {
      result.write(json);
    }
    findings.requireComplete();
  }
}
