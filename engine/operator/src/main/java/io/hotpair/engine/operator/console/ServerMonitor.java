package io.hotpair.engine.operator.console;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Serves the probes, status and metrics of a process's nodes or watchdogs over HTTP, if the
 * settings ask for it. It starts first, so that it responds during a long recovery. Thread-safe.
 */
public final class ServerMonitor implements AutoCloseable {
  /** For each cluster's name, why its server is not ready. */
  private final Map<String, Supplier<Optional<String>>> checks = new ConcurrentSkipListMap<>();

  private final @Nullable ConsoleServer http;

  /** Starts the monitor of the nodes or watchdogs that have the given settings. */
  public ServerMonitor(SettingsOptions options, List<Settings> servers) {
    servers.forEach(this::onStopped);
    if (servers.isEmpty() || ConsoleServer.isOff(servers.get(0), Setting.STATUS_LISTEN)) {
      http = null;
      return;
    }
    Map<String, Settings> processes = new LinkedHashMap<>();
    servers.forEach(each -> processes.put(servers.size() == 1 ? "" : clusterOf(each), each));
    Console console = new Console(processes, ShownPair.of(options), List.of(), List.of());
    console.metrics(); // loads its classes before any heartbeat is due
    http =
        ConsoleServer.startWithProbes(
            servers.get(0),
            Setting.STATUS_LISTEN,
            this::whyNotReady,
            console::status,
            console::metrics);
  }

  private static String clusterOf(Settings settings) {
    return settings.get(Setting.CLUSTER);
  }

  public void onStarted(Settings settings, Replica replica) {
    boolean isObserver =
        TopologySettings.observersOf(settings).containsKey(settings.getInt(Setting.NODE_ID));
    AtomicBoolean wasReady = new AtomicBoolean();
    checks.put(
        clusterOf(settings),
        () -> {
          ReplicaStatus status = replica.status();
          // A rollout stops the other node next, which this one survives only with a watchdog.
          if (!wasReady.get() && lacksWatchdog(status)) {
            return Optional.of("the watchdog is unreachable");
          }
          Optional<String> problem = problemOf(status, isObserver);
          wasReady.compareAndSet(false, problem.isEmpty());
          return problem;
        });
  }

  private static boolean lacksWatchdog(ReplicaStatus status) {
    return status.notices().stream()
        .anyMatch(each -> each.code() == NoticeCode.WATCHDOG_UNREACHABLE);
  }

  public void onStarted(Settings settings, RunningWatchdog watchdog) {
    Optional<String> problem =
        Optional.of("a member is silent, or the watchdog is not active. See /status");
    checks.put(clusterOf(settings), () -> watchdog.isReady() ? Optional.empty() : problem);
  }

  /** Forgets a server, so that a node that restarts does not keep its old state on the heap. */
  public void onStopped(Settings settings) {
    checks.put(
        clusterOf(settings), () -> Optional.of("the server waits for its name, starts or stops"));
  }

  private @Nullable String whyNotReady() {
    return checks.entrySet().stream()
        .flatMap(check -> check.getValue().get().map(why -> check.getKey() + ": " + why).stream())
        .findFirst()
        .orElse(null);
  }

  private static Optional<String> problemOf(ReplicaStatus status, boolean isObserver) {
    if (status.isStalled()) {
      return Optional.of("the node is stalled");
    }
    if (isObserver || status.isInactive()) {
      return status.view().version() > 0
          ? Optional.empty()
          : Optional.of("the observer has no view");
    }
    if (status.role() != ReplicaRole.PRIMARY && status.role() != ReplicaRole.HOT) {
      return Optional.of("the node is not serving: its role is " + status.role());
    }
    // A node that is cut off never learns that the watchdog has removed it.
    return status.view().members().size() > 1 && !status.isRedundant()
        ? Optional.of("the node cannot commit, because another member is silent")
        : Optional.empty();
  }

  @Override
  public void close() {
    CloseHelper.close(http);
  }
}
