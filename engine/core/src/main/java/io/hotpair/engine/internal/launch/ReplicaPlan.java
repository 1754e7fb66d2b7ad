package io.hotpair.engine.internal.launch;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;

/** The validated description of a replica that is about to be launched. */
public record ReplicaPlan(
    ReplicaSettings settings,
    Application application,
    Threading threading,
    LaunchProfile profile,
    EventLog log) {
  /**
   * The code that the replica runs, and its links to other components.
   *
   * @param serving returns the serving instance. Do not keep it, because a catch-up may replace it.
   * @param factory creates further instances of the service, or is null.
   * @param clock timestamps the operations, or is null if the host's clock does.
   * @param feeding the names of the links that read this service's streams.
   */
  public record Application(
      Supplier<ReplicatedService> serving,
      CheckedServiceFactory factory,
      StageObserver stages,
      EpochNanoClock clock,
      List<Link> links,
      List<String> feeding) {
    public ReplicatedService service() {
      return serving.get();
    }
  }

  /** The source of a link: a component's name, its stream, and the settings of its clients. */
  public record Link(String component, String stream, Settings settings) {}

  /**
   * Who runs the replica's duty cycles.
   *
   * @param process the resources shared with other replicas, or null if there are none.
   * @param isDriven whether the application's own loop runs the duty cycle.
   * @param idleStrategy overrides {@code hotpair.idle}, or is null.
   */
  public record Threading(
      HostProcess process,
      boolean isDriven,
      ThreadFactory factory,
      Supplier<IdleStrategy> idleStrategy) {}
}
