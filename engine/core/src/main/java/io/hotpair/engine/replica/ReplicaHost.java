package io.hotpair.engine.replica;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.threads.Interrupts;

/**
 * Lets replicas of several components run in one process. The replicas share a media driver. With
 * {@code hotpair.threads = shared}, they also share one duty thread. Each replica has its own
 * journal and its own role. If one replica fails, the others keep serving.
 *
 * <pre>{@code
 * try (ReplicaHost host = ReplicaHost.launch(system.common(), 2);
 *     Replica risk = Replica.launch(riskContext.host(host));
 *     Replica matching = Replica.launch(matchingContext.host(host))) {
 *   awaitShutdown();
 * }
 * }</pre>
 */
public final class ReplicaHost implements AutoCloseable {
  private final HostProcess process;

  private ReplicaHost(HostProcess process) {
    this.process = process;
  }

  /**
   * Starts the shared resources.
   *
   * @param settings the network, driver and thread settings that all replicas have in common.
   * @param components the number of replicas that will use this host.
   * @return the host. Pass it to each replica's {@link ReplicaContext#host}, and close it after the
   *     last replica.
   * @throws io.hotpair.engine.config.SettingsException if a setting is invalid.
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started.
   */
  public static ReplicaHost launch(Settings settings, int components) {
    JvmOptions.requireAll();
    return Interrupts.deferredDuring(
        () -> new ReplicaHost(HostProcess.ofReplicas(settings, components)));
  }

  HostProcess process() {
    return process;
  }

  /**
   * Closes this host, so that it accepts no more replicas. The shared resources are released once
   * all of its replicas are closed. Any thread may call this method, more than once.
   */
  @Override
  public void close() {
    process.close();
  }
}
