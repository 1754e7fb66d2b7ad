package io.hotpair.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.benchmarks.system.BarePart;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class TerminalWidthTest {
  private static final int MEASUREMENTS = 30;

  @Test
  void shouldPrintEveryMeasurementWithin120Columns() {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream standardOut = System.out;
    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      assertEquals(0, new CommandLine(new ManyMeasurements()).execute("--runs=3"));
    } finally {
      System.setOut(standardOut);
    }

    String text = printed.toString(UTF_8);
    List<String> lines = text.lines().toList();
    assertEquals(List.of(), lines.stream().filter(line -> line.length() > 120).toList());
    assertTrue(
        lines.stream().filter(line -> line.startsWith("|")).allMatch(line -> line.endsWith("|")),
        text);
    for (int i = 0; i < MEASUREMENTS; i++) {
      assertTrue(text.contains("| " + name(i)), name(i));
    }
    assertTrue(text.contains("2,000,000 (1,000,000 to 3,000,000)"), text);
    assertTrue(text.contains("ring alone against queue alone, pair by pair"), text);
  }

  @Test
  void shouldWrapAfterACommaAndBreakOverlongWords() {
    String half = "x".repeat(70);
    assertEquals(half + " a,\n    b " + half, Terminal.wrap(half + " a, b " + half));
    assertEquals("x".repeat(120) + "\n    " + "x".repeat(20), Terminal.wrap(half + half));
  }

  private static String name(int measurement) {
    return "stage journaled to applied " + measurement + " µs";
  }

  @Command(name = "many")
  static final class ManyMeasurements extends RigCommand {
    @Override
    public void run() {
      measure(
          List.of(BarePart.RING, BarePart.QUEUE),
          (system, run, findings) -> {
            Map<String, Double> figures = new LinkedHashMap<>();
            for (int i = 0; i < MEASUREMENTS; i++) {
              figures.put(name(i), 1e6 * run);
            }
            findings.add(
                new RunResult(system.name(), "10,000/s", run, figures, List.of(), List.of()));
          });
    }
  }
}
