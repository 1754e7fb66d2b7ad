package io.hotpair.engine.operator.commands;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
  void shouldNameTheSnapshotThatWasTaken() throws Exception {
    Path snapshots = Files.createDirectory(directory.resolve("snapshots"));
    Thread node = new Thread(() -> take(snapshots));
    node.start();
    assertEquals(0, run(), () -> last.err());
    node.join();
    assertEquals(snapshots.resolve("s7-e1").toString(), last.out().strip());
  }

  private static void take(Path snapshots) {
    try {
      await("the request", () -> Files.exists(snapshots.resolve("REQUEST")));
      Files.createFile(snapshots.resolve("s7-e1"));
      Files.delete(snapshots.resolve("REQUEST"));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
