package io.hotpair.benchmarks;

import io.hotpair.benchmarks.page.Checkout;
import io.hotpair.benchmarks.page.Inputs;
import io.hotpair.benchmarks.page.Profile;
import io.hotpair.benchmarks.page.Section;
import io.hotpair.benchmarks.system.CorePlacement;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.OtherBuild;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Produces the results page. */
@Command(
    name = "results",
    description = {
      "Runs the benchmarks of docs/results.md, and rewrites that page, its plots and the README's"
          + " table. Run it in the root of a Git checkout.",
      "Each section's raw results are stored in docs/results. Results of different commits or"
          + " machines are never mixed."
    },
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class)
final class ResultsCommand implements Callable<Integer> {
  /** The sections to measure, if not all. */
  static final class Selection {
    @Option(
        names = "--only",
        split = ",",
        paramLabel = "SECTION",
        description = "Measure only these sections: ${COMPLETION-CANDIDATES}.")
    private List<Section> only;

    @Option(names = "--resume", description = "Measure only the missing and failed sections.")
    private boolean isResuming;

    @Option(names = "--render", description = "Measure nothing. Use the stored results.")
    private boolean isRendering;
  }

  @Spec private CommandSpec spec;
  @ArgGroup private Selection selection;

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      description =
          "'full' takes many hours. 'short' takes about two"
              + " hours. 'smoke' only tests the commands. Default: ${DEFAULT-VALUE}.",
      defaultValue = "full")
  private Profile profile;

  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description = "LOBSTER or ITCH 5.0 file for the section that checks the generated orders.")
  private Path orders;

  @Option(
      names = "--against-build",
      paramLabel = "PATH",
      description = "Also compare with the older build in this unpacked archive.")
  private Path olderBuild;

  @Override
  public Integer call() throws IOException {
    Checkout checkout = new Checkout(Path.of(""));
    PrintWriter out = spec.commandLine().getOut();
    if (selection != null && selection.isRendering) {
      checkout.write();
      return 0;
    }
    // Bad inputs must be refused before the stored results are replaced.
    Optional.ofNullable(orders).ifPresent(TradingDay::read);
    if (olderBuild != null) {
      OtherBuild.at(olderBuild, HotpairSystem.of(0, CorePlacement.ANY, Map.of()));
    }
    Inputs inputs = new Inputs(Optional.ofNullable(orders), Optional.ofNullable(olderBuild));
    List<Section> failed = checkout.measure(sections(checkout), profile, inputs, out);
    if (!failed.isEmpty()) {
      throw new CommandException(
          "these sections failed, and docs/results.md says so: "
              + failed
              + ". To measure them again, repeat this command with --resume");
    }
    out.println("wrote docs/results.md and README.md");
    out.flush();
    return 0;
  }

  private Set<Section> sections(Checkout checkout) {
    if (selection == null) {
      return EnumSet.allOf(Section.class);
    }
    return selection.isResuming ? checkout.unfinished() : EnumSet.copyOf(selection.only);
  }
}
