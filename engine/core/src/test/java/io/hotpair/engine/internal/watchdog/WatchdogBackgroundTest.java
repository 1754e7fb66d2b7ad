package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.EventLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogBackgroundTest {
  @TempDir private Path directory;

  @Test
  void shouldKeepRunningAndLogADiskErrorOnce() throws IOException {
    Path events = directory.resolve("events.jsonl");
    List<Integer> flushes = new ArrayList<>();
    try (EventLog log = EventLog.open(events, "watchdog")) {
      WatchdogBackground notes =
          new WatchdogBackground(
              () -> {
                flushes.add(flushes.size());
                if (flushes.size() == 2 || flushes.size() == 3 || flushes.size() == 5) {
                  throw new IOException("no answer from the disk");
                }
              },
              directory,
              new OperatorQueue(),
              log);
      for (int i = 0; i < 6; i++) {
        notes.doWork();
      }
    }
    assertEquals(6, flushes.size());
    String said = Files.readString(events);
    assertEquals(2, said.lines().count(), said);
    assertTrue(said.contains("no answer from the disk"), said);
  }
}
