package io.hotpair.engine.operator.commands;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotCommandTest {
  @TempDir Path directory;

  private CommandRun last;

  private int run(String... options) {
    last = CommandRun.of(List.of("snapshot", "--set", "hotpair.dir=" + directory), options);
    return last.exitCode();
  }

  @Test
  void shouldReportWhatIsMissingWhenThereIsNoNode() {
    assertEquals(1, run());
    assertTrue(last.err().contains("snapshots does not exist"), last.err());
  }

  @Test
  void shouldReportThatTheRequestStaysWhenNobodyTakesIt() throws IOException {
    Files.createDirectory(directory.resolve("snapshots"));
    assertEquals(1, run("--wait", "0"));
    assertTrue(Files.exists(directory.resolve("snapshots/REQUEST")));
    assertTrue(last.err().matches("(?s).*stays pending.*delete .*REQUEST\\s*"), last.err());
  }

  @Test
  void shouldFailIfNoNodeConfirmsThatTheSnapshotIsCurrent() throws Exception {
    assertEquals(1, runWithResponses(() -> {}, "s7-e1"));
    assertTrue(last.err().contains("s7-e1, may lack acknowledged operations"), last.err());
  }

  @Test
  @Tag("slow")
  void shouldAskAgainIfTheNodeWasWorkingOnAnEarlierRequest() throws Exception {
    assertEquals(0, runAtRecord5000("s4500-e1", "s5000-e1"), () -> last.err());
    assertEquals(directory.resolve("snapshots/s5000-e1").toString(), last.out().strip());
  }

  @Test
  @Tag("slow")
  void shouldFailIfAnEarlierReleaseRoundsDown() throws Exception {
    assertEquals(1, runAtRecord5000("s4096-e1", "s4096-e1"));
    assertTrue(last.err().contains("lacks the committed records 4097 to 5000"), last.err());
    assertEquals("", last.out());
  }

  private int runAtRecord5000(String... snapshots) throws Exception {
    Settings settings = Settings.defaults().with(Setting.DIR, directory);
    try (var log = EventLog.open(directory.resolve("events.jsonl"), "node-0");
        var driver =
            MediaDriverLauncher.launch(new MediaDriverContext().errorHandler(error -> {}));
        var counters = new NodeCounters(driver.aeron(), 0, "", List.of(0), LinkHolds.NONE)) {
      counters.role(NodeRole.PRIMARY, new View(1, 1, 0, List.of(new Member(0, 1))));
      ProcessFile file = ProcessFile.write(settings, "node-0", null, driver.directory(), "", log);
      Runnable duty = () -> counters.progress(5000, 5000, 5000, 0);
      duty.run();
      try (file) {
        return runWithResponses(duty, snapshots);
      }
    }
  }

  /** Plays a node that responds to each request with the next of the given snapshots. */
  private int runWithResponses(Runnable duty, String... snapshots) throws IOException {
    Path request = Files.createDirectory(directory.resolve("snapshots")).resolve("REQUEST");
    CompletableFuture<Integer> command = CompletableFuture.supplyAsync(this::run);
    for (String snapshot : snapshots) {
      await(
          "a request",
          () -> {
            duty.run();
            return Files.exists(request) || command.isDone();
          });
      Files.writeString(request.resolveSibling(snapshot), "");
      Files.delete(request);
    }
    return command.join();
  }
}
