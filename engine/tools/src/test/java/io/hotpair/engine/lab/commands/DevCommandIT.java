package io.hotpair.engine.lab.commands;

import static io.hotpair.testing.TextAssertions.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the development cluster as a user does, with real processes. */
class DevCommandIT {
  private static final Pattern KILL = Pattern.compile("kill -9 (\\d+)");

  @TempDir private Path directory;

  private final int portBase = FreePorts.findBase();
  private int starts;

  private List<String> arguments() {
    return List.of(
        "dev",
        "--service=" + Venues.Counter.class.getName(),
        "--dir=" + directory.resolve("dev"),
        "--port=" + (portBase + 99),
        "--set=hotpair.port.base=" + portBase,
        "--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
  }

  private Path log() {
    return directory.resolve("dev-" + starts + ".log");
  }

  private ChildProcess start() throws IOException {
    starts++;
    return ChildProcess.start(
        "dev", Stream.concat(CommandRun.launcher().stream(), arguments().stream()).toList(), log());
  }

  /** Waits until the cluster has been ready this many times, and returns the primary's process. */
  private ProcessHandle awaitReady(ChildProcess dev, int times) throws IOException {
    Await.PROCESSES.until(
        dev::lastLine,
        dev::requireAlive,
        () -> KILL.matcher(Files.readString(log())).results().count() >= times);
    return KILL.matcher(Files.readString(log()))
        .results()
        .skip(times - 1)
        .findFirst()
        .flatMap(it -> ProcessHandle.of(Long.parseLong(it.group(1))))
        .orElseThrow();
  }

  private long count() {
    try (AsyncClient client =
        AsyncClient.connect(Settings.load(directory.resolve("dev/client.properties")))) {
      return client.submit(new byte[1], Duration.ofMinutes(1)).join().buffer().getLong(0);
    }
  }

  @Test
  void shouldRestartAKilledNodeAndKeepItsDataAcrossRuns() throws Exception {
    List<ProcessHandle> processes;
    try (ChildProcess dev = start()) {
      ProcessHandle primary = awaitReady(dev, 1);
      assertEquals(1, count());
      primary.destroyForcibly();
      assertEquals(2, count());
      assertNotEquals(primary, awaitReady(dev, 2));
      processes = ProcessHandle.of(dev.pid()).orElseThrow().children().toList();
      assertEquals(4, processes.size());
      assertEquals(List.of(), socketsBeyondLoopback(processes));
      CommandRun.assertRefused(1, CommandRun.of(arguments()), "another 'hotpair dev' is running");
    }
    assertEquals(List.of(), processes.stream().filter(ProcessHandle::isAlive).toList());
    assertContains(Files.readString(log()), "for development only", "failover: ", "stopped");

    try (ChildProcess dev = start()) {
      awaitReady(dev, 1);
      assertEquals(3, count());
    }
  }

  private static List<String> socketsBeyondLoopback(List<ProcessHandle> processes)
      throws IOException {
    List<String> own =
        new ProcessBuilder("ss", "-Htuanp")
            .start()
            .inputReader(UTF_8)
            .lines()
            .filter(
                line -> processes.stream().anyMatch(it -> line.contains("pid=" + it.pid() + ",")))
            .toList();
    assertFalse(own.isEmpty());
    return own.stream().filter(line -> !line.split(" +", -1)[4].contains("127.0.0.1")).toList();
  }

  @Test
  void shouldNotClaimInTheConsoleThatAHostCanFail() throws Exception {
    assumeTrue(Program.succeeds("chromium", "--version"), "needs chromium");
    try (ChildProcess dev = start()) {
      awaitReady(dev, 1);
      Await.COMMANDS.state(
          () ->
              Program.of(
                      "chromium",
                      "--headless=new",
                      "--no-sandbox",
                      "--disable-gpu",
                      "--user-data-dir=" + directory.resolve("browser"),
                      "--virtual-time-budget=6000",
                      "--dump-dom",
                      "http://127.0.0.1:" + (portBase + 99))
                  .expect(0),
          page ->
              page.contains(
                  "hot standby: either process can fail safely, but all nodes share one host."));
    }
  }

  @Test
  void shouldRefuseOtherDataAndOtherInterfaces() throws IOException {
    CommandRun.assertRefused(
        2,
        CommandRun.of(arguments(), "--set=hotpair.status.listen=0.0.0.0:9000"),
        "hotpair.status.listen");
    Files.createFile(Files.createDirectory(directory.resolve("dev")).resolve("NODE"));
    CommandRun.assertRefused(1, CommandRun.of(arguments()), "other than a development cluster");
  }
}
