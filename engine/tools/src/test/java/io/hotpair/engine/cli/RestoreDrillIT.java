package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreDrillIT {
  @TempDir private Path directory;

  @Test
  void shouldRestoreTheReferenceStateAndStopOnlyTheSubscriberBeyondIt() throws IOException {
    CommandRun run =
        CommandRun.of(
            "drill",
            "--restore",
            "--dir=" + directory,
            "--rate=1000",
            "--count=3000",
            "--set=hotpair.idle=wait",
            "--set=hotpair.patience.floor.us=3000000",
            "--set=hotpair.progress.timeout.ms=30000");

    assertEquals(0, run.exitCode(), run.out() + run.err());
    assertEquals(
        2, run.out().lines().filter(line -> line.contains("is stopped")).count(), run.out());
    assertEquals(
        2, run.out().lines().filter(line -> line.contains("continues")).count(), run.out());

    String backup = directory.resolve("backup").toString();
    CommandRun shadow = CommandRun.of("shadow", "--from", backup);
    assertTrue(shadow.out().contains("nothing differs"), shadow.out() + shadow.err());
    String file = directory.resolve("trades.csv").toString();
    CommandRun export =
        CommandRun.of(
            "journal", "export", backup, "--stream=trades", "--format=csv", "--out", file);
    assertTrue(export.out().matches("(?s)[1-9][0-9,]* records in .*"), export.out() + export.err());
    assertVerifyFindsEveryFlippedBit(Path.of(backup));
  }

  private static void assertVerifyFindsEveryFlippedBit(Path backup) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String kind : List.of("manifests", "snapshots", "journal", "outputs")) {
      files.add(DurableFiles.list(backup.resolve(kind)).get(0));
    }
    for (Path file : files) {
      byte[] content = Files.readAllBytes(file);
      content[content.length / 2] ^= 1;
      Files.write(file, content);
      CommandRun verify = CommandRun.of("journal", "verify", backup.toString());
      assertEquals(1, verify.exitCode(), verify.out());
      assertEquals(1, verify.err().lines().count(), verify.err());
      assertTrue(verify.err().contains(file + " is corrupt"), verify.err());
      content[content.length / 2] ^= 1;
      Files.write(file, content);
    }
    assertEquals(0, CommandRun.of("journal", "verify", backup.toString()).exitCode());
  }
}
