package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.Await;
import io.hotpair.testing.LongStateService;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.Group;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Python clients trade and subscribe through real processes, some of which they kill. */
class GatewayIT {
  private static final Pattern LISTENS =
      Pattern.compile("listens on \\S+:(\\d+), status at (\\S+)");

  @TempDir private Path directory;
  private ProcessPair pair;
  private Processes processes;
  private Path config;
  private final int[] ports = new int[2];
  private final long[] pids = new long[2];
  private String status;
  private int starts;

  /** Answers with the count of all operations, and publishes each operation. */
  public static final class Counter extends LongStateService {
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs("orders");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      outputs.buffer().putBytes(0, operation.buffer(), operation.offset(), operation.length());
      outputs.toStream(1, operation.length());
      answer.putLong(0, ++state, ByteOrder.BIG_ENDIAN);
      return Long.BYTES;
    }
  }

  @BeforeEach
  void startPair() throws IOException {
    assumeTrue(Program.succeeds("python3", "--version"), "needs Python");
    Settings settings = Settings.defaults().with(Setting.SERVICE, Counter.class.getName());
    pair = new ProcessPair(directory.resolve("pair"), settings);
    processes = new Processes(directory);
    pair.startAll();
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(processes, pair);
  }

  @Test
  void shouldApplyEachOrderOnceWhileGatewaysAndThePrimaryAreKilled() throws Exception {

    List<String> logins = configure("a=session:a,b=session:b,c=session:c,md=stream:orders");
    startGateway(0);
    startGateway(1);
    Process python =
        processes.start(
            "python",
            Program.of(
                    "python3",
                    "-B",
                    "engine/tools/src/test/python/exactly_once.py",
                    ports[0],
                    ports[1],
                    logins)
                .env("PYTHONPATH", "docs/gateway")
                .in(TestFiles.HOME));

    try (PrintStream kills =
        new PrintStream(python.getOutputStream(), true, StandardCharsets.UTF_8)) {
      kills.println(pids[0]);
      awaitPython(python, "25000 orders, 8 logins");
      startGateway(0);
      String primary = Site.nameOf(pair.observer().primary());
      kills.println(pair.fleet().process(primary).pid());
      awaitPython(python, "50000 orders, 8 logins");
      pair.fleet().start(primary);
      pair.await("the failover", () -> !Site.nameOf(pair.observer().primary()).equals(primary));
      pair.await("full redundancy", () -> pair.observer().members() == 2);
      kills.println(
          pids[1] + " " + pair.fleet().process(Site.nameOf(pair.observer().primary())).pid());
      awaitPython(python, "75000 orders, 12 logins");
      kills.println();
      awaitPython(python, "100000 orders, 12 logins");

      assertContains(
          get(status), "\"user\":\"MD\",\"target\":\"stream:orders\"", "\"next\":100001");
      assertContains(
          get(status.replace("/status", "/metrics")),
          "hotpair_gateway_connections{cluster=\"hotpair\"} 4",
          "hotpair_gateway_logins_total{cluster=\"hotpair\"} 4");
      Matcher trips =
          Pattern.compile("hotpair_gateway_round_trip_seconds_count\\S* (\\d+)")
              .matcher(get(status.replace("/status", "/metrics")));
      assertTrue(trips.find());
      int samples = Integer.parseInt(trips.group(1));
      assertTrue(samples > 20_000 / 7 && samples <= 100_000 / 7, trips.group());
    }
    processes.awaitSuccess("python");
    assertContains(
        processes.output("python"), "each order once", "Another client has taken", "SEQUENCE_GAP");
    processes.stop("gateway-" + starts);
  }

  @Test
  void shouldServeWhileNobodyReadsItsLog() throws IOException {
    String login = configure("a=session:a").get(0);
    ports[0] = Group.freePortBase();
    Process gateway =
        Program.of(
                "sh",
                "-c",
                "head -c 65536 /dev/zero >&2 && exec \"$@\"",
                "fills-the-pipe",
                CommandRun.launcher(),
                "gateway",
                "--config",
                config,
                "--set=hotpair.gateway.listen=127.0.0.1:" + ports[0])
            .builder()
            .redirectErrorStream(true)
            .start();
    try {
      logIn(login, "");
      logIn(login, "");
    } finally {
      gateway.destroyForcibly().onExit().join();
    }
  }

  @Test
  void shouldKeepOpenSslClientsThroughTheManualsRenewal() throws IOException {
    String login = configure("a=session:a").get(0);
    Settings.load(config)
        .with(Setting.GATEWAY_KEYSTORE, directory.resolve("gateway.p12"))
        .with(
            Setting.GATEWAY_KEYSTORE_PASSWORD_FILE,
            Files.writeString(directory.resolve("secret"), "secret"))
        .store(config);
    List<String> steps =
        TestFiles.text(TestFiles.HOME.resolve("docs/gateway.md"))
            .lines()
            .map(String::strip)
            .filter(line -> line.startsWith("keytool "))
            .toList();
    assertEquals(4, steps.size());
    keytool(steps.get(0) + " -startdate -340d");
    keytool(steps.get(1));
    startGateway(0);
    logIn(login, "gateway.pem");

    keytool(steps.get(2).replace("+7d", "-1H")); // as if the week had passed
    keytool(steps.get(3));
    logIn(login, "gateway-2.pem");
    Files.writeString(
        directory.resolve("gateway.pem"),
        TestFiles.text(directory.resolve("gateway-2.pem")),
        StandardOpenOption.APPEND);
    logIn(login, "gateway.pem");
  }

  private void keytool(String command) {
    String[] arguments =
        command.replace("10.0.0.4", "127.0.0.1").substring("keytool ".length()).split(" ");
    Program.of(Program.JAVA.resolveSibling("keytool"), arguments, "-storepass", "secret")
        .in(directory)
        .expect(0);
  }

  /** Logs in with the Python client, which retries for a minute. TLS needs trusted certificates. */
  private void logIn(String login, String trusted) {
    String script =
        """
        import ssl, sys
        from hotpair_client import Client, Login
        port, login, trusted = sys.argv[1:]
        tls = ssl.create_default_context(cafile=trusted) if trusted else None
        Client([("127.0.0.1", int(port))], Login(*login.split(":"), tls), connect_timeout=60).close()
        """;
    Program.of("python3", "-B", "-c", script, ports[0], login, trusted)
        .env("PYTHONPATH", TestFiles.HOME.resolve("docs/gateway").toAbsolutePath())
        .in(directory)
        .expect(0);
  }

  /** Writes the gateways' settings, and returns each user with a new password. */
  private List<String> configure(String users) throws IOException {
    config = directory.resolve("gateway.properties");
    pair.site()
        .clientSettings()
        .with(Setting.GATEWAY_USERS, users)
        .with(Setting.GATEWAY_PASSWORDS, directory.resolve("passwords"))
        .with(Setting.GATEWAY_STATUS_LISTEN, "127.0.0.1:0")
        .store(config);
    return Stream.of(users.split(","))
        .map(entry -> entry.substring(0, entry.indexOf('=')))
        .map(user -> user + ":" + newPassword(user))
        .toList();
  }

  private String newPassword(String user) {
    return CommandRun.of("gateway", "--config=" + config, "--new-password", user).out().strip();
  }

  /** Starts a gateway on a free port, or on the port that it had before. */
  private void startGateway(int index) throws IOException {
    String name = "gateway-" + ++starts;
    String listen = "--set=hotpair.gateway.listen=127.0.0.1:" + ports[index];
    Process process =
        processes.start(
            name, Program.of(CommandRun.launcher(), "gateway", "--config", config, listen));
    pids[index] = process.pid();
    String output =
        Await.PROCESSES.state(
            () -> processes.output(name), text -> text.contains("/status") || !process.isAlive());
    Matcher found = LISTENS.matcher(output);
    assertTrue(found.find(), output);
    ports[index] = Integer.parseInt(found.group(1));
    status = found.group(2);
  }

  private void awaitPython(Process python, String line) {
    String progress = line.substring(0, line.indexOf(','));
    pair.await(line, () -> processes.output("python").contains(progress) || !python.isAlive());
    assertContains(processes.output("python"), line);
  }

  private static String get(String url) throws IOException {
    try (InputStream input = URI.create(url).toURL().openStream()) {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
