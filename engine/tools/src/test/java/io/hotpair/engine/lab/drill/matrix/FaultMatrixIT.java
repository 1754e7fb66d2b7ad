package io.hotpair.engine.lab.drill.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.text.JsonReader;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.engine.process.ServiceKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a few cells of the fault matrix once each, with real processes. */
class FaultMatrixIT {
  private static final long RATE = 1_000;

  /** How long the matrix stops a process. */
  private static final long STOPPED_FOR_MS = 3_000;

  private static final long CHAINED_FOR_MS = 500;

  /** Matches the median and maximum gap in a row. */
  private static final Pattern GAP = Pattern.compile("\\| ([0-9.]+) / [0-9.]+ \\|");

  private static Optional<String> noLab;

  @TempDir private Path directory;

  @BeforeAll
  static void findOutWhetherLinksCanBeDisturbed() {
    noLab = NetworkLab.whyUnavailable();
  }

  static List<String> cells() {
    return MatrixCell.quick(ServiceKind.KV).stream().map(MatrixCell::name).toList();
  }

  @ParameterizedTest
  @MethodSource("cells")
  void shouldLoseNothingUnderFault(String name) throws IOException, InterruptedException {
    MatrixCell cell =
        MatrixCell.quick(ServiceKind.KV).stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .get();
    assumeTrue(
        !cell.fault().get().isOfLinks() || noLab.isEmpty(),
        () -> "links cannot be disturbed here: " + noLab.get());
    run(name, true);
  }

  @Test
  void shouldMeasureTheFullGapWhenThereIsNoFailover() throws IOException, InterruptedException {
    String row = run("stop:primary+hot/kv", false);
    Matcher gap = GAP.matcher(row);
    assertTrue(gap.find(), row);
    assertTrue(Double.parseDouble(gap.group(1)) >= STOPPED_FOR_MS, row);
  }

  @Test
  void shouldGiveEachFaultOfAChainItsOwnGap() throws IOException, InterruptedException {
    Path json = directory.resolve("matrix.json");
    Matrix matrix =
        new Matrix(
            1,
            false,
            "stop:watchdog/kv,stop:primary+hot/kv",
            RATE,
            1,
            directory.resolve("m"),
            Settings.defaults().with(Setting.IDLE, "wait"),
            Optional.empty(),
            true,
            CHAINED_FOR_MS,
            Optional.of(json));
    StringWriter out = new StringWriter();
    assertTrue(matrix.run(new PrintWriter(out)), out.toString());
    List<?> cells = (List<?>) JsonReader.object(Files.readString(json).strip()).get("cells");
    Map<?, ?> watchdog = (Map<?, ?>) cells.get(0);
    Map<?, ?> nodes = (Map<?, ?>) cells.get(1);
    assertEquals("stop:watchdog/kv", watchdog.get("cell"));
    assertEquals(1, ((List<?>) watchdog.get("gapsMillis")).size());
    List<?> gaps = (List<?>) nodes.get("gapsMillis");
    assertEquals(1, gaps.size());
    assertTrue(((Number) gaps.get(0)).doubleValue() >= CHAINED_FOR_MS, out.toString());
  }

  /** Runs a cell once, and returns the output. */
  private String run(String cell, boolean isQuick) throws IOException, InterruptedException {
    Settings settings = Settings.defaults().with(Setting.IDLE, "wait");
    StringWriter out = new StringWriter();
    Matrix matrix =
        new Matrix(
            1,
            isQuick,
            cell,
            RATE,
            Long.getLong("hotpair.test.seed", 1),
            directory.resolve("m"),
            settings,
            Optional.empty(),
            false,
            STOPPED_FOR_MS,
            Optional.empty());
    assertTrue(matrix.run(new PrintWriter(out)), out.toString());
    return out.toString();
  }
}
