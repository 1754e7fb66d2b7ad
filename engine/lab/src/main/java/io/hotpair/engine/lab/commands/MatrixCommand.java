package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.lab.drill.matrix.Matrix;
import io.hotpair.engine.lab.harness.RunDirectory;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the fault matrix. */
@Command(
    name = "matrix",
    description = {
      "Runs a drill for every kind of fault, and prints a table. Each drill has two clients. With"
          + " --service, all drills use your service.",
      "The exit code is 0 only if every drill passes and every history is linearizable. Network"
          + " faults need root."
    },
    showDefaultValues = true)
public final class MatrixCommand extends Subcommand {
  private static final int MAX_RUNS = 10_000;
  private static final long MAX_RATE = 100_000;
  private static final long MAX_FAULT_MS = 60_000;

  @Mixin private SettingsOptions options;
  @Mixin private OrderOption order;
  @Mixin private ServiceOptions service;
  @Mixin private OperationsOption operations;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Number of runs for each fault.",
      defaultValue = "20")
  private int runs;

  @Option(
      names = "--cells",
      paramLabel = "LIST",
      description =
          "Run only some cells of the matrix. A cell combines one fault with one service, "
              + "and has a name such as 'cut:primary-hot/kv'. Give parts of names, separated by "
              + "commas. For example, 'kill:' selects all cells that kill a process.",
      defaultValue = "")
  private String cells;

  @Option(names = "--quick", description = "Run only a few cells.")
  private boolean isQuick;

  @Option(
      names = "--chain",
      description =
          "Inject many faults into the same cluster, one after another, instead of starting a"
              + " cluster for each cell. This is much faster, but the cells of a cluster share one"
              + " verdict.")
  private boolean isChained;

  @Option(
      names = "--fault-for",
      paramLabel = "MS",
      description = "Duration of a stop or a network fault, in milliseconds.",
      defaultValue = "3000")
  private long faultForMs;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the results to this file as JSON.")
  private Path json;

  @Option(
      names = "--channel",
      paramLabel = "CHANNEL",
      description = "multicast or unicast (hotpair.channel).")
  private String channel;

  @Option(
      names = "--rate",
      paramLabel = "RATE",
      description = "Operations per second.",
      defaultValue = "2000")
  private long rate;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed of the first drill.",
      defaultValue = "1")
  private long seed;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "Directory for failed runs. Default: a new directory in ./hotpair-drill.")
  private Path directory;

  @Override
  public Integer call() throws Exception {
    OptionChecks.requireIn(spec, "--runs", runs, 1, MAX_RUNS);
    OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE);
    OptionChecks.requireIn(spec, "--fault-for", faultForMs, 1, MAX_FAULT_MS);
    OptionChecks.requireWritable("--json", json);
    EndSignals.handle(Thread.currentThread()::interrupt);
    Settings settings = service.over(options.settings());
    if (channel != null) {
      settings = settings.with(Setting.CHANNEL, channel);
    }
    Optional<Path> played = operations.fileFor(ServiceKind.of(settings));
    FlowSources.check(ServiceKind.of(settings).flow(), played);
    Path kept = directory == null ? RunDirectory.fresh("matrix-") : directory;
    Matrix matrix =
        new Matrix(
            runs,
            isQuick,
            cells,
            rate,
            seed,
            kept,
            settings,
            played,
            order.isStrictFor(
                ServiceKind.of(settings),
                played,
                rate * TimeUnit.MINUTES.toSeconds(1),
                this::printError),
            isChained,
            faultForMs,
            Optional.ofNullable(json));
    return matrix.run(out()) ? 0 : 1;
  }
}
