package io.hotpair.engine.operator.console;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.report.PageParts;
import io.hotpair.gateway.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A read-only HTTP server that shows this host's processes to browsers and to Prometheus. It uses a
 * small thread pool, which is idle between requests.
 *
 * <p>To prevent DNS rebinding, the {@code Host} header must be an IP address, {@code localhost} or
 * a host name from the settings. Cross-origin reads are allowed only for pages served by another
 * console of the same clusters. A server with probes also accepts a request without that header,
 * which load balancers send and browsers cannot.
 */
public final class ConsoleServer implements AutoCloseable {
  /** The port of {@code hotpair console}, as the default of an option. */
  public static final String DEFAULT_PORT = "8420";

  private static final int THREADS = 4;
  private static final int OK = 200;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int WRONG_METHOD = 405;
  private static final int UNAVAILABLE = 503;
  private static final String SCRIPT = "<script>";
  private static final String TEXT = "text/plain; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final List<String> hosts;
  private final boolean hasProbes;

  /** The expected URLs of the consoles on the clusters' hosts. */
  private final List<String> consoles;

  /** The paths that a response to an unknown path lists first. */
  private volatile String firstPaths;

  private ConsoleServer(HttpServer server, List<String> hosts, boolean hasProbes) {
    this.server = server;
    this.hasProbes = hasProbes;
    this.hosts = hosts;
    firstPaths = hasProbes ? "/live, /ready" : "/";
    int port = server.getAddress().getPort();
    consoles = hosts.stream().map(host -> "http://" + bracketed(host) + ":" + port).toList();
  }

  private static String bracketed(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  /**
   * Starts the server.
   *
   * @param address the address to listen on; port 0 selects a free port
   * @param processes the settings of every process that may run on this host. Each key is the
   *     prefix of the process's display name.
   * @param pairs the clusters to which those processes belong
   */
  public static ConsoleServer start(
      InetSocketAddress address, Map<String, Settings> processes, List<ShownPair> pairs) {
    List<String> gateways =
        pairs.stream().flatMap(pair -> pair.gateways().stream()).distinct().toList();
    ConsoleServer console =
        new ConsoleServer(
            listen(
                address,
                "the console",
                "Give an address of this host with --listen, and a free port with --port"),
            pairs.stream()
                .flatMap(pair -> ShownPair.hostsOf(pair.settings()).stream())
                .distinct()
                .toList(),
            false);
    Console answers = new Console(processes, pairs, console.consoles, gateways);
    byte[] page = PageParts.read(ConsoleServer.class, "console.html");
    console.serve("/", "text/html; charset=utf-8", () -> page, console.policyOf(page, gateways));
    console.serve("/plots.js", "text/javascript; charset=utf-8", PageParts::plots, "");
    return console.start(answers::status, answers::metrics);
  }

  /**
   * Starts the server of one process, which has probes and no page for browsers.
   *
   * @param setting the setting that has the address
   * @param whyNotReady returns null if the process is ready
   */
  static ConsoleServer startWithProbes(
      Settings settings,
      Setting setting,
      Supplier<String> whyNotReady,
      Supplier<byte[]> status,
      Supplier<byte[]> metrics) {
    InetSocketAddress address = Addresses.parse(settings, setting);
    String remedy = "Set " + setting.key() + " to an address of this host and a free port";
    List<String> hosts = new ArrayList<>(ShownPair.hostsOf(settings));
    hosts.add(address.getHostString());
    ConsoleServer console =
        new ConsoleServer(listen(address, "the status server", remedy), hosts, true);
    // HAProxy's default check is "OPTIONS /".
    List<String> methods = List.of("GET", "HEAD", "OPTIONS");
    for (String path : List.of("/", "/ready")) {
      console.serve(
          path,
          methods,
          exchange -> {
            String why = whyNotReady.get();
            sendText(exchange, why == null ? OK : UNAVAILABLE, why == null ? "ready" : why);
          });
    }
    // A stricter check could kill both nodes at once, because they run the same operations.
    console.serve("/live", methods, exchange -> sendText(exchange, OK, "live"));
    return console.start(status, metrics);
  }

  /**
   * Serves JSON that the page of a console may read. This process does not know the consoles' port,
   * so it accepts any port on the cluster's hosts, and on the browser's own host.
   */
  void serveToConsoles(String path, Supplier<byte[]> json) {
    List<String> origins =
        Stream.concat(hosts.stream(), Stream.of("localhost", "127.0.0.1"))
            .map(host -> "http://" + bracketed(host))
            .toList();
    serve(
        path,
        List.of("GET", "HEAD"),
        exchange -> {
          allowReading(exchange, origin -> origins.contains(withoutPort(origin)));
          send(exchange, OK, "application/json", json.get());
        });
    String others = firstPaths;
    firstPaths = others + ", " + path;
  }

  /** Returns whether a setting with the address of a status server turns that server off. */
  public static boolean isOff(Settings settings, Setting setting) {
    return settings.get(setting).equalsIgnoreCase("off");
  }

  private static HttpServer listen(InetSocketAddress address, String who, String remedy) {
    // A stalled client must not occupy a thread forever.
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
    System.setProperty("sun.net.httpserver.maxRspTime", "10");
    try {
      return HttpServer.create(address, 0);
    } catch (IOException e) {
      String where = address.getHostString() + " port " + address.getPort();
      throw new CommandException(
          who + " cannot listen on " + where + ": " + e.getMessage() + ". " + remedy, e);
    }
  }

  private ConsoleServer start(Supplier<byte[]> status, Supplier<byte[]> metrics) {
    serve("/status", "application/json", status, "");
    serve("/metrics", "text/plain; version=0.0.4; charset=utf-8", metrics, "");
    server.setExecutor(threads);
    server.start();
    return this;
  }

  /**
   * Returns a Content Security Policy that lets the page run its own script and query the clusters'
   * consoles and gateways.
   */
  private String policyOf(byte[] bytes, List<String> gateways) {
    String page = new String(bytes, StandardCharsets.UTF_8);
    int begin = page.lastIndexOf(SCRIPT) + SCRIPT.length();
    String script = page.substring(begin, page.indexOf("</script>", begin));
    return "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
        + " img-src data:; style-src 'unsafe-inline'; script-src 'self' 'sha256-"
        + sha256(script)
        + "'; connect-src 'self' "
        + String.join(" ", Stream.concat(consoles.stream(), gateways.stream()).toList());
  }

  private static String sha256(String script) {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // Every JVM supports SHA-256.
    }
  }

  private void serve(String path, String type, Supplier<byte[]> answer, String policy) {
    serve(path, List.of("GET", "HEAD"), exchange -> sendPage(exchange, type, answer.get(), policy));
  }

  private void serve(String path, List<String> methods, HttpHandler page) {
    server.createContext(
        path,
        exchange -> {
          try {
            answer(exchange, path, methods, page);
          } catch (RuntimeException e) {
            sendText(exchange, 500, "this console has failed: " + e);
          } finally {
            exchange.close();
          }
        });
  }

  private void answer(HttpExchange exchange, String path, List<String> methods, HttpHandler page)
      throws IOException {
    if (!isAllowedHost(exchange.getRequestHeaders().getFirst("Host"))) {
      sendText(exchange, FORBIDDEN, "use this host's IP address, or a host name from the settings");
    } else if (!methods.contains(exchange.getRequestMethod())) {
      sendText(exchange, WRONG_METHOD, "this console is read-only");
    } else if (!exchange.getRequestURI().getPath().equals(path)) {
      sendText(
          exchange, NOT_FOUND, "the available paths are " + firstPaths + ", /status and /metrics");
    } else {
      page.handle(exchange);
    }
  }

  private void sendPage(HttpExchange exchange, String type, byte[] body, String policy)
      throws IOException {
    allowReading(exchange, consoles::contains);
    if (!policy.isEmpty()) {
      exchange.getResponseHeaders().set("Content-Security-Policy", policy);
    }
    send(exchange, OK, type, body);
  }

  private static void allowReading(HttpExchange exchange, Predicate<String> isAllowedOrigin) {
    Headers response = exchange.getResponseHeaders();
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    if (origin != null && isAllowedOrigin.test(origin)) {
      response.set("Access-Control-Allow-Origin", origin);
    }
    response.set("Vary", "Origin");
  }

  private static String withoutPort(String address) {
    return address.replaceFirst(":\\d+$", "");
  }

  private boolean isAllowedHost(String called) {
    if (called == null) {
      return hasProbes;
    }
    String host = withoutPort(called);
    return host.equals("localhost")
        || host.startsWith("[")
        || host.matches("[0-9.]+")
        || hosts.contains(host);
  }

  private static void sendText(HttpExchange exchange, int status, String text) throws IOException {
    send(exchange, status, TEXT, (text + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    Headers response = exchange.getResponseHeaders();
    response.set("Content-Type", type);
    response.set("X-Content-Type-Options", "nosniff");
    response.set("Cache-Control", "no-store");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Returns the address on which the server listens. */
  public InetSocketAddress address() {
    return server.getAddress();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdown();
  }
}
