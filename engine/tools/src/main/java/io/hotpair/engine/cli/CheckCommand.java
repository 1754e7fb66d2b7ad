package io.hotpair.engine.cli;

import io.hotpair.engine.check.DeterminismCheck;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.EndSignals;
import io.hotpair.engine.process.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Finds what is not deterministic in a service. */
@Command(
    name = "check",
    description = {
      "Finds what is not deterministic in a service: runs it over the same operations in processes"
          + " with another time zone, locale, charset, number of cores, JDK, identity hash codes"
          + " and order of Set.of, and from a snapshot half way, and names the first operation that"
          + " leads to something else.",
      "The exit code is 0 only if nothing made a difference."
    },
    showDefaultValues = true)
final class CheckCommand extends Subcommand {
  private static final long MOST_OPERATIONS = 10_000_000;

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions serviceOptions;
  @Mixin private OperationsOption operations;

  @Option(names = "--count", description = "Operations.", defaultValue = "10000")
  private long count;

  @Option(
      names = "--snapshots",
      negatable = true,
      fallbackValue = "true",
      defaultValue = "true",
      description =
          "Compare also what the service writes of its state. Bytes may stand elsewhere, but must"
              + " be there: --no-snapshots if some are no state, as unused room in a frame.")
  private boolean hasSnapshots;

  @Option(names = "--seed", description = "Seed of the generator.", defaultValue = "1")
  private long seed;

  @Override
  public Integer call() throws Exception {
    OptionChecks.requireIn(spec, "--count", count, 2, MOST_OPERATIONS);
    Settings settings = serviceOptions.over(options.settings());
    ServiceKind service = ServiceKind.of(settings);
    Optional<Path> file = operations.fileFor(service);
    try (OperationSource source = service.open(file, seed, count)) {
      EndSignals.handle(Thread.currentThread()::interrupt);
      boolean isSame =
          DeterminismCheck.run(
              service, settings.get(Setting.SERVICE_JAR), source, hasSnapshots, out());
      return isSame ? 0 : 1;
    }
  }
}
