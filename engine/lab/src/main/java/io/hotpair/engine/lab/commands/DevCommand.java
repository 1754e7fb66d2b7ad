package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.lab.dev.DevCluster;
import io.hotpair.engine.lab.dev.DevDirectory;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.operator.console.ConsoleServer;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.EndSignals;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a local cluster for development. */
@Command(
    name = "dev",
    description = {
      "Runs your service on a local cluster, for development. Starts a watchdog, two nodes and the console as processes on the loopback interface, and restarts any that you kill.",
      "Clients connect with hotpair.channel = unicast. Ctrl-C stops the cluster, and the same command starts it again with its data. The nodes run a copy of your classes, so restart the command after a recompile."
    })
public final class DevCommand extends Subcommand {
  /** These would move a process or a socket off the loopback interface, or out of the directory. */
  private static final List<Setting> CHOSEN =
      List.of(
          Setting.NODES,
          Setting.OBSERVERS,
          Setting.WATCHDOGS,
          Setting.WATCHDOG_HOST,
          Setting.INTERFACE,
          Setting.CHANNEL,
          Setting.STATUS_LISTEN,
          Setting.NODE_ID,
          Setting.WATCHDOG_ID,
          Setting.DIR,
          Setting.REGISTER_CREATE);

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions service;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "hotpair-dev",
      description = "The directory for the data and the logs (default: ${DEFAULT-VALUE}).")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = ConsoleServer.DEFAULT_PORT,
      description = "The console's HTTP port (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--debug",
      paramLabel = "PORT",
      arity = "0..1",
      fallbackValue = "5005",
      description =
          "Let a debugger attach to node-0 at this port (default: ${FALLBACK-VALUE}) of the loopback"
              + " interface, and to node-1 at the next. Overrides the timeouts, so that a breakpoint"
              + " causes no failover and ends no session.")
  private Integer debugPort;

  @Option(
      names = "--fresh",
      description = "Start with an empty state. The old directory is renamed to DIR.old-N.")
  private boolean isFresh;

  @Override
  public Integer call() throws Exception {
    OptionChecks.requireIn(spec, "--port", port, 1, 0xFFFF);
    if (debugPort != null) {
      OptionChecks.requireIn(spec, "--debug", debugPort, 1, 0xFFFE);
    }
    if (options.isOfSystem()) {
      throw new CommandException(
          "--system does not work here, because this command runs one cluster. Give --service and --jar");
    }
    Settings settings = SnapshotSettings.withShortHistory(service.over(options.settings()));
    for (Setting setting : CHOSEN) {
      if (settings.isGiven(setting)) {
        throw settings.refuse(
            setting, "a development cluster chooses this setting itself. Remove it");
      }
    }
    JavaCommand.droppedAgents()
        .forEach(
            agent -> printLine(agent + " does not reach the nodes. To debug them, use --debug."));
    if (isFresh) {
      DevDirectory.setAside(directory).ifPresent(old -> printLine("The old data is now in " + old));
    }
    AtomicBoolean isEnding = new AtomicBoolean();
    EndSignals.handle(() -> isEnding.set(true));
    try (DevDirectory own = new DevDirectory(directory)) {
      new DevCluster(own, settings, port, Optional.ofNullable(debugPort), this::printLine)
          .run(isEnding::get);
    }
    return 0;
  }
}
