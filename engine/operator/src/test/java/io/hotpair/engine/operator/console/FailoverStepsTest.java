package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailoverStepsTest {
  @TempDir private Path directory;

  private long nowNs;

  private void log(String event, String fields) throws IOException {
    nowNs += 1_000;
    String line =
        "{\"atNs\":"
            + nowNs
            + ",\"time\":\"2026-01-01T00:00:00Z\",\"source\":\"watchdog\",\"event\":\""
            + event
            + "\""
            + fields
            + "}\n";
    Files.writeString(
        directory.resolve("events"), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static List<String> steps(FailoverSteps steps) {
    return steps.read().steps().stream()
        .map(step -> step.get("step") + " " + step.get("epoch"))
        .toList();
  }

  @Test
  void shouldReportWhatLedToANewPrimaryAndNothingElse() throws IOException {
    FailoverSteps steps = new FailoverSteps(directory.resolve("events"));
    assertEquals(List.of(), steps(steps));
    log("granted", ",\"epoch\":1,\"primary\":0,\"why\":\"FIRST_START\"");
    log("suspected", ",\"node\":1");
    log("granted", ",\"epoch\":1,\"primary\":0,\"why\":\"DROPPED\""); // the hot standby
    log("suspected", ",\"node\":0");
    log("cleared", ",\"node\":0");
    log("ended", ",\"node\":0");
    log("granted", ",\"epoch\":2,\"primary\":1,\"why\":\"PRIMARY_REPLACED\"");
    assertEquals(List.of("granted 1", "ended 2", "granted 2"), steps(steps));
  }

  @Test
  void shouldReportHowLongTheClusterHadNoPrimary() throws IOException {
    log("started", ",\"epoch\":4,\"primary\":0");
    log("suspected", ",\"node\":0,\"silentNs\":700");
    log("ended", ",\"node\":0");
    log("granted", ",\"version\":9,\"epoch\":5,\"primary\":1,\"why\":\"PRIMARY_REPLACED\"");
    log("adopted", ",\"node\":1,\"version\":9");
    log("granted", ",\"version\":11,\"epoch\":6,\"primary\":0,\"why\":\"MOVED\"");
    log("adopted", ",\"node\":0,\"version\":11");
    FailoverSteps.Known known = new FailoverSteps(directory.resolve("events")).read();
    assertEquals(1, known.count());
    assertEquals(3_700, known.sumNs());
  }
}
