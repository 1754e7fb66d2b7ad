package io.hotpair.engine.lab.drill.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.Fault;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.eventlog.EventTail;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.engine.process.loading.ServiceKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a few cells of the fault matrix once each, with real processes. */
class FaultMatrixIT {
  private static final long RATE = 1_000;

  /**
   * How long each fault lasts. The drill takes a gap for a failure only if it covers the second
   * half of the fault, so a shorter stall of the machine fails no cell.
   */
  private static final long FAULT_MS = 6_000;

  /** Matches the median and maximum gap while both nodes are stopped. */
  private static final Pattern GAP =
      Pattern.compile("stop:primary\\+hot/kv .*?\\| ([0-9.]+) / [0-9.]+ \\|");

  private static Optional<String> noLab;

  @TempDir private Path directory;
  private Settings settings =
      Settings.defaults().with(Setting.IDLE, "wait").with(Setting.WARM_UP, "off");

  @BeforeAll
  static void findOutWhetherLinksCanBeDisturbed() {
    noLab = NetworkLab.whyUnavailable();
  }

  /** These cells use signals, partitions and traffic control. The simulator covers the others. */
  @ParameterizedTest
  @ValueSource(strings = {"storm:hot/kv", "cut:client-primary/kv", "loss:all/kv"})
  void shouldLoseNothingUnderFault(String name) throws IOException, InterruptedException {
    MatrixCell cell =
        MatrixCell.quick(ServiceKind.KV).stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .get();
    assumeTrue(
        !cell.fault().get().isOfLinks() || noLab.isEmpty(),
        () -> "links cannot be disturbed here: " + noLab.get());
    run(name, false);
  }

  @Test
  void shouldGiveEachFaultOfAChainItsOwnFullGap() throws IOException, InterruptedException {
    Path json = directory.resolve("matrix.json");
    String out = run("stop:watchdog/kv,stop:primary+hot/kv", true);
    List<?> cells = (List<?>) JsonReader.object(Files.readString(json).strip()).get("cells");
    Map<?, ?> watchdog = (Map<?, ?>) cells.get(0);
    Map<?, ?> nodes = (Map<?, ?>) cells.get(1);
    assertEquals("stop:watchdog/kv", watchdog.get("cell"));
    assertEquals(1, ((List<?>) watchdog.get("gapsMillis")).size());
    List<?> gaps = (List<?>) nodes.get("gapsMillis");
    assertEquals(1, gaps.size());
    assertTrue(((Number) gaps.get(0)).doubleValue() >= FAULT_MS, out);
    Matcher gap = GAP.matcher(out);
    assertTrue(gap.find(), out);
    assertTrue(Double.parseDouble(gap.group(1)) >= FAULT_MS, out);
  }

  @Test
  void shouldKeepServingOverUnicastOnANetworkThatHalfWorks()
      throws IOException, InterruptedException {
    Optional<String> why = Fault.parse("reject:hot").whyUnavailable();
    assumeTrue(why.isEmpty(), why::get);
    // A large host has this idle strategy, and therefore sends more heartbeats.
    settings = settings.with(Setting.CHANNEL, "unicast").with(Setting.IDLE, "yield");
    String out = run("unroute:watchdog/,down:primary/,reject:primary-hot/,mtu:primary-hot/", true);
    String json = Files.readString(directory.resolve("matrix.json")).strip();
    List<?> cells = (List<?>) JsonReader.object(json).get("cells");
    assertEquals(4, cells.size(), out);
    for (Object ofNode : cells.subList(1, cells.size())) {
      List<?> removals = (List<?>) ((Map<?, ?>) ofNode).get("removals");
      assertTrue((long) removals.get(0) > 0, out);
    }
  }

  @ParameterizedTest
  @CsvSource({"multicast, shared", "multicast, dedicated", "unicast, shared"})
  void shouldFollowRecreatedInterfaces(String channel, String threads)
      throws IOException, InterruptedException {
    assumeTrue(noLab.isEmpty(), () -> "links cannot be disturbed here: " + noLab.get());
    settings = settings.with(Setting.CHANNEL, channel).with(Setting.THREADS, threads);
    String out = run("recreate:", true);
    String json = Files.readString(directory.resolve("matrix.json")).strip();
    assertEquals(4, ((List<?>) JsonReader.object(json).get("cells")).size(), out);
  }

  /** The client's gap depends on the machine, but the watchdog's own timeout does not. */
  @Test
  void shouldDetectAHungPrimaryWithinTheLongestTimeout() throws IOException {
    Path drilled = directory.resolve("drill");
    CommandRun run =
        CommandRun.of(
            List.of("drill", "--service", "kv", "--fault", "stop:primary", "--repeat", "1"),
            "--fault-for=" + FAULT_MS,
            "--rate=" + RATE,
            "--count=10000",
            "--dir=" + drilled,
            "--set=hotpair.warm.up=off");
    assertEquals(0, run.exitCode(), run::toString);

    List<LoggedEvent> events = new ArrayList<>();
    new EventTail(drilled.resolve("watchdog/watchdog-events.jsonl")).poll(events);
    List<LoggedEvent> suspicions = events.stream().filter(event -> event.is("suspected")).toList();
    assertFalse(suspicions.isEmpty(), run::toString);
    long limitNs = 2 * settings.getDuration(Setting.PATIENCE_CEILING_US).toNanos();
    for (LoggedEvent suspicion : suspicions) {
      assertTrue(suspicion.number("patienceNs") <= limitNs, suspicion::toString);
      assertTrue(suspicion.number("silentNs") <= limitNs + 500_000_000, suspicion::toString);
    }
  }

  /** Runs one quick cell or a chain of any cells, and returns the output. */
  private String run(String cells, boolean isChained) throws IOException, InterruptedException {
    StringWriter out = new StringWriter();
    Matrix matrix =
        new Matrix(
            1,
            !isChained,
            cells,
            RATE,
            Long.getLong("hotpair.test.seed", 1),
            directory.resolve("m"),
            settings,
            Optional.empty(),
            false,
            isChained,
            FAULT_MS,
            Optional.of(directory.resolve("matrix.json")));
    assertTrue(matrix.run(new PrintWriter(out)), out.toString());
    return out.toString();
  }
}
