package io.hotpair.engine.process.eventlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.events.EventLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventTailTest {
  @TempDir private Path directory;

  @Test
  void shouldWaitForTheRestOfALine() throws IOException {
    Path file = directory.resolve("events.jsonl");
    EventTail tail = new EventTail(file);
    assertEquals(List.of(), names(tail));
    Files.writeString(file, "{\"atNs\":1,\"source\":\"a\",\"event\":\"one\"}\n{\"atNs\":2,\"sou");
    assertEquals(List.of("one"), names(tail));
    Files.writeString(file, "rce\":\"a\",\"event\":\"two\"}\n", StandardOpenOption.APPEND);
    assertEquals(List.of("two"), names(tail));
    assertEquals(List.of(), names(tail));
  }

  @Test
  void shouldReadEachEventOnceAcrossRotations() throws IOException {
    Path file = directory.resolve("events.jsonl");
    Path rotated = EventLog.rotatedFile(file);
    EventTail tail = new EventTail(file);
    Files.writeString(file, line(1));
    assertEquals(List.of("1"), names(tail));
    Files.writeString(file, line(2), StandardOpenOption.APPEND);
    Files.move(file, rotated);
    assertEquals(List.of("2"), names(tail));
    Files.createFile(file);
    assertEquals(List.of(), names(tail));
    Files.writeString(file, line(3));
    assertEquals(List.of("3"), names(tail));
    assertEquals(List.of("1", "2", "3"), names(new EventTail(file)));

    // After two more rotations, the file may have the same inode and length.
    Files.writeString(rotated, line(4));
    Files.writeString(file, line(5));
    assertEquals(List.of("4", "5"), names(tail));
  }

  private static String line(int number) {
    return "{\"atNs\":" + number + ",\"event\":\"" + number + "\"}\n";
  }

  @Test
  void shouldSkipAPartialLineOfAKilledProcess() throws IOException {
    Path file = directory.resolve("events.jsonl");
    Files.writeString(file, "{\"atNs\":1,\"sou\n{\"atNs\":2,\"source\":\"a\",\"event\":\"two\"}\n");
    assertEquals(List.of("two"), names(new EventTail(file)));
  }

  @Test
  void shouldKeepReadingWhenItsThreadIsInterrupted() throws IOException {
    Path file = directory.resolve("events.jsonl");
    Files.writeString(file, "{\"atNs\":1,\"source\":\"a\",\"event\":\"one\"}\n");
    Thread.currentThread().interrupt();
    try {
      assertEquals(List.of("one"), names(new EventTail(file)));
    } finally {
      assertTrue(Thread.interrupted());
    }
  }

  private static List<String> names(EventTail tail) throws IOException {
    List<LoggedEvent> events = new ArrayList<>();
    tail.poll(events);
    return events.stream().map(LoggedEvent::name).toList();
  }
}
