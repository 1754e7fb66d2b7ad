package io.hotpair.engine.operator.console;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks in a browser, on its virtual clock, what the page makes of scripted gateways. */
class ConsoleGatewaysIT {
  private static final int POLL_S = 2;
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @TempDir private Path directory;
  private final List<HttpServer> gateways = new ArrayList<>();

  @BeforeEach
  void assumeABrowser() {
    ShownSystem.assumeInstalled("chromium");
  }

  @AfterEach
  void end() {
    gateways.forEach(gateway -> gateway.stop(0));
  }

  /** Starts a gateway, and returns its address. */
  private String serve(HttpHandler handler) throws IOException {
    HttpServer gateway = HttpServer.create(ANY_PORT, 0);
    gateway.createContext(
        "/latency",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Access-Control-Allow-Origin", "*");
            handler.handle(exchange);
          }
        });
    gateway.start();
    gateways.add(gateway);
    return addressOf(gateway);
  }

  private static String addressOf(HttpServer gateway) {
    return "127.0.0.1:" + gateway.getAddress().getPort();
  }

  /** Starts a gateway whose response depends on the number of earlier requests. */
  private String gateway(IntFunction<String> response) throws IOException {
    AtomicInteger polls = new AtomicInteger();
    return serve(exchange -> send(exchange, response.apply(polls.getAndIncrement())));
  }

  private static void send(HttpExchange exchange, String text) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a histogram with so many round trips of 80 µs, of 400 µs and of 6 s. */
  private static String latency(String cluster, long fast, long slow, long stuck) {
    long sumNs = fast * 80_000 + slow * 400_000 + stuck * 6_000_000_000L;
    return "{\"cluster\":\""
        + cluster
        + "\",\"roundTrip\":{\"boundsSeconds\":[1e-4,5e-4,5,null],\"counts\":"
        + List.of(fast, slow, 0L, stuck)
        + ",\"sumNs\":"
        + sumNs
        + "}}";
  }

  private String pageAfter(int seconds) {
    List<String> addresses = gateways.stream().map(ConsoleGatewaysIT::addressOf).toList();
    Settings settings =
        Settings.defaults().with(Setting.CONSOLE_GATEWAYS, String.join(",", addresses));
    ShownPair pair = new ShownPair("", settings, List.of(), "");
    try (ConsoleServer server = ConsoleServer.start(ANY_PORT, Map.of(), List.of(pair))) {
      return Program.of(
              "chromium",
              "--headless=new",
              "--no-sandbox",
              "--disable-gpu",
              "--disable-background-networking",
              "--user-data-dir=" + directory.resolve("browser"),
              "--virtual-time-budget=" + (seconds * 1000 + 500),
              "--dump-dom",
              "http://127.0.0.1:" + server.address().getPort() + "/")
          .run()
          .out();
    }
  }

  /**
   * Checks a gateway's table, and returns its mean, p50 and p99. The virtual clock may advance
   * while a response is read, so the window may be off by one poll.
   */
  private static String timesOf(String gateway, int seconds, int samplesPerPoll, String page) {
    String caption = "(\\d+) sampled operations at gateway " + gateway + " in the last (\\d+) s";
    String row = ".*?>round trip</th>" + "<td[^>]*>([^<]*)</td>".repeat(3);
    Matcher table = Pattern.compile(caption + row).matcher(page);
    assertTrue(table.find(), page);
    int polls = seconds / POLL_S;
    assertEquals(polls * samplesPerPoll, Integer.parseInt(table.group(1)), samplesPerPoll);
    assertEquals(seconds, Integer.parseInt(table.group(2)), POLL_S);
    return String.join(" | ", table.group(3), table.group(4), table.group(5));
  }

  @Test
  void shouldShowOnlyTheLastMinuteSinceARestart() throws IOException {
    // Only the first 10 s have stuck operations.
    String steady = gateway(n -> latency("x", 1_000 + 9L * n, 5_000L + n, Math.min(n, 5)));
    String restarted = gateway(n -> latency("x", 0, n < 35 ? 1_000 + n : n - 34, 0));
    String stuck = gateway(n -> latency("x", n, 0, n));
    String idle = gateway(n -> latency("x", 1_000, 0, 0));

    String page = pageAfter(81);

    assertEquals("112 µs | 100 µs | 500 µs", timesOf(steady, 60, 10, page));
    assertEquals("400 µs | 500 µs | 500 µs", timesOf(restarted, 10, 1, page));
    assertEquals("3,000,000 µs | 100 µs | over 5 s", timesOf(stuck, 60, 2, page));
    assertContains(page, "x: no sampled operations at gateway " + idle);
  }

  @Test
  void shouldShowTheOtherGatewaysIfSomeRespondWithGarbage() throws IOException {
    String good = latency("x", 1, 2, 3);
    List<String> invalid = new ArrayList<>();
    for (String garbage :
        List.of(
            "<img src=x>",
            "null",
            good.replace("\"x\"", "{}"),
            good.replace("[1, 2", "[\"<img>\", 2"),
            good.replace("[1, 2", "[-1, 2"),
            good.replace("[1, 2", "[2"),
            good + " ".repeat(10_000))) {
      invalid.add(gateway(n -> n == 0 ? good : garbage));
    }
    String markup = gateway(n -> latency("<img src=x>", n, 0, 0));
    String silent = serve(exchange -> {});
    String redirecting =
        serve(exchange -> {
          exchange.getResponseHeaders().set("Location", "http://" + markup + "/latency");
          exchange.sendResponseHeaders(302, -1);
        });

    String page = pageAfter(11);

    invalid.forEach(gateway -> assertContains(page, "Gateway " + gateway + ": invalid response"));
    assertContains(page, silent + ": unreachable", redirecting + ": unreachable");
    assertEquals("80 µs | 100 µs | 100 µs", timesOf(markup, 10, 1, page));
    assertContains(page, "<caption>&lt;img src=x&gt;: ");
    assertFalse(page.contains("<img"), page);
  }
}
