package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.node.OtherHistoryException;
import io.hotpair.engine.internal.node.ReplacedProcessException;
import io.hotpair.engine.internal.repair.RepairNeededException;
import io.hotpair.engine.process.Lifetime;
import io.hotpair.engine.process.ProcessLog;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.replica.ReplicaHost;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A node of one pair, from its start to its end; it begins anew where that is all it needs. */
final class ServingNode implements Server {
  private final Settings settings;
  private final ServiceKind service;
  private final String name;
  private final ReplicaHost host;
  private final List<Consumer<ReplicaContext>> links = new ArrayList<>();
  private final Lifetime lifetime;
  private final PrintWriter out;

  /** On a host that it shares with other components' nodes; null if it is alone in its process. */
  ServingNode(Settings settings, ReplicaHost host, Lifetime lifetime, PrintWriter out) {
    this.settings = settings;
    this.host = host;
    this.lifetime = lifetime;
    this.out = out;
    service = ServiceKind.of(settings);
    name = "node-" + settings.get(Setting.NODE_ID);
  }

  /** Ties it to the components that feed it, and to those that it feeds. */
  ServingNode linked(SystemSettings system, String component) {
    for (SystemSettings.Link link : system.linksTo(component)) {
      Settings source = system.component(link.from());
      links.add(context -> context.link(link.from(), link.stream(), source));
    }
    for (SystemSettings.Link link : system.linksFrom(component)) {
      Settings taker = system.component(link.to());
      links.add(context -> context.feeds(link.stream(), taker));
    }
    return this;
  }

  @Override
  public String title() {
    return host == null ? name : name + " of " + settings.get(Setting.CLUSTER);
  }

  @Override
  public Throwable serve() throws Exception {
    try (ProcessLog log = ProcessLog.open(settings, name)) {
      Throwable failure;
      do {
        failure = serveOnce(log);
      } while (failure instanceof OtherHistoryException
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
            .serviceFactory(service::newService)
            .eventLog(log.events())
            .host(host)
            .failureHandler(lifetime::fail);
    links.forEach(link -> link.accept(context));
    try (Replica replica = Replica.launch(context)) {
      log.events().event("serving", "counters", replica.driverDirectory());
      StartLine.print(out, name, settings, "service " + settings.get(Setting.SERVICE));
      return lifetime.await();
    }
  }
}
