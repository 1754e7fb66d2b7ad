package io.hotpair.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLogsOnFailureTest {
  @TempDir private Path directory;

  @Test
  void shouldAttachTheLastLinesOfEachLog() throws IOException {
    Path node = Files.createDirectory(directory.resolve("node-0"));
    Files.write(
        node.resolve("events.jsonl"), IntStream.range(0, 100).mapToObj(i -> "event " + i).toList());
    Files.writeString(node.resolve("register"), "not a log");
    AssertionError failure = new AssertionError();

    ProcessLogsOnFailure.attach(directory, failure);

    assertEquals(1, failure.getSuppressed().length);
    String text = failure.getSuppressed()[0].getMessage();
    assertTrue(text.startsWith("node-0/events.jsonl ends with:\n    event 88\n"), text);
    assertTrue(text.endsWith("event 99"), text);
  }

  @Test
  void shouldAttachEventLogsEvenIfThereAreTooManyOtherLogs() throws IOException {
    for (int i = 0; i < 20; i++) {
      Files.writeString(directory.resolve("browser-" + i + ".log"), "unrelated");
    }
    Files.writeString(directory.resolve("watchdog-events.jsonl"), "suspected");
    AssertionError failure = new AssertionError();

    ProcessLogsOnFailure.attach(directory, failure);

    assertEquals(
        "watchdog-events.jsonl ends with:\n    suspected", failure.getSuppressed()[0].getMessage());
  }
}
