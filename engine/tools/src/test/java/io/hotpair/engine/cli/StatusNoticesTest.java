package io.hotpair.engine.cli;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.process.JsonReader;
import io.hotpair.engine.process.server.ProcessLog;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.testing.Await;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notices and degraded states must appear on standard error and in the status. */
class StatusNoticesTest {
  private static final String TEXT = "WATCHDOG_UNREACHABLE: Start the watchdog.";

  @TempDir private Path directory;
  private final ByteArrayOutputStream standardError = new ByteArrayOutputStream();
  private final PrintStream formerStandardError = System.err;
  private ProcessLog log;
  private MediaDriverLauncher driver;
  private NodeCounters counters;
  private ProcessFile file;

  @BeforeEach
  void start() throws Exception {
    System.setErr(new PrintStream(standardError, true, StandardCharsets.UTF_8));
    Settings settings = Settings.defaults().with(Setting.DIR, directory);
    log = ProcessLog.open(settings, "node-0");
    driver = MediaDriverLauncher.launch(new MediaDriverContext().errorHandler(error -> {}));
    counters =
        new NodeCounters(
            driver.aeron(), 0, "", List.of(0, 1), new LinkHolds(List.of("trades -> a.b")));
    counters.progress(7, 7, 7, Long.MAX_VALUE);
    file = ProcessFile.write(settings, "node-0", null, driver.directory(), "", log.events());
  }

  @AfterEach
  void stop() throws Exception {
    System.setErr(formerStandardError);
    counters.close();
    driver.close();
    file.close();
    log.close();
  }

  private CommandRun status(String... options) {
    return CommandRun.of(List.of("status", "--set", "hotpair.dir=" + directory), options);
  }

  private void awaitNotices(Map<String, String> expected) throws Exception {
    Await.THREADS.state(() -> ProcessFile.running(directory).get(0).notices(), expected::equals);
  }

  @Test
  void shouldShowWhatIsDegradedRightNow() throws Exception {
    Notices notices = log.events().notices();
    notices.raise("watchdog", TEXT);
    awaitNotices(Map.of("watchdog", TEXT));
    assertTrue(status().out().contains("  NOTICE: " + TEXT + "\n"), status().toString());
    assertEquals(Map.of("watchdog", TEXT), process().get("notices"));
    assertEquals(Map.of("watchdog", "WATCHDOG_UNREACHABLE"), process().get("noticeCodes"));

    notices.clear("watchdog");
    awaitNotices(Map.of());
    assertTrue(!status().out().contains("NOTICE"), status().toString());
    log.close(); // Closing flushes the pending notices.
    assertEquals(
        List.of("hotpair node-0: " + TEXT, "hotpair node-0: resolved: " + TEXT),
        standardError.toString(StandardCharsets.UTF_8).lines().toList());
  }

  @Test
  void shouldShowAWatchdogThatWasNeverSeen() {
    assertTrue(status().out().contains("; watchdog never seen\n"), status().toString());
    assertTrue(process().containsKey("watchdogSilentNs"));
    assertEquals(null, process().get("watchdogSilentNs"));
  }

  @Test
  void shouldShowThatAnEarlierReleaseReportsNoService() {
    assertTrue(
        status().out().contains("  service: not reported by this build\n"), status().toString());
    assertTrue(process().containsKey("serviceBuild"));
    assertEquals(null, process().get("serviceBuild"));
  }

  @Test
  void shouldShowALinksBacklog() {
    assertTrue(
        status().out().contains("\n  link trades -> a.b: lag 0, held outputs 0\n"),
        status().toString());
    assertEquals(
        Map.of("trades -> a.b", Map.of("lag", 0L, "heldOutputs", 0L)), process().get("links"));
  }

  @Test
  @Tag("slow")
  void shouldExitWithThreeWhileNotFullyRedundant() throws Exception {
    List<Member> both = List.of(new Member(0, 1), new Member(1, 2));
    AtomicReference<View> view = new AtomicReference<>(new View(1, 1, 0, both.subList(0, 1)));
    AtomicBoolean isOver = new AtomicBoolean();
    Thread duty = new Thread(() -> beat(view, isOver));
    duty.start();
    try {
      assertEquals(3, status("--check").exitCode(), status().toString());
      assertEquals(0, status().exitCode(), "only --check says so by its exit code");
      assertTrue(
          status().out().contains("  DEGRADED: 1 of 2 nodes are serving\n"), status().toString());
      assertEquals(false, JsonReader.object(status("--json").out()).get("whole"));

      view.set(new View(2, 1, 0, both));
      await("view 2", () -> process().get("version").equals(2L));
      assertEquals(0, status("--check").exitCode(), status().toString());
      assertEquals(true, JsonReader.object(status("--json").out()).get("whole"));
    } finally {
      isOver.set(true);
      duty.join();
    }
  }

  /** Keeps updating the counters like a healthy primary. */
  private void beat(AtomicReference<View> view, AtomicBoolean isOver) {
    while (!isOver.get()) {
      counters.role(NodeRole.PRIMARY, view.get());
      counters.progress(7, 7, 7, 0);
      LockSupport.parkNanos(1_000_000);
    }
  }

  private Map<?, ?> process() {
    List<?> processes = (List<?>) JsonReader.object(status("--json").out()).get("processes");
    return (Map<?, ?>) processes.get(0);
  }
}
