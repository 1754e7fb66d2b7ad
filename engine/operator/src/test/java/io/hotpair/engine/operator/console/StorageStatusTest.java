package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.internal.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageStatusTest {
  private static final long NOW_MS = 1_800_000_000_000L;

  @TempDir Path directory;

  private StorageStatus status() {
    Settings settings = Settings.defaults().with(Setting.DIR, directory);
    return StorageStatus.of(settings, NOW_MS, NOW_MS);
  }

  private void snapshot(String name, int bytes, long ageMs) throws IOException {
    Path file = directory.resolve("snapshots").resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, new byte[bytes]);
    Files.setLastModifiedTime(file, FileTime.fromMillis(NOW_MS - ageMs));
  }

  @Test
  void shouldReportTheNewestSnapshotsSizeAndAge() throws IOException {
    snapshot("s500-e1", 700, 900_000);
    snapshot("s2000-e3", 3_000, 400_000);
    StorageStatus status = status();
    assertEquals(2, status.snapshots());
    assertEquals(2_000, status.snapshotSequence());
    assertEquals(3_000, status.snapshotBytes());
    assertEquals(400, status.snapshotAgeS());
    String text = status.text(node(Map.of())).get(1);
    assertTrue(text.contains("newest at record 2,000 (2.9 KiB, 6 min old)"), text);
  }

  @Test
  void shouldReportThatThereIsNoSnapshot() {
    assertEquals("  snapshots: none", status().text(node(Map.of())).get(1));
    assertEquals(0L, status().toJson().get("snapshotSequence"));
  }

  @Test
  void shouldShowTheAgeOfTheLastBackup() throws IOException {
    assertEquals("  backup: none of this node", status().text(node(Map.of())).get(3));

    new LastBackup(Instant.ofEpochMilli(NOW_MS - 300_000), 1_234, "/my backup").write(directory);

    assertEquals(
        "  backup: 5 min old, up to record 1,234, in /my backup",
        status().text(node(Map.of())).get(3));
    assertEquals(300L, status().toJson().get("backupAgeSeconds"));
  }

  @Test
  void shouldShowNoPlaceholderAsAValue() {
    Map<String, Object> json = status().toJson();
    for (String key : List.of("snapshotAgeSeconds", "archiveBytes", "journalBytes")) {
      assertTrue(json.containsKey(key), key);
      assertNull(json.get(key), key);
    }
    String disk = status().text(node(Map.of(CounterName.DISK_FREE_BYTES, Long.MAX_VALUE))).get(2);
    assertTrue(disk.startsWith("  disk: unknown free"), disk);
  }

  @Test
  void shouldReportTheJournalsDiskUse() throws IOException {
    Path segment = directory.resolve("segments/00000001-e0-s1");
    Files.createDirectories(segment);
    Files.write(segment.resolve("data"), new byte[1 << 20]);
    long bytes = status().journalBytes();
    assertTrue(bytes >= 1 << 20 && bytes < 2 << 20, Long.toString(bytes));
    String text = status().text(node(Map.of(CounterName.FIRST_SEQUENCE, 4_321L))).get(0);
    assertTrue(text.contains("journal from record 4,321, 1.0 MiB; retention: space"));
  }

  @Test
  void shouldReportThatTheDiskIsLow() {
    List<String> fine =
        status()
            .text(node(Map.of(CounterName.DISK_FREE_BYTES, 5L << 30, CounterName.DISK_LOW, 0L)));
    assertEquals("  disk: 5.0 GiB free, intake pauses below 1.0 GiB", fine.get(2));
    List<String> low =
        status()
            .text(node(Map.of(CounterName.DISK_FREE_BYTES, 1L << 29, CounterName.DISK_LOW, 1L)));
    assertTrue(low.get(2).startsWith("  disk: 512.0 MiB free"), low.get(2));
    assertTrue(low.get(2).contains("INTAKE IS PAUSED"), low.get(2));
  }

  @Test
  void shouldNotTakeABackupFromTheFutureForFresh() throws IOException {
    new LastBackup(Instant.ofEpochMilli(NOW_MS + 300_000), 1, "/backup").write(directory);
    assertEquals(300L, status().toJson().get("backupAgeSeconds"));
  }

  private static NodeStatus node(Map<CounterName, Long> counters) {
    return new NodeStatus("primary", counters);
  }
}
