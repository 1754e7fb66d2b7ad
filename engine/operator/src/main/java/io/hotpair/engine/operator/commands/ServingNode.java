package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.snapshot.OwnedServices;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.membership.ReplacedProcessException;
import io.hotpair.engine.operator.console.ServerMonitor;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.Lifetime;
import io.hotpair.engine.process.server.ProcessLog;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.ReplicaHost;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs one node until it is stopped. If the node fails in a way that a restart fixes, this class
 * restarts the node within the same process.
 */
final class ServingNode {
  private final Settings settings;
  private final ServiceKind service;
  private final String name;
  private final ReplicaHost host;
  private final List<Consumer<ReplicaContext>> links = new ArrayList<>();
  private final Lifetime lifetime;
  private final ServerMonitor monitor;
  private final PrintWriter out;

  /**
   * Creates the node.
   *
   * @param host the runtime shared with the nodes of other components, or null if this is the only
   *     node in the process
   */
  ServingNode(
      Settings settings,
      ReplicaHost host,
      Lifetime lifetime,
      ServerMonitor monitor,
      PrintWriter out) {
    this.monitor = monitor;
    this.settings = settings;
    this.host = host;
    this.lifetime = lifetime;
    this.out = out;
    service = ServiceKind.of(settings);
    name = "node-" + settings.get(Setting.NODE_ID);
  }

  /** Configures the links into the node's component. The settings have the outgoing links. */
  ServingNode linked(SystemSettings system, String component) {
    for (SystemSettings.Link link : system.linksTo(component)) {
      Settings source = system.component(link.from());
      links.add(context -> context.link(link.from(), link.stream(), source));
    }
    return this;
  }

  Server asServer() {
    String title = host == null ? name : name + " of " + settings.get(Setting.CLUSTER);
    return new Server(title, lifetime, this::serve);
  }

  private Throwable serve() throws Exception {
    try (ProcessLog log = ProcessLog.open(settings, name)) {
      Throwable failure;
      do {
        failure = serveOnce(log);
      } while (failure instanceof DivergentHistoryException
          || failure instanceof RepairNeededException
          || failure instanceof ReplacedProcessException);
      log.end(failure == null ? null : OneLineErrors.describe(failure));
      return failure;
    }
  }

  private Throwable serveOnce(ProcessLog log) throws Exception {
    ReplicaContext context =
        new ReplicaContext()
            .settings(settings)
            .serviceFactory(new OwnedServices(service::newService))
            .warmUpGenerator(service.warmUpGenerator(settings))
            .eventLog(log.events())
            .host(host)
            .failureHandler(lifetime::fail);
    links.forEach(link -> link.accept(context));
    try (Replica replica = Replica.launch(context)) {
      log.events().event("serving", "counters", replica.driverDirectory());
      StartLine.print(out, name, settings, "service " + settings.get(Setting.SERVICE));
      monitor.onStarted(settings, replica);
      return lifetime.awaitWithoutCollecting();
    } finally {
      monitor.onStopped(settings);
    }
  }
}
