package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.operator.console.ServerMonitor;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.replica.ReplicaHost;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one node, or all of a system's replicas on one host. */
@Command(
    name = "node",
    description = {
      "Runs a node or an observer. It runs until SIGTERM or Ctrl-C.",
      "With --system and --host, it runs that host's replicas of all components in one process."
    })
public final class NodeCommand extends Subcommand {
  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions serviceOptions;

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
    if (options.isOfSystem()) {
      runSystem(options.system(), options.requireHost());
      return 0;
    }
    Settings settings = serviceOptions.over(options.settings());
    OwnName name = OwnName.ofNode(settings);
    Lifetime lifetime = Lifetime.ofNode(isTied);
    if (!OwnName.awaitListeners(settings, lifetime, this::printError, Setting.STATUS_LISTEN)) {
      return 0;
    }
    try (ServerMonitor monitor = new ServerMonitor(options, List.of(settings))) {
      if (name.await(lifetime, this::printError)) {
        new ServingNode(settings, null, lifetime, monitor, out()).asServer().serveAlone();
      }
    }
    return 0;
  }

  private void runSystem(SystemSettings system, String host) throws InterruptedException {
    List<String> components = options.chosen(system.componentsOn(host));
    List<Settings> replicas = components.stream().map(each -> system.replica(each, host)).toList();
    // This validates the settings first, so that invalid ones leave no files behind.
    List<OwnName> names = replicas.stream().map(OwnName::ofNode).distinct().toList();
    Lifetime lifetime = Lifetime.ofNode(isTied);
    if (!OwnName.awaitListeners(
        system.common(), lifetime, this::printError, Setting.STATUS_LISTEN)) {
      return;
    }
    try (ServerMonitor monitor = new ServerMonitor(options, replicas)) {
      for (OwnName name : names) {
        if (!name.await(lifetime, this::printError)) {
          return;
        }
      }
      try (ReplicaHost process = ReplicaHost.launch(system.common(), components.size())) {
        List<Server> nodes = new ArrayList<>();
        for (String each : components) {
          Settings replica = system.replica(each, host);
          ServingNode node = new ServingNode(replica, process, lifetime.part(), monitor, out());
          nodes.add(node.linked(system, each).asServer());
        }
        System.gc(); // a later one would stop the components that are already serving
        Server.serveAll(nodes, err());
      }
    }
  }
}
