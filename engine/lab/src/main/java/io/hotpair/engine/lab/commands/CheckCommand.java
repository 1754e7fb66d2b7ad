package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.check.DeterminismCheck;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that a service is deterministic. */
@Command(
    name = "check",
    description = {
      "Checks that a service is deterministic. Runs the same operations in processes that differ in"
          + " time zone, locale, charset, number of cores, JDK, identity hash codes or Set.of"
          + " order, in one that restarts from a snapshot, and in one that also runs the queries."
          + " Further runs switch the service version halfway, and read snapshots into a used instance."
          + " Reports the first operation whose"
          + " result differs, any read outside an operation, and any impossible answer length.",
      "The exit code is 0 only if there is no such finding. A run with truncated operations"
          + " only warns, and so does a state that never changes."
    },
    showDefaultValues = true)
public final class CheckCommand extends Subcommand {
  private static final long MOST_OPERATIONS = 10_000_000;

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions serviceOptions;
  @Mixin private OperationsOption operations;
  @Mixin private SnapshotOption start;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Number of operations.",
      defaultValue = "10000")
  private long count;

  @Option(
      names = "--snapshots",
      negatable = true,
      fallbackValue = "true",
      defaultValue = "true",
      description =
          "Also compare the service's snapshots. The comparison ignores the order of the "
              + "bytes, so a map's entries may be written in any order. Use --no-snapshots if a "
              + "snapshot has bytes that are not state, such as padding.")
  private boolean hasSnapshots;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed for generated operations.",
      defaultValue = "1")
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
              service,
              settings.get(Setting.SERVICE_JAR),
              source,
              start.copyFor(service),
              hasSnapshots,
              out());
      return isSame ? 0 : 1;
    }
  }
}
