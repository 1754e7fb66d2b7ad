package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.Response;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.lab.harness.network.LinkState;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.operator.console.RealPrometheus;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.Program.Result;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of sites.md with real processes, 30 ms apart, under clients of each kind. */
class SitesIT {
  private static final Pattern LISTENS = Pattern.compile("listens on \\S+:(\\d+),");
  private static final String WEST_WATCHDOG = Site.WATCHDOG + "-1";
  private static final List<String> EAST = List.of(Site.WATCHDOG, "node-0", "node-1");
  private static final List<String> WEST = List.of("node-2", "node-3", WEST_WATCHDOG);
  private static final Duration LIMIT = Duration.ofMinutes(6);

  @TempDir private Path directory;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final long[] lastOutputs = new long[3];
  private Testbed testbed;
  private ProcessPair pair;
  private Processes processes;
  private AsyncClient client;
  private StreamFollower follower;
  private String stopReason;
  private long sent;
  private long count;

  @AfterEach
  void close() {
    Collections.reverse(open);
    CloseHelper.closeAll(open);
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    open.add(resource);
    return resource;
  }

  @Test
  void shouldDrillBothCases() throws IOException {
    Path json = directory.resolve("sites.json");
    String command = commandWith("drill").replace("sites.json", json.toString());
    CommandRun run =
        CommandRun.of((command + " --rate 500 --dir " + directory.resolve("drill")).split(" ", -1));

    assertContains(run.out() + run.err(), "lost or mismatched 0, repeated 0", "verdict: ok");
    assertContains(Files.readString(json), "\"pauseMs\"", "\"lastSurvivingRecord\"");
  }

  @Test
  void shouldCheckThePathsBetweenTheSites() throws IOException {
    openSites();
    for (Result doctor : doctors("")) {
      assertEquals(0, doctor.exitCode(), doctor::toString);
      assertContains(doctor.out(), "That host is in the other site");
    }

    testbed.lab().links(SiteDrill::areDistant, LinkState.CUT);
    for (Result doctor : doctors(" --wait 10")) {
      assertEquals(1, doctor.exitCode(), doctor::toString);
    }
  }

  private List<Result> doctors(String options) {
    List<CompletableFuture<Result>> started =
        Stream.concat(EAST.stream(), WEST.stream())
            .map(host -> launch(host, commandWith("doctor") + options))
            .map(doctor ->
                CompletableFuture.supplyAsync(doctor::run, task -> new Thread(task).start()))
            .toList();
    return started.stream().map(CompletableFuture::join).toList();
  }

  private void openSites() throws IOException {
    NetworkLab.whyUnavailable().ifPresent(Assumptions::abort);
    Settings settings =
        SiteDrill.withSites(Settings.defaults())
            .with(Setting.WARM_UP, "off")
            .with(Setting.SERVICE, GatewayIT.Counter.class.getName());
    testbed = closedLater(SiteDrill.distantSites(settings, 1));
    pair = closedLater(new ProcessPair(directory.resolve("pair"), settings, testbed));
  }

  @Test
  void shouldGainASiteSwitchBothWaysAndSurviveADisaster() throws IOException {
    assumeTrue(Program.succeeds("python3", "--version"), "needs Python");
    asClient(() -> {
      gainWest();
      switchBothWays();
      loseEast();
    });
  }

  @Test
  void shouldPageForASilentSiteAndForALaggingOne() throws IOException {
    RealPrometheus.assumeAvailable();
    withBothSites(() -> {
      processes.start("console", launch(Site.WATCHDOG, "console --port 8420"));
      RealPrometheus prometheus =
          closedLater(
              new RealPrometheus(
                  directory, testbed.lab().prefix(Site.WATCHDOG), List.of("127.0.0.1:8420")));
      prometheus.awaitAnswer("hotpair_site_active == 1", "east", true);
      prometheus.awaitAnswer("hotpair_site_lag_records == 0", "west", true);
      for (String panel : RealPrometheus.dashboard()) {
        if (panel.contains("hotpair_site_")) {
          prometheus.awaitAnswer(panel, "west", true);
        }
      }
      String silent = RealPrometheus.firing("HotpairInactiveNodeMissing");
      String behind = RealPrometheus.firing("HotpairSiteBehind");

      // Without operations there is no lag, so only the heartbeats show the cut.
      testbed.lab().links(SiteDrill::areDistant, LinkState.CUT);
      prometheus.awaitAnswer(silent, "alertname", true);
      assertContains(prometheus.ask(behind), "\"result\":[]");
      SiteDrill.connectSites(testbed.lab());
      prometheus.awaitAnswer(silent, "\"result\":[]", true);

      testbed
          .lab()
          .links(
              (one, other) ->
                  SiteDrill.areDistant(one, other)
                      && one.startsWith("node-")
                      && other.startsWith("node-"),
              LinkState.CUT);
      submit();
      prometheus.awaitAnswer(behind, "west", true);
      assertTrue(
          prometheus.ask("hotpair_site_lag_records > 0").contains("west"),
          () -> prometheus.ask("{__name__=~\"up|hotpair_site_lag_records\"}[1m]"));
      assertContains(prometheus.ask(silent), "\"result\":[]");
      SiteDrill.connectSites(testbed.lab());
      prometheus.awaitAnswer(behind, "\"result\":[]", true);
    });
  }

  @Test
  void shouldSendTheInactiveSiteLittleButTheJournal() throws IOException {
    withBothSites(() -> {
      long startNs = System.nanoTime();
      long inactive = datagramsTo("node-2");
      long watchdog = datagramsTo(WEST_WATCHDOG);
      for (int i = 0; i < 5_000; i++) {
        submit();
      }
      long toInactive = datagramsTo("node-2") - inactive;
      long toWatchdog = datagramsTo(WEST_WATCHDOG) - watchdog;

      // Batches and slow heartbeats follow the clock. Each order would add three datagrams.
      long limit = 700 * (System.nanoTime() - startNs) / 1_000_000_000;
      assertTrue(toInactive < limit, toInactive + " datagrams reached an inactive node");
      assertTrue(toWatchdog < limit, toWatchdog + " datagrams reached a standby watchdog");
      String caughtUp = "west is 0 records";
      pair.await(caughtUp, () -> launch(Site.WATCHDOG, "status").run().out().contains(caughtUp));
    });
  }

  /** Returns the number of packets that a host has received on its interface to the others. */
  private long datagramsTo(String host) {
    List<String> command = new ArrayList<>(testbed.lab().prefix(host));
    command.addAll(List.of("awk", "/^ *hp/ { print $3 }", "/proc/net/dev"));
    return Long.parseLong(Program.of(command).expect(0).strip());
  }

  @Test
  void shouldKeepTheOldHistoryAfterADeliberateReturn() throws IOException {
    withBothSites(() -> {
      client.close();
      kill(EAST);
      confirm(WEST_WATCHDOG, commandWith("promote"));
      pair.await(
          "west serves",
          () ->
              pair.observer().role(2).equals("primary")
                  || pair.observer().role(3).equals("primary"));
      kill(WEST);
      EAST.forEach(pair.fleet()::start);
      connect(pair.site().clientSettings());
      trade("full redundancy", () -> succeeds(Site.WATCHDOG, "status --check"));

      assertContains(confirm(Site.WATCHDOG, commandWith("--keep-history")), "kept:");
      trade("full redundancy", () -> succeeds(Site.WATCHDOG, "status --check"));
      WEST.forEach(pair.fleet()::start);

      trade(
          "the conflict is reported",
          () -> run(Site.WATCHDOG, "status").out().contains("TIMELINE_CONFLICT"));
      submit();
      assertEquals(sent, count);
      for (String name : List.of("node-0", "node-1", "node-2", "node-3")) {
        assertFalse(Files.exists(pair.directoryOf(name).resolve("given-up")), name);
      }
    });
  }

  @Test
  void shouldBackUpAndRestoreInTheSecondSiteAlone() throws IOException {
    withBothSites(() -> {
      long before = count;
      trade("west has more", () -> count > before + 200);
      client.close();
      String backup = directory.resolve("backup").toString();
      launch("node-2", "backup --to " + backup).expect(0);
      kill(EAST);
      kill(WEST);
      for (String name : WEST) {
        Files.move(pair.directoryOf(name), directory.resolve(name + ".old"));
      }

      String first = launch("node-3", commandWith("restore").replace("DIR", backup)).expect(0);
      String id = " --restore-id " + first.split("restore id: ", -1)[1].split("\\s", -1)[0];
      launch("node-2", "restore --from " + backup + id).expect(0);
      launch(WEST_WATCHDOG, "restore --watchdog" + id).expect(0);
      WEST.forEach(pair.fleet()::start);

      connect(pair.site().clientSettings());
      count = before;
      trade("full redundancy", () -> succeeds(WEST_WATCHDOG, "status --check"));
    });
  }

  /** Runs a test in a thread of its own, which stays in the client's namespace. */
  private void asClient(Executable test) throws IOException {
    openSites();
    processes = closedLater(new Processes(directory));
    assertTimeoutPreemptively(
        LIMIT,
        () -> {
          testbed.enterClient();
          test.execute();
        });
  }

  /** Runs a test once west has caught up. */
  private void withBothSites(Executable test) throws IOException {
    asClient(() -> {
      Stream.concat(EAST.stream(), WEST.stream()).forEach(pair.fleet()::start);
      pair.await("the first view", () -> pair.observer().members() == 2);
      connect(pair.site().clientSettings());
      trade("west is ready", () -> succeeds(Site.WATCHDOG, commandWith("--dry-run")));
      test.execute();
    });
  }

  private void kill(List<String> names) {
    names.forEach(name -> pair.fleet().process(name).kill());
    pair.await(
        names + " end",
        () -> names.stream().noneMatch(name -> pair.fleet().process(name).isAlive()));
  }

  /** Confirms a command's plan once there is one, and returns the output. */
  private String confirm(String host, String command) {
    String hint = "repeat the command with ";
    String plan =
        Await.COMMANDS.state(() -> launch(host, command).run().err(), err -> err.contains(hint));
    return launch(host, command + " " + plan.split(hint, -1)[1].strip()).expect(0);
  }

  private void gainWest() throws IOException {
    Map<String, Settings> withSites = new HashMap<>();
    for (String name : EAST) {
      withSites.put(name, pair.site().settingsOf(name));
      withoutWest(withSites.get(name)).store(pair.site().configOf(name));
      pair.fleet().start(name);
    }
    pair.await("the first view", () -> pair.observer().members() == 2);
    connect(withoutWest(pair.site().clientSettings()));
    for (String name : EAST) {
      trade("full redundancy", () -> succeeds(Site.WATCHDOG, "status --check"));
      withSites.get(name).store(pair.site().configOf(name));
      pair.fleet().process(name).kill();
      pair.await(name + " ends", () -> !pair.fleet().process(name).isAlive());
      long earlier = pair.observer().logs().last(event -> event.is("granted")).number("version");
      pair.fleet().start(name);
      trade(
          name + " is removed",
          () ->
              name.equals(Site.WATCHDOG)
                  || pair.observer().logs().last(event -> event.is("granted")).number("version")
                      > earlier);
    }
    trade("full redundancy", () -> succeeds(Site.WATCHDOG, "status --check"));
    assertContains(
        run(Site.WATCHDOG, commandWith("--dry-run")).err(),
        "west is not ready",
        "Node 2 sends no heartbeats");
    WEST.forEach(pair.fleet()::start);
    client.close();
    connect(pair.site().clientSettings());
    follow();
  }

  private Settings withoutWest(Settings settings) {
    return settings
        .with(Setting.SITES, "")
        .with(Setting.NODES, "0=" + testbed.address("node-0") + ",1=" + testbed.address("node-1"))
        .with(Setting.WATCHDOGS, testbed.address(Site.WATCHDOG));
  }

  private void switchBothWays() throws IOException {
    Process traders =
        processes.start(
            "traders",
            Program.of(
                    "python3",
                    "-B",
                    "engine/tools/src/test/python/steady_trader.py",
                    startGateway("node-0", "e"),
                    startGateway("node-2", "w"))
                .env("PYTHONPATH", "docs/gateway")
                .in(TestFiles.HOME));
    trade("the traders trade", () -> lastOutputs[1] > 0 && lastOutputs[2] > 0);
    trade("west is ready", () -> succeeds(Site.WATCHDOG, commandWith("--dry-run")));
    assertContains(run(Site.WATCHDOG, commandWith("status")).out(), "sites:", "east", "west");

    String toWest = commandWith("--to west --config");
    assertContains(run(Site.WATCHDOG, toWest).out(), "round trip is", "switched: west is active");
    assertContains(run(Site.WATCHDOG, toWest).out(), "active already");
    String back = toWest.replace("west", "east");
    trade("east is ready", () -> succeeds(WEST_WATCHDOG, back + " --dry-run"));
    assertContains(run(WEST_WATCHDOG, back).out(), "switched: east is active");
    trade("west is ready", () -> succeeds(Site.WATCHDOG, commandWith("--dry-run")));

    traders.getOutputStream().close();
    trade("the traders end", () -> !traders.isAlive());
    submit();
    pair.await(
        "the subscriber has all", () -> LongStream.of(lastOutputs).sum() == count, follower::poll);
    assertEquals(sent, lastOutputs[0]);
    assertContains(
        processes.output("traders"), lastOutputs[1] + lastOutputs[2] + " orders, 2 logins");
  }

  /** East goes on serving, against the manual's advice, and the client reaches both sites. */
  private void loseEast() throws IOException {
    testbed
        .lab()
        .links(
            (one, other) ->
                SiteDrill.areDistant(one, other) && !List.of(one, other).contains(Testbed.CLIENT),
            LinkState.CUT);
    long beforeCut = count;
    String promote = commandWith("promote");
    trade(
        "west offers a promotion",
        () -> run(WEST_WATCHDOG, promote).err().contains("repeat the command with"));
    trade("east is far ahead", () -> count > beforeCut + 100);
    String options =
        run(WEST_WATCHDOG, promote).err().split("repeat the command with ", -1)[1].strip();
    long inEast = count;
    String promoted = launch(WEST_WATCHDOG, promote + " " + options).expect(0);
    assertContains(promoted, "node 0 does not respond", "is LOST. That record has the time");

    pair.await("the subscriber is stopped", () -> stopReason != null, follower::poll);
    assertContains(stopReason, "history differs");
    // The session has seen lost records. The next one must stay in west, although east is nearer.
    pair.await(
        "west answers",
        () ->
            client
                .submit(new byte[9], LIMIT)
                .handle((answer, error) -> error == null && countOf(answer) < inEast)
                .join());
    count = 0;
    for (int i = 0; i < 10; i++) {
      submit();
      assertTrue(count < inEast, count + " is an answer from east, which had " + inEast);
    }

    kill(EAST);
    SiteDrill.connectSites(testbed.lab());
    EAST.forEach(pair.fleet()::start);
    trade("east follows", () -> succeeds(WEST_WATCHDOG, "switch --to east --dry-run"));
    assertTrue(Files.isDirectory(pair.directoryOf("node-0").resolve("given-up")));
    assertTrue(
        pair.observer().logs().last(event -> event.is("historyTruncated")).number("keptTo")
            > beforeCut / 2);
  }

  private void connect(Settings settings) {
    client = closedLater(AsyncClient.connect(new AsyncClientContext().settings(settings)));
  }

  /** Checks that each sender's operations are published once and in order. */
  private void follow() {
    OutputListener listener =
        new OutputListener() {
          @Override
          public void onOutput(Output output) {
            int sender = output.buffer().getByte(output.offset());
            assertEquals(
                ++lastOutputs[sender],
                output.buffer().getLong(output.offset() + 1, ByteOrder.BIG_ENDIAN));
          }

          @Override
          public void onStopped(String reason) {
            stopReason = reason;
          }
        };
    follower =
        closedLater(
            StreamFollower.follow(
                new FollowerContext()
                    .settings(pair.site().clientSettings())
                    .streamName("orders")
                    .after(0, 0)
                    .listener(listener)));
  }

  /** Returns the gateway's address, and a login. */
  private String startGateway(String host, String user) throws IOException {
    Path config = directory.resolve(user + ".properties");
    pair.site()
        .clientSettings()
        .with(Setting.INTERFACE, testbed.address(host))
        .with(Setting.GATEWAY_USERS, user + "=session:" + user)
        .with(Setting.GATEWAY_PASSWORDS, directory.resolve(user + ".passwords"))
        .with(Setting.GATEWAY_LISTEN, testbed.address(host) + ":0")
        .store(config);
    String password =
        CommandRun.of("gateway", "--config=" + config, "--new-password", user).out().strip();
    Process gateway =
        processes.start(
            user, Program.of(testbed.command(host, List.of("gateway", "--config=" + config))));
    trade(
        "the gateway listens",
        () -> LISTENS.matcher(processes.output(user)).find() || !gateway.isAlive());
    Matcher port = LISTENS.matcher(processes.output(user));
    assertTrue(port.find(), () -> processes.output(user));
    return String.join(":", testbed.address(host), port.group(1), user, password);
  }

  private void trade(String what, Callable<Boolean> isDone) {
    pair.await(what, isDone, this::submit);
  }

  private static long countOf(Response answer) {
    return ByteBuffer.wrap(answer.bytes()).getLong();
  }

  private void submit() {
    Response answer =
        client.submit(ByteBuffer.allocate(9).put((byte) 0).putLong(++sent).array(), LIMIT).join();
    long next = countOf(answer);
    assertTrue(next > count, next + " follows " + count);
    count = next;
    while (follower != null && follower.poll() > 0) {
      // The listener takes the outputs.
    }
  }

  /** Returns the manual's command that contains a text, without its settings file. */
  private static String commandWith(String text) {
    return TestFiles.text(TestFiles.HOME.resolve("docs/operate/sites.md"))
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("./hotpair ") && line.contains(text))
        .map(line -> line.replace("./hotpair ", "").replace(" --config FILE", ""))
        .findFirst()
        .orElseThrow();
  }

  private boolean succeeds(String host, String command) {
    return run(host, command).exitCode() == 0;
  }

  /** Trades while the command runs. */
  private Result run(String host, String command) {
    CompletableFuture<Result> result = CompletableFuture.supplyAsync(launch(host, command)::run);
    trade(command, result::isDone);
    return result.join();
  }

  private Program launch(String host, String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.add("--config=" + pair.site().configOf(host));
    return Program.of(testbed.command(host, words));
  }
}
