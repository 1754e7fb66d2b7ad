package io.hotpair.engine.lab.commands;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.exchange.ExchangeOrders;
import io.hotpair.engine.exchange.ExchangeService;
import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.flow.FlowSources;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.drill.ProcessPair;
import io.hotpair.engine.lab.harness.load.SenderOrder;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.loading.FrameWriter;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.StateWatch;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.Sender;
import io.hotpair.engine.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs services with permissions and migrations through the test tools. */
class VenueToolsIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate", "drill", "load"})
  void shouldPassTheExampleExchangeWithoutAFile(String tool) throws Exception {
    assertNoWarning(run(0, tool, ExchangeService.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate", "drill", "load"})
  void shouldFindAFaultBehindThePermissionCheck(String tool) throws Exception {
    String text = run(1, tool, Venues.FaultyExchange.class, operations(new ExchangeOrders()));

    for (String node : List.of("node-0", "node-1")) {
      Path output = cluster().resolve(node + ".out");
      text += Files.exists(output) ? Files.readString(output) : "";
    }
    assertContains(text, "planted fault");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate", "drill", "load"})
  void shouldWarnIfNoOperationChangesTheState(String tool) throws Exception {
    assertContains(
        run(0, tool, Venues.Rejecting.class, operations(new ExchangeOrders())),
        "WARNING: ",
        StateWatch.REMEDY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate"})
  void shouldKeepTheOrderAcrossSendersKeysAndClosedSessions(String tool) throws Exception {
    assertNoWarning(run(0, tool, Venues.Strict.class, operations(new Venues.Numbers())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate"})
  void shouldWarnOfASenderWhoseLoginIsClosed(String tool) throws Exception {
    assertContains(
        run(0, tool, Venues.Closed.class, operations(new ExchangeOrders())),
        "WARNING: OPERATIONS WERE NOT APPLIED");
  }

  @Test
  void shouldTakeSendersFromAGeneratorInTheApi() {
    Simulation.of(Venues.Strict::new).generator(new Venues.Numbers()).seeds(1, 5).run();
    Simulation faulty = Simulation.of(Venues.FaultyExchange::new).generator(new ExchangeOrders());

    assertContains(assertThrows(AssertionError.class, faulty::run).getMessage(), "planted fault");
  }

  @Test
  void shouldKeepTheOrderThroughAFailoverAndExportTheSenders() throws Exception {
    assertNoWarning(run(0, "drill", Venues.Strict.class, operations(new Venues.Numbers())));
    Path file = directory.resolve("exported");
    List<String> export =
        List.of(
            "journal",
            "export",
            cluster().resolve("node-0").toString(),
            "--format=operations",
            "--overwrite",
            "--out=" + file);

    assertContains(CommandRun.of(export).err(), "Use --senders");
    assertEquals("", CommandRun.of(export, "--senders").err());
    // The journal also has the operations that arrived in a closed session, and were sent again.
    Set<Long> numbers = new HashSet<>();
    UnsafeBuffer operation = new UnsafeBuffer(new byte[Long.BYTES]);
    try (OperationSource source = FlowSources.open(FlowKind.RECORDED, Optional.of(file), 0, 2000)) {
      while (source.next(operation, 0) != OperationSource.END) {
        numbers.add(operation.getLong(0));
        assertEquals(Venues.Numbers.senderOf(operation.getLong(0)), source.sender());
      }
    }
    assertTrue(LongStream.range(0, 1000).allMatch(numbers::contains));
  }

  @Test
  void shouldExplainWhyASenderCannotSend() throws Exception {
    String named = operations(new ExchangeOrders());
    assertContains(
        run(1, "drill", Venues.Counter.class, named, "--clients=2"), "Leave out --clients");
    assertContains(run(1, "load", Venues.Closed.class, named), "closes every session of 'alice'");

    CommandRun keyless =
        CommandRun.of(
            "load",
            "--config=" + cluster().resolve("client.properties"),
            operations(new Venues.Numbers()));
    CommandRun.assertRefused(1, keyless, "client key 'desk'", "hotpair.key.file");
  }

  @ParameterizedTest
  @CsvSource({
    "check, GoodMigration, 0, from a snapshot after the switch +the same",
    "check, AnnouncedVersion, 0, from a snapshot after the switch +the same",
    "check, RandomAnnouncement, 1, in another environment +DIFFERENT",
    "check, TimerByTimeZone, 1, in another environment +DIFFERENT",
    "check, ThrowingMigration, 1, switch from service version 1 to 2.*cannot migrate",
    "check, ForgottenMigration, 1, after the switch +DIFFERENT",
    "check, BrokenOldSnapshot, 1, before the switch +DIFFERENT",
    "simulate, GoodMigration, 0, 0 failed",
    "simulate, ThrowingMigration, 1, switch from service version 1 to 2.*cannot migrate",
    "simulate, ForgottenMigration, 1, one-state-of-the-service",
    "simulate, BrokenOldSnapshot, 1, one-state-of-the-service"
  })
  void shouldSwitchTheVersionOnExistingState(
      String tool, String service, int exitCode, String finding) throws Exception {
    String text =
        run(
            exitCode,
            tool,
            Class.forName(Venues.class.getName() + "$" + service),
            operations(new Venues.Numbers()));

    assertTrue(Pattern.compile(finding).matcher(text).find(), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "simulate", "drill"})
  void shouldSendQueriesAndNameTheCallbacksThatItNeverReached(String tool) throws Exception {
    String text = run(0, tool, Venues.Reading.class, operations(new Venues.Turns()));

    assertContains(text, "callbacks never reached: onTimer\n");
    assertFalse(text.contains("WARNING") || text.contains("waits for all answers"), text);
    assertEquals(
        tool.equals("drill"),
        Pattern.compile("queries answered [1-9].* refused 0").matcher(text).find(),
        text);
  }

  @Test
  void shouldTellThatALoadHadNoQueries() throws Exception {
    assertContains(
        run(0, "load", Venues.Reading.class, operations((random, operation) -> 1)),
        "never reached: onQuery");
  }

  @Test
  void shouldFenceATraderOnlyIfAsked() throws Exception {
    String service = Venues.Counter.class.getName();
    try (ProcessPair pair =
        new ProcessPair(cluster(), Settings.defaults().with(Setting.SERVICE, service))) {
      pair.startAll();
      Path config = cluster().resolve("client.properties");
      List<String> load =
          List.of(
              "load",
              "--service=" + service,
              "--count=100",
              "--config=" + config,
              operations(new Venues.Turns()));
      assertEquals(0, CommandRun.of(load).exitCode());
      assertEquals(0, CommandRun.of(load).exitCode(), "a load may follow another");

      AsyncClientContext context = new AsyncClientContext().settings(Settings.load(config));
      try (AsyncClient trader = AsyncClient.connect(context.sessionName("alice"))) {
        trader.opened().join();

        CommandRun.assertRefused(1, CommandRun.of(load), "the session name 'alice'", "--take-over");
        trader.submit(new byte[8], Duration.ofMinutes(1)).join();

        assertEquals(0, CommandRun.of(load, "--take-over").exitCode());
        var fenced = trader.submit(new byte[8], Duration.ofMinutes(1));
        assertThrows(CompletionException.class, fenced::join);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "check, CountingQueries, with the queries +DIFFERENT",
    "check, CountingQueriesInDigest, changes its state.* in onQuery",
    "simulate, CountingQueries, queries-change-nothing.*\\n  at a query before operation",
    "simulate, CountingQueriesInDigest, queries-change-nothing",
    "drill, CountingQueries, not deterministic|differ",
    "drill, Forgetful, snapshot"
  })
  void shouldFailAServiceWhoseQueriesOrSnapshotsChangeItsState(
      String tool, String service, String finding) throws Exception {
    String text =
        run(
            1,
            tool,
            Class.forName(Venues.class.getName() + "$" + service),
            operations(new Venues.Turns()));

    assertTrue(Pattern.compile(finding).matcher(text).find(), text);
  }

  @Test
  void shouldNotBlameAQueryForASnapshotsPadding() throws Exception {
    assertContains(
        run(0, "simulate", Venues.PaddingQueries.class, operations(new Venues.Turns())),
        " 0 failed");
  }

  @Test
  void shouldLetSendersSendWithoutWaitingForEachOther() throws Exception {
    Path history = directory.resolve("history");
    run(0, "drill", Venues.Counter.class, operations(new Venues.Turns()), "--history=" + history);

    assertTrue(overlaps(history) > 0, "the failover alone delays several answers");
  }

  @Test
  void shouldKeepTheOrderIfAsked() throws Exception {
    Path history = directory.resolve("history");
    run(
        0,
        "drill",
        Venues.Counter.class,
        operations(new Venues.Turns()),
        "--history=" + history,
        "--strict-order");

    assertEquals(0, overlaps(history));
  }

  /** Counts the operations that were sent after their predecessor, but before its answer. */
  private static long overlaps(Path history) throws IOException {
    List<Map<String, Object>> lines =
        Files.readAllLines(history).stream().map(JsonReader::object).toList();
    return IntStream.range(1, lines.size())
        .filter(
            i -> (long) lines.get(i).get("invokeNs") < (long) lines.get(i - 1).get("completeNs"))
        .count();
  }

  @Test
  void shouldKeepTheOrderOfALoadThatNeedsIt() throws Exception {
    assertContains(
        run(0, "load", Venues.Alternating.class, operations(new Venues.Turns())),
        "when senders overtook each other");
  }

  @Test
  void shouldFindThatABusyTraderMustNotOvertakeTheOperator() throws IOException {
    Path file = directory.resolve("listings");
    try (FrameWriter out = new FrameWriter(Files.newOutputStream(file))) {
      for (int i = 0; i < 3000; i++) {
        byte listed = (byte) (i / 1000 + 1);
        out.write(
            Sender.named(i % 1000 == 0 ? "ops" : "alice"),
            new UnsafeBuffer(new byte[] {listed}),
            0,
            1);
      }
    }

    assertContains(
        SenderOrder.whyStrict(
                ServiceKind.of(Venues.Listing.class.getName(), ""), Optional.of(file), 3000)
            .orElseThrow(),
        "not listed");
  }

  @Test
  void shouldFindASessionThatIsClosedLateInTheFlow() throws IOException {
    operations(new Venues.Turns());
    ServiceKind service = ServiceKind.of(Venues.ClosingLate.class.getName(), "");
    Optional<Path> file = Optional.of(directory.resolve("operations"));

    assertEquals(Optional.empty(), SenderOrder.whyStrict(service, file, 40_000));
    assertEquals(
        Optional.of("the service closes senders' sessions"),
        SenderOrder.whyStrict(service, file, 60_000));
  }

  @Test
  @SuppressWarnings("try") // closing waits for the processes
  void shouldStartFromAClustersSnapshot() throws Exception {
    try (ProcessPair pair =
        new ProcessPair(
            cluster(), Settings.defaults().with(Setting.SERVICE, Venues.Aging.class.getName()))) {
      pair.startAll();
      assertEquals(
          0,
          CommandRun.of(
                  "load",
                  "--count=1000",
                  "--config=" + pair.site().configOf("client"),
                  operations(new Venues.Turns()))
              .exitCode());
      assertEquals(
          0, CommandRun.of("snapshot", "--config=" + pair.site().configOf("node-0")).exitCode());
    }
    String snapshot = "--from-snapshot=" + cluster().resolve("node-0");
    String carol =
        operations(
            new OperationGenerator() {
              @Override
              public int next(RandomGenerator random, MutableDirectBuffer operation) {
                return 1;
              }

              @Override
              public Sender sender() {
                return Sender.named("carol");
              }
            });
    Path file = new SnapshotStore(cluster().resolve("node-0")).list().get(0).path();
    long takenNs = ReplayStart.of(file).timestampNs();
    String today = "old fault on day " + TimeUnit.NANOSECONDS.toDays(takenNs);

    assertContains(
        run(1, "check", Venues.Aging.class, carol, snapshot), "after operation 1: ", today);
    assertContains(run(1, "simulate", Venues.Aging.class, carol, snapshot), today);
    assertContains(
        run(0, "check", Venues.Aging.class, operations(new Venues.Turns()), snapshot),
        "no differences");
    assertContains(
        run(0, "simulate", Venues.Aging.class, operations(new Venues.Turns()), snapshot),
        " 0 failed");
    assertContains(run(1, "check", Venues.Counter.class, carol, snapshot), "belongs to service");
  }

  private static void assertNoWarning(String text) {
    assertFalse(text.contains(StateWatch.REMEDY), text);
  }

  private Path cluster() {
    return directory.resolve("cluster");
  }

  private String operations(OperationGenerator generator) throws IOException {
    Path file = directory.resolve("operations");
    Supplier<SentOperation> operations = SentOperation.from(generator);
    try (FrameWriter out = new FrameWriter(Files.newOutputStream(file))) {
      for (int i = 0; i < 100_000; i++) {
        SentOperation next = operations.get();
        out.write(next.queries());
        out.write(next.sender(), new UnsafeBuffer(next.bytes()), 0, next.bytes().length);
      }
    }
    return "--operations=" + file;
  }

  @SuppressWarnings("try") // closing waits for the processes
  private String run(int exitCode, String tool, Class<?> service, String... options)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(tool, "--service=" + service.getName()));
    command.addAll(List.of(options));
    CommandRun run =
        switch (tool) {
          case "check" -> CommandRun.of(command, "--count=1200");
          case "simulate" ->
              CommandRun.of(command, "--seeds=20", "--nodes=2", "--kinds=transient", "--no-twice");
          case "drill" ->
              CommandRun.of(
                  command,
                  "--count=1000",
                  "--rate=500",
                  "--set=hotpair.idle=wait",
                  "--dir=" + cluster());
          default -> {
            try (ProcessPair pair =
                new ProcessPair(
                    cluster(), Settings.defaults().with(Setting.SERVICE, service.getName()))) {
              pair.startAll();
              yield CommandRun.of(
                  command, "--count=1000", "--config=" + cluster().resolve("client.properties"));
            }
          }
        };
    assertEquals(exitCode, run.exitCode(), run.out() + run.err());
    return run.out() + run.err();
  }
}
