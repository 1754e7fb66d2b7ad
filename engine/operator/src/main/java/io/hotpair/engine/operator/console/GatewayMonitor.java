package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.report.Json;
import io.hotpair.gateway.GatewayStatus;
import io.hotpair.gateway.RoundTrips;
import io.hotpair.gateway.SoupGateway;
import io.prometheus.metrics.model.snapshots.Labels;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Shows a gateway's readiness, status and metrics over HTTP. */
public final class GatewayMonitor {
  private static final long TIMEOUT_S = 5;
  private static final double NS_PER_S = 1e9;

  private final SoupGateway gateway;
  private final String cluster;

  private GatewayMonitor(SoupGateway gateway, String cluster) {
    this.gateway = gateway;
    this.cluster = cluster;
  }

  /** Starts the server, or returns null if the settings turn it off. */
  public static @Nullable ConsoleServer start(Settings settings, SoupGateway gateway) {
    if (ConsoleServer.isOff(settings, Setting.GATEWAY_STATUS_LISTEN)) {
      return null;
    }
    GatewayMonitor monitor = new GatewayMonitor(gateway, settings.get(Setting.CLUSTER));
    ConsoleServer server =
        ConsoleServer.startWithProbes(
            settings,
            Setting.GATEWAY_STATUS_LISTEN,
            gateway::whyNotReady,
            monitor::json,
            monitor::metrics);
    server.serveToConsoles("/latency", monitor::latency);
    return server;
  }

  /** Unlike the status, this names no user, and does not involve the gateway's thread. */
  private byte[] latency() {
    RoundTrips trips = gateway.roundTrips();
    WaitTimes.Counted counted =
        new WaitTimes.Counted(
            trips.boundsSeconds(), trips.counts(), Math.round(trips.sumSeconds() * NS_PER_S));
    Json json = new Json().put("cluster", cluster).put("roundTrip", Console.toJson(counted));
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Fails if the gateway's thread hangs, so that a health check notices. */
  private GatewayStatus status() {
    return gateway.status().orTimeout(TIMEOUT_S, TimeUnit.SECONDS).join();
  }

  private byte[] json() {
    GatewayStatus status = status();
    Json json =
        new Json()
            .put("cluster", cluster)
            .put("build", Build.CURRENT.toString())
            .put("logins", status.logins())
            .put("unauthenticated", status.unauthenticated())
            .put("operations", status.operations())
            .put("messages", status.messages())
            .put("settingsNotice", gateway.settingsNotice())
            .put("certificateNotice", gateway.certificateNotice())
            .put("endings", Json.of(status.endings(), count -> count))
            .put("clients", status.clients().stream().map(GatewayMonitor::json).toList());
    return (json + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static Json json(GatewayStatus.Client client) {
    return new Json()
        .put("user", client.user())
        .put("target", client.target())
        .put("address", client.address())
        .put("next", client.next())
        .put("problem", client.problem());
  }

  private byte[] metrics() {
    GatewayStatus status = status();
    Labels labels = Labels.of("cluster", cluster);
    Metrics metrics = new Metrics();
    metrics.add(Build.CURRENT, labels.add("process", "gateway"));
    metrics.add(
        Metric.LOG_DROPPED,
        labels.add("process", "gateway"),
        (double) QueuedOutput.droppedStandardLines());
    metrics.add(Metric.GATEWAY_READY, labels, gateway.whyNotReady() == null ? 1 : 0);
    metrics.add(Metric.GATEWAY_CONNECTIONS, labels, status.clients().size());
    long waiting = status.clients().stream().filter(client -> client.problem() != null).count();
    metrics.add(Metric.GATEWAY_WAITING, labels, (double) waiting);
    metrics.add(
        Metric.GATEWAY_SETTINGS_NOT_APPLIED, labels, gateway.settingsNotice() == null ? 0 : 1);
    gateway
        .certificateSecondsLeft()
        .forEach((file, left) ->
            metrics.add(Metric.GATEWAY_CERTIFICATE, labels.add("file", file), (double) left));
    metrics.add(Metric.GATEWAY_LOGINS, labels, (double) status.logins());
    metrics.add(Metric.GATEWAY_UNAUTHENTICATED, labels, (double) status.unauthenticated());
    metrics.add(Metric.GATEWAY_OPERATIONS, labels, (double) status.operations());
    metrics.add(Metric.GATEWAY_MESSAGES, labels, (double) status.messages());
    RoundTrips trips = gateway.roundTrips();
    metrics.histogram(
        Metric.GATEWAY_ROUND_TRIP,
        labels,
        trips.boundsSeconds(),
        trips.counts(),
        trips.sumSeconds());
    status
        .endings()
        .forEach((code, count) ->
            metrics.add(Metric.GATEWAY_ENDINGS, labels.add("reason", code), (double) count));
    return metrics.text();
  }
}
