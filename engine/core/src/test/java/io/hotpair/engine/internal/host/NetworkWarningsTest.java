package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.StorageSpaceException;
import io.hotpair.engine.events.EventLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkWarningsTest {
  @Test
  void shouldNoteOnceThatSharedMemoryIsFullAndWhatToDo(@TempDir Path directory) throws IOException {
    List<String> told = new CopyOnWriteArrayList<>();
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "test")) {
      log.notices().listen((notice, isOver) -> told.add(notice.text()));
      NetworkWarnings warnings = new NetworkWarnings(log);
      for (int usable = 2; usable > 0; usable--) {
        warnings.add(new StorageSpaceException("insufficient storage, usable=" + usable));
      }
    }
    assertEquals(1, told.size(), told::toString);
    assertTrue(told.get(0).contains("usable=2") && told.get(0).contains("--shm-size"));
  }

  @Test
  void shouldLimitARepeatingWarningWithoutHidingAnother(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "test")) {
      NetworkWarnings warnings = new NetworkWarnings(log);
      for (int i = 0; i < WarningLog.MAX_OF_KIND + 1000; i++) {
        warnings.add(new AeronEvent("failed to send " + i + " bytes"));
      }
      warnings.add(new AeronEvent("keys have changed"));
    }
    List<String> lines = Files.readAllLines(file);
    assertEquals(WarningLog.MAX_OF_KIND + 1, lines.size());
    assertTrue(lines.get(WarningLog.MAX_OF_KIND).endsWith("changed\",\"suppressed\":1000}"));
  }

  @Test
  void shouldLimitTheKindsOfWarningsUntilTheNextPeriod(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "test")) {
      WarningLog warnings = new WarningLog(log);
      for (int i = 0; i < 100; i++) {
        warnings.add("x".repeat(i), i);
      }
      warnings.add(null, WarningLog.PERIOD_NS);
    }
    assertEquals(WarningLog.MAX_KINDS + 1, Files.readAllLines(file).size());
  }
}
