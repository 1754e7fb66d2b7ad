package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogErrors;
import io.hotpair.engine.internal.watchdog.WatchdogGroup;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.operator.console.ServerMonitor;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.process.server.ProcessLog;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.ErrorHandler;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Runs the watchdog. */
@Command(
    name = "watchdog",
    description = {
      "Runs the watchdog until it receives SIGTERM or Ctrl-C.",
      "With --system, one process watches all components."
    })
public final class WatchdogCommand extends Subcommand {
  private static final String NAME = "watchdog";

  @Mixin private SettingsOptions options;
  @Mixin private OperatorDecisions decisions;

  @Option(
      names = "--create",
      description = "Create the register of a new cluster (hotpair.register.create).")
  private boolean isCreating;

  @Option(
      names = "--create-for",
      paramLabel = "ID",
      converter = ClusterIdConverter.class,
      description =
          "Create an empty register for the cluster with this id, and rebuild it from the "
              + "nodes. An empty hotpair.dir does the same, unless two clusters with the same name "
              + "are on the network.")
  private long lostClusterId;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  @Override
  protected boolean isServer() {
    return true;
  }

  @Override
  public Integer call() throws Exception {
    return RootOwnedFiles.transferAfter(options.directory(), err(), this::run);
  }

  private int run() throws Exception {
    List<Settings> all =
        options.isOfWholeSystem() ? ofComponents() : List.of(options.watchdogSettings(null));
    OwnName name = OwnName.ofWatchdog(all.get(0));
    Lifetime lifetime = new Lifetime(isTied);
    if (!OwnName.awaitListeners(all.get(0), lifetime, this::printError, Setting.STATUS_LISTEN)) {
      return 0;
    }
    try (ServerMonitor monitor = new ServerMonitor(options, all)) {
      if (!name.await(lifetime, this::printError)) {
        return 0;
      }
      // Validate first, so that invalid settings leave no files behind.
      List<WatchdogSettings> read = all.stream().map(this::read).toList();
      if (options.isOfWholeSystem()) {
        watchSystem(lifetime, monitor);
      } else {
        new Server(
                "the watchdog",
                lifetime,
                () -> serve(read.get(0), RunningWatchdog::launch, lifetime, monitor))
            .serveAlone();
      }
    }
    return 0;
  }

  private List<Settings> ofComponents() {
    if (decisions.areAny() || lostClusterId != 0) {
      throw new CommandException(
          "--force, --accept, --accept-register and --create-for apply to one component. Add "
              + "--component, or start the watchdog without them and run 'hotpair promote COMPONENT' "
              + "or 'hotpair accept COMPONENT'");
    }
    SystemSettings system = options.system();
    return system.components().stream().map(system::watchdog).toList();
  }

  private void watchSystem(Lifetime lifetime, ServerMonitor monitor) throws InterruptedException {
    SystemSettings system = options.system();
    // The scheduler retries after an exception, and failover does not need it. An Error ends its
    // thread.
    ErrorHandler ofScheduler =
        error -> {
          if (error instanceof Error) {
            lifetime.fail(error);
          }
        };
    try (WatchdogGroup watch =
        new WatchdogGroup(system, PlacementPolicy.PREFERRED_THEN_IDLEST, ofScheduler)) {
      List<Server> servers = new ArrayList<>();
      for (String name : system.components()) {
        WatchdogSettings each = read(system.watchdog(name));
        String title = "the watchdog of " + each.all().get(Setting.CLUSTER);
        RunningWatchdog.Launcher launcher = watch.launcher(name);
        Lifetime part = lifetime.part();
        servers.add(new Server(title, part, () -> serve(each, launcher, part, monitor)));
      }
      watch.serveOperators();
      Server.serveAll(servers, err());
    }
  }

  private WatchdogSettings read(Settings settings) {
    return WatchdogSettings.read(
        isCreating ? settings.with(Setting.REGISTER_CREATE, true) : settings, lostClusterId);
  }

  /** Runs the watchdog of one cluster or component until it is stopped. */
  private Throwable serve(
      WatchdogSettings settings,
      RunningWatchdog.Launcher launcher,
      Lifetime lifetime,
      ServerMonitor monitor)
      throws Exception {
    try (ProcessLog log = ProcessLog.open(settings.all(), NAME)) {
      Throwable failure;
      WatchdogErrors errors = new WatchdogErrors(log.events(), lifetime::fail);
      try (RunningWatchdog watchdog = launcher.launch(settings, log.events(), errors)) {
        log.events().event("serving", "counters", watchdog.driverDirectory());
        StartLine.print(
            out(), NAME, settings.all(), "view " + ViewNumbers.format(watchdog.view().version()));
        monitor.onStarted(settings.all(), watchdog);
        decisions.carryOut(watchdog, Path.of(settings.all().get(Setting.DIR)), lifetime, out());
        failure = lifetime.await();
      }
      log.end(failure == null ? null : OneLineErrors.describe(failure));
      return failure;
    }
  }

  /** Parses a cluster id in the hexadecimal form that notices and events use. */
  static final class ClusterIdConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      try {
        return Long.parseUnsignedLong(value, 16);
      } catch (NumberFormatException e) {
        throw new TypeConversionException(
            "'"
                + value
                + "' must be a cluster id: 16 hexadecimal digits, as in the event 'otherCluster'");
      }
    }
  }
}
