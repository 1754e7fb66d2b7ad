package io.hotpair.engine.operator.console;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the console's access control. Requests are written as raw HTTP, so that they can carry the
 * headers that a browser would send.
 */
class ConsoleServerTest {
  @TempDir private Path directory;
  private ConsoleServer server;
  private int port;

  @BeforeEach
  void start() {
    Settings settings =
        Settings.defaults()
            .with(Setting.DIR, directory)
            .with(Setting.NODES, "0=10.0.0.1,1=node-b.example")
            .with(Setting.WATCHDOG_HOST, "10.0.0.3");
    server =
        ConsoleServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Map.of("", settings),
            List.of(new ShownPair("", settings, List.of(), " --config x")));
    port = server.address().getPort();
  }

  @AfterEach
  void end() {
    server.close();
  }

  private String ask(String line, String host, String... headers) throws IOException {
    String request = line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n";
    return send(
        request + String.join("\r\n", headers) + (headers.length > 0 ? "\r\n\r\n" : "\r\n"));
  }

  private String askWithoutHost(String line) throws IOException {
    return send(line + " HTTP/1.0\r\n\r\n");
  }

  private String send(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void shouldShowThePageAndWhatItAsksFor() throws IOException {
    String page = ask("GET /", "127.0.0.1:" + port);
    assertTrue(page.startsWith("HTTP/1.1 200"), page);
    assertTrue(
        page.contains("connect-src 'self' http://10.0.0.1:" + port + " http://node-b"), page);
    assertFalse(page.contains("src=\"http"), "it loads something from elsewhere");
    assertTrue(ask("GET /plots.js", "localhost").contains("echarts"));
    String status = ask("GET /status", "node-b.example:" + port);
    assertTrue(status.contains("\"start\":\"systemctl start hotpair-node\""), status);
    String metrics = ask("GET /metrics", "10.0.0.1");
    assertTrue(metrics.contains("hotpair_cluster_nodes{cluster=\"hotpair\"} 2.0"), metrics);
  }

  @Test
  void shouldLetPagesOfItsOwnPairReadAndNoOthers() throws IOException {
    String origin = "http://10.0.0.3:" + port;
    String own = ask("GET /status", "10.0.0.1", "Origin: " + origin);
    assertTrue(
        own.toLowerCase(Locale.ROOT).contains("access-control-allow-origin: " + origin), own);
    String foreign = ask("GET /status", "10.0.0.1", "Origin: http://evil.example");
    assertFalse(foreign.toLowerCase(Locale.ROOT).contains("access-control-allow-origin"), foreign);
  }

  @Test
  void shouldRejectAnUnknownHostHeader() throws IOException {
    String answer = ask("GET /status", "evil.example:" + port);
    assertTrue(answer.startsWith("HTTP/1.1 403"), answer);
    assertTrue(answer.contains("use this host's IP address"), answer);
  }

  @Test
  void shouldServeALoadBalancersChecksOnlyAtAGateway() throws IOException {
    assertContains(askWithoutHost("GET /status"), "HTTP/1.1 403");
    AtomicReference<String> why = new AtomicReference<>();
    Settings any = Settings.defaults().with(Setting.GATEWAY_STATUS_LISTEN, "127.0.0.1:0");
    try (ConsoleServer gateway =
        ConsoleServer.startWithProbes(
            any, Setting.GATEWAY_STATUS_LISTEN, why::get, () -> new byte[1], () -> new byte[1])) {
      port = gateway.address().getPort();
      for (String check : List.of("OPTIONS /", "GET /ready")) {
        why.set(null);
        assertContains(askWithoutHost(check), "HTTP/1.1 200");
        why.set("no cluster");
        assertContains(askWithoutHost(check), "HTTP/1.1 503", "no cluster");
      }
      assertContains(askWithoutHost("GET /live"), "HTTP/1.1 200");
      assertContains(askWithoutHost("GET /status"), "HTTP/1.1 200");
      assertContains(ask("GET /status", "evil.example"), "HTTP/1.1 403");
      assertContains(ask("GET /ready", "evil.example"), "HTTP/1.1 403");
    }
  }

  @Test
  void shouldLetConsolesReadOnlyTheSharedPathOfAGateway() throws IOException {
    Settings any =
        Settings.defaults()
            .with(Setting.NODES, "0=10.0.0.1,1=node-b.example")
            .with(Setting.GATEWAY_STATUS_LISTEN, "127.0.0.1:0");
    try (ConsoleServer gateway =
        ConsoleServer.startWithProbes(
            any, Setting.GATEWAY_STATUS_LISTEN, () -> null, () -> new byte[1], () -> new byte[1])) {
      gateway.serveToConsoles("/latency", () -> new byte[1]);
      port = gateway.address().getPort();
      for (String origin :
          List.of("http://10.0.0.1:8420", "http://node-b.example", "http://localhost:9")) {
        assertTrue(mayRead("/latency", origin), origin);
        assertFalse(mayRead("/status", origin), origin);
      }
      for (String origin :
          List.of("http://10.0.0.11:8420", "http://node-b.example.evil.example:8420", "null")) {
        assertFalse(mayRead("/latency", origin), origin);
      }
      assertContains(askWithoutHost("GET /other"), "/ready, /latency, /status and /metrics");
    }
  }

  private boolean mayRead(String path, String origin) throws IOException {
    String answer = ask("GET " + path, "localhost", "Origin: " + origin);
    return answer.toLowerCase(Locale.ROOT).contains("access-control-allow-origin: " + origin);
  }

  private static ConsoleServer startWithGateways(String gateways) {
    Settings settings = Settings.defaults().with(Setting.CONSOLE_GATEWAYS, gateways);
    ShownPair pair = new ShownPair("", settings, List.of(), "");
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return ConsoleServer.start(any, Map.of(), List.of(pair, pair));
  }

  @Test
  void shouldLetThePageContactEachConfiguredGateway() throws IOException {
    try (ConsoleServer console = startWithGateways("10.0.0.4:9871 , gw.example:65535")) {
      port = console.address().getPort();
      assertContains(
          ask("GET /", "localhost"),
          ":" + port + " http://10.0.0.4:9871 http://gw.example:65535\r\n");
      assertContains(
          ask("GET /status", "localhost"),
          "\"gateways\":[\"http://10.0.0.4:9871\",\"http://gw.example:65535\"]");
    }
  }

  @Test
  void shouldRefuseAGatewayThatIsNotAHostAndAPort() {
    for (String bad :
        List.of("gw", "gw:0", "gw:65536", "*:1", "http://gw:1", "gw:1/x", "a:1 b:1", "[::1]:1")) {
      SettingsException refused =
          assertThrows(SettingsException.class, () -> startWithGateways(bad), bad);
      assertContains(refused.getMessage(), "hotpair.console.gateways", "such as 10.0.0.4:9871");
    }
  }

  @Test
  void shouldRejectWritesAndUnknownPaths() throws IOException {
    assertTrue(ask("POST /status", "localhost").startsWith("HTTP/1.1 405"));
    assertTrue(ask("GET /../etc/passwd", "localhost").startsWith("HTTP/1.1 404"));
  }

  @Test
  void shouldReportThatItHasFailed() throws IOException {
    Settings noDirectory = Settings.defaults().with(Setting.DIR, "no\0name");
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (ConsoleServer failing = ConsoleServer.start(any, Map.of("", noDirectory), List.of())) {
      port = failing.address().getPort();
      String answer = ask("GET /status", "localhost");
      assertTrue(answer.startsWith("HTTP/1.1 500"), answer);
      assertTrue(answer.contains("this console has failed: "), answer);
    }
  }

  @Test
  void shouldReportWhichPortIsTaken() {
    CommandException refused =
        assertThrows(
            CommandException.class,
            () -> ConsoleServer.start(server.address(), Map.of(), List.of()));
    assertEquals(
        "the console cannot listen on " + server.address().getHostString() + " port " + port,
        refused.getMessage().substring(0, refused.getMessage().indexOf(": ")));
  }
}
