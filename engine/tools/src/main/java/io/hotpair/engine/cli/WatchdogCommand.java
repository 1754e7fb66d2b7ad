package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.SharedWatch;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Lifetime;
import io.hotpair.engine.protocol.PlacementPolicy;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the watchdog. */
@Command(
    name = "watchdog",
    description = {
      "Runs the watchdog until it is told to end (SIGTERM, Ctrl-C).",
      "With --system: one for all components."
    },
    mixinStandardHelpOptions = true)
final class WatchdogCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SettingsOptions options;
  @Mixin private OperatorDecisions decisions;

  @Option(
      names = "--create",
      description = "Make a new register; only for a new pair (hotpair.register.create).")
  private boolean isCreating;

  @Option(
      names = "--create-for",
      paramLabel = "ID",
      converter = ClusterIdConverter.class,
      description =
          "Make an empty register for the pair with this id, whose own is lost for good: it goes on"
              + " from what the nodes keep. An empty directory does so, too, unless two pairs of"
              + " one name are on the network. Where a node is gone for good as well, --force the"
              + " other.")
  private long lostClusterId;

  @Option(names = "--end-with-stdin", hidden = true)
  private boolean isTied;

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    if (options.isOfWholeSystem()) {
      watchSystem(out);
      return 0;
    }
    WatchdogSettings settings = read(options.watchdogSettings(null));
    Servers.serveAlone(
        new ServingWatchdog(
            "the watchdog",
            settings,
            RunningWatchdog::launch,
            decisions,
            new Lifetime(isTied),
            out));
    return 0;
  }

  private void watchSystem(PrintWriter out) throws InterruptedException {
    if (decisions.areAny() || lostClusterId != 0) {
      throw new CommandException(
          "an operator's decision is about one component: start the watchdog without it, and see"
              + " docs/operate.md for how one component is decided");
    }
    SystemSettings system = options.system();
    // Before anything is written: settings that cannot be used must leave no trace.
    system.components().forEach(each -> read(system.watchdog(each)));
    Lifetime lifetime = new Lifetime(isTied);
    try (SharedWatch watch =
        new SharedWatch(system, PlacementPolicy.PREFERRED_THEN_IDLEST, lifetime::fail)) {
      List<Server> servers = new ArrayList<>();
      for (String name : system.components()) {
        WatchdogSettings each = read(system.watchdog(name));
        String title = "the watchdog of " + each.all().get(Setting.CLUSTER);
        servers.add(
            new ServingWatchdog(
                title, each, watch.launcher(name), decisions, lifetime.part(), out));
      }
      watch.serveOperators();
      new Servers(spec.commandLine().getErr()).serve(servers);
    }
  }

  private WatchdogSettings read(Settings settings) {
    return WatchdogSettings.read(
        isCreating ? settings.with(Setting.REGISTER_CREATE, true) : settings, lostClusterId);
  }
}
