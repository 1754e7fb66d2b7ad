package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.process.Lifetime;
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
  public Integer call() throws Exception {
    return RootOwnedFiles.transferAfter(options.directory(), err(), this::run);
  }

  private int run() throws Exception {
    if (options.isOfSystem()) {
      SystemSettings system = options.system();
      String host = options.requireHost();
      List<String> components = options.chosen(system.componentsOn(host));
      // Validate first, so that invalid settings leave no files behind.
      components.forEach(each -> Host.of(system.replica(each, host)));
      Lifetime lifetime = Lifetime.ofNode(isTied);
      try (ReplicaHost process = ReplicaHost.launch(system.common(), components.size())) {
        List<Server> nodes = new ArrayList<>();
        for (String each : components) {
          Settings replica = system.replica(each, host);
          ServingNode node = new ServingNode(replica, process, lifetime.part(), out());
          nodes.add(node.linked(system, each).asServer());
        }
        Server.serveAll(nodes, err());
      }
      return 0;
    }
    Settings settings = serviceOptions.over(options.settings());
    Host.of(settings);
    new ServingNode(settings, null, Lifetime.ofNode(isTied), out()).asServer().serveAlone();
    return 0;
  }
}
