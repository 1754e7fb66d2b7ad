package io.hotpair.fix;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.gateway.Addresses;
import io.hotpair.gateway.access.Reloader;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Serves the state of the certificates and passwords to Prometheus. The metrics have the SoupBinTCP
 * gateway's names, so the same alerts apply.
 */
final class FixMetrics implements AutoCloseable {
  private static final Setting LISTEN = Setting.GATEWAY_STATUS_LISTEN;
  private static final String CERTIFICATE = "hotpair_gateway_certificate_remaining_seconds";
  private static final String NOT_APPLIED = "hotpair_gateway_settings_not_applied";
  private static final String DROPPED = "hotpair_log_dropped_lines_total";
  private static final int THREADS = 4;

  private final Settings settings;
  private final Reloader<?> reloader;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private HttpServer server;

  FixMetrics(Settings settings, Reloader<?> reloader) {
    this.settings = settings;
    this.reloader = reloader;
  }

  /** Listens only on a given address, because a SoupBinTCP gateway may have the default one. */
  void start() {
    if (!settings.isGiven(LISTEN) || settings.get(LISTEN).equalsIgnoreCase("off")) {
      return;
    }
    // A stalled client must not occupy a thread forever.
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
    System.setProperty("sun.net.httpserver.maxRspTime", "10");
    try {
      server = HttpServer.create(Addresses.parse(settings, LISTEN), 0);
    } catch (IOException e) {
      throw settings.refuse(
          LISTEN, "must be an address of this host and a free port (" + e.getMessage() + ")");
    }
    server.createContext("/metrics", this::respond);
    server.setExecutor(threads);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = text().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, -1);
      } else {
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  private String text() {
    String cluster =
        settings.get(Setting.CLUSTER).replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n");
    String labels = "{cluster=\"" + cluster + "\"";
    StringBuilder text = new StringBuilder(header(NOT_APPLIED, "gauge", "1 if a file is faulty."));
    text.append(NOT_APPLIED + labels + "} " + (reloader.notice() == null ? 0 : 1) + "\n");
    text.append(header(CERTIFICATE, "gauge", "Time until the keystore has no valid certificate."));
    for (Map.Entry<String, Long> left : reloader.certificates().secondsLeft().entrySet()) {
      text.append(CERTIFICATE + labels + ",file=\"" + left.getKey() + "\"} ");
      text.append(left.getValue()).append('\n');
    }
    text.append(header(DROPPED, "counter", "Log lines that were dropped."));
    text.append(
        DROPPED
            + labels
            + ",process=\"fix-gateway\"} "
            + QueuedOutput.droppedStandardLines()
            + "\n");
    return text.toString();
  }

  private static String header(String name, String type, String help) {
    return "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
  }

  @Override
  public void close() {
    if (server != null) {
      server.stop(0);
    }
    threads.shutdown();
  }
}
