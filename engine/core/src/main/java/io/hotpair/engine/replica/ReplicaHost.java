package io.hotpair.engine.replica;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.HostProcess;

/**
 * One process for a replica of each of several components. They share a media driver and, with
 * {@code hotpair.threads = shared}, one duty thread; each keeps its own journal and its own place,
 * and one that fails leaves the others serving.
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
   * Starts what the replicas share.
   *
   * @param settings that all of them have in common: network, driver and threads.
   * @param components how many replicas there will be.
   * @return to be given to each replica's context, and closed after the last of them.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.transport.TransportException if the media driver cannot be started.
   */
  public static ReplicaHost launch(Settings settings, int components) {
    JvmOptions.requireAll();
    return new ReplicaHost(HostProcess.ofReplicas(settings, components));
  }

  HostProcess process() {
    return process;
  }

  /**
   * Accepts no more replicas, and stops once its replicas are closed. Any thread may call it, more
   * than once.
   */
  @Override
  public void close() {
    process.close();
  }
}
