package io.hotpair.engine.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delays the fsyncs of real processes, far beyond the failure-detection timeout (D3). */
class SlowDiskIT {
  private static final String FSYNCS = "fsync,fdatasync,msync";

  private final List<PoweredHost> hosts = new ArrayList<>();
  @TempDir private Path directory;
  private Path file;
  private ChainLoad load;

  @BeforeEach
  void create() throws IOException {
    assumeTrue(Program.succeeds("strace", "-V"), "needs strace");
    file =
        Files.write(
            directory.resolve("hotpair.properties"),
            List.of(
                "hotpair.service=" + ChainService.class.getName(),
                "hotpair.port.base=" + FreePorts.findBase(),
                "hotpair.patience.floor.us=300000",
                "hotpair.patience.ceiling.us=300000",
                "hotpair.progress.timeout.ms=2000",
                "hotpair.idle=wait"));
    String config = "--config=" + file;
    for (int id = 0; id < 2; id++) {
      hosts.add(
          new PoweredHost(
              directory.resolve("node-" + id),
              "ext4",
              "node",
              config,
              "--set=hotpair.node.id=" + id));
    }
    hosts.add(
        new PoweredHost(directory.resolve("watchdog"), "ext4", "watchdog", config, "--create"));
  }

  @AfterEach
  void stop() {
    CloseHelper.closeAll(load, () -> CloseHelper.closeAll(hosts));
  }

  /** {@code calls} selects the delayed calls of each thread, by their number. */
  private void delay(PoweredHost host, Duration delay, String calls) {
    String injection = "inject=" + FSYNCS + ":delay_exit=" + delay.toMillis() + "ms:when=" + calls;
    host.wrapper.addAll(
        List.of(
            "strace",
            "-f",
            "--seccomp-bpf",
            "-o",
            "/dev/null",
            "-e",
            "trace=" + FSYNCS,
            "-e",
            injection));
  }

  private void start() throws IOException {
    for (PoweredHost host : hosts) {
      host.boot();
    }
    Await.COMMANDS
        .within(Duration.ofMinutes(3))
        .until("a pair", () -> roles().equals(List.of("HOT", "PRIMARY")));
    load = new ChainLoad(Settings.load(file));
    load.connect();
    load.start();
  }

  private List<String> roles() throws IOException {
    return List.of(hosts.get(0).role(), hosts.get(1).role()).stream().sorted().toList();
  }

  private long grants() throws IOException {
    return Files.readAllLines(hosts.getLast().data().resolve("watchdog-events.jsonl")).stream()
        .filter(line -> line.contains("\"granted\""))
        .count();
  }

  @Test
  void shouldFormAndKeepAPairOnSlowDisks() throws IOException {
    hosts.subList(0, 2).forEach(node -> delay(node, Duration.ofMillis(400), "1+"));

    start();
    load.awaitAnswers(1_000);

    assertEquals(2, grants(), "the first start, and one admission");
  }

  @Test
  void shouldServeWithoutANodeWhoseDiskHangs() throws IOException {
    delay(hosts.get(1), Duration.ofHours(1), "300+");

    start();
    Await.COMMANDS.until("the other node serves alone", () -> grants() > 2);

    load.awaitAnswers(1_000);
    assertEquals("PRIMARY", hosts.get(0).role());
  }

  @Test
  void shouldReadmitANodeWhoseFsyncEnds() throws IOException {
    PoweredHost stalled = hosts.get(1);
    delay(stalled, Duration.ofSeconds(5), "300");

    start();
    Await.COMMANDS.until("the node is dropped and admitted again", () -> grants() > 3);

    Path events = stalled.data().resolve("node-1-events.jsonl");
    Await.COMMANDS.until(
        "the notice ends",
        () ->
            Files.readAllLines(events).stream()
                .anyMatch(line -> line.contains("noticeOver") && line.contains("DISK_STALLED")));
    load.awaitAnswers(1_000);
  }
}
