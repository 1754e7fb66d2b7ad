package io.hotpair.engine.events;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventLogTest {
  private static final Pattern LINE =
      Pattern.compile("\\{\"atNs\":(-?\\d+),\"time\":\"([^\"]+)\",\"source\":\"node-0\",(.*)}");

  @TempDir private Path directory;

  @Test
  void shouldSurviveAnUnprintableValueAndACloseFromItsListener() throws Exception {
    Object unprintable =
        new Object() {
          @Override
          public String toString() {
            throw new IllegalStateException("no text");
          }
        };
    CompletableFuture<Void> closed = new CompletableFuture<>();
    EventLog log = EventLog.open(directory.resolve("events.jsonl"), "node-0");
    log.notices()
        .listen((notice, isOver) -> {
          log.close();
          closed.complete(null);
        });
    log.event("first", "value", unprintable);
    log.notices().raise("disk", "the disk is full");
    closed.get(60, TimeUnit.SECONDS);
    String events = Files.readString(log.file());
    assertTrue(events.contains("not printable") && events.contains("the disk is full"), events);
  }

  @ParameterizedTest
  @MethodSource("io.hotpair.testing.FullHeap#errors")
  void shouldKeepWritingAfterItRanOutOfMemory(Error full) throws IOException {
    Object tooLarge =
        new Object() {
          @Override
          public String toString() {
            throw full;
          }
        };
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.event("lost", "value", tooLarge);
      log.event("kept");
    }
    assertContains(Files.readString(file), "\"kept\"", "eventsDropped");
  }

  @Test
  void shouldReplaceTheRotatedFileWithAFullOne() throws IOException {
    Path file = fullFile();
    Path rotated = Files.writeString(EventLog.rotatedFile(file), "oldest");
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.event("next");
    }
    assertEquals(EventFile.FULL_LENGTH, Files.size(rotated));
    assertTrue(LINE.matcher(Files.readString(file).strip()).matches());
  }

  @Test
  void shouldKeepItsLimitWhileRotationFailsAndThenRecover() throws Exception {
    Path file = fullFile();
    Path obstacle = Files.createDirectory(EventLog.rotatedFile(file));
    BlockingQueue<NoticeCode> codes = new LinkedBlockingQueue<>();
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.notices().listen((notice, isOver) -> codes.add(notice.code()));
      log.event("lost");
      assertEquals(NoticeCode.EVENT_LOG_FAILED, codes.take());
      assertEquals(EventFile.FULL_LENGTH, Files.size(file));
      Files.delete(obstacle);
      log.event("kept");
    }
    assertTrue(Files.readString(file).contains("\"kept\""));
  }

  private Path fullFile() throws IOException {
    Path file = directory.resolve("events.jsonl");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(EventFile.FULL_LENGTH);
    }
    return file;
  }

  @Test
  void shouldWriteEveryEventAsOneJsonLine() throws IOException {
    Path file = directory.resolve("a/b/events.jsonl");
    long beforeNs = System.nanoTime();
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.event("plain");
      log.event(
          "rich",
          "text",
          "a\"b\\c\n\t\u0001\ud83d",
          "number",
          7L,
          "part",
          Double.NaN,
          "flag",
          true,
          "nothing",
          null,
          "list",
          List.of(1, "x"),
          "map",
          Map.of(3, 4));
    }
    List<String> lines = Files.readAllLines(file);
    assertEquals(2, lines.size());
    Matcher first = LINE.matcher(lines.get(0));
    assertTrue(first.matches(), lines.get(0));
    long atNs = Long.parseLong(first.group(1));
    assertTrue(atNs >= beforeNs && atNs <= System.nanoTime());
    assertTrue(Instant.parse(first.group(2)).isBefore(Instant.now().plusSeconds(1)));
    assertEquals("\"event\":\"plain\"", first.group(3));
    Matcher second = LINE.matcher(lines.get(1));
    assertTrue(second.matches(), lines.get(1));
    assertEquals(
        "\"event\":\"rich\",\"text\":\"a\\\"b\\\\c\\n"
            + "\\t\\u0001\\ud83d\",\"number\":7,\"part\":null,"
            + "\"flag\":true,\"nothing\":null,\"list\":[1,\"x\"],\"map\":{\"3\":4}",
        second.group(3));
  }

  @Test
  void shouldKeepRunningAndReportLostEventsWhenTheDiskIsFull() throws Exception {
    Path file = Files.createSymbolicLink(directory.resolve("full"), Path.of("/dev/full"));
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.notices().listen((notice, isOver) -> told.add(notice.text()));
      log.event("one");
      String text = told.take();
      assertTrue(
          text.startsWith("EVENT_LOG_FAILED: The event log " + file + " cannot be written"), text);
    }
  }

  @Test
  void shouldBeReadableSoonWithoutBeingClosed() throws Exception {
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "sleeper")) {
      Thread writer = writerOf("sleeper");
      Await soon = Await.BUSY.within(Duration.ofSeconds(10));
      soon.until("the writer sleeps", () -> writer.getState() == Thread.State.TIMED_WAITING);
      log.event("soon");
      soon.until("the event is written", () -> Files.size(file) > 0);
      assertTrue(Files.readString(file).endsWith("\"event\":\"soon\"}\n"));
    }
  }

  private static Thread writerOf(String source) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("event-log-" + source))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldWriteOrCountEveryEventFromManyThreads() throws Exception {
    Path file = directory.resolve("events.jsonl");
    int each = 5_000;
    try (EventLog log = EventLog.open(file, "node-0")) {
      List<Thread> threads = new ArrayList<>();
      for (int t = 0; t < 4; t++) {
        int id = t;
        Thread thread =
            new Thread(() -> {
              for (int i = 0; i < each; i++) {
                log.event("many", "thread", id, "i", i);
              }
            });
        threads.add(thread);
        thread.start();
      }
      for (Thread thread : threads) {
        thread.join();
      }
    }
    List<String> lines = Files.readAllLines(file);
    long dropped =
        lines.stream()
            .filter(line -> line.contains("\"eventsDropped\""))
            .mapToLong(line -> Long.parseLong(line.replaceAll(".*\"count\":(\\d+)}", "$1")))
            .sum();
    long kept = lines.stream().filter(line -> line.contains("\"many\"")).count();
    assertEquals(4 * each, kept + dropped);
  }

  @Test
  void shouldStartANewLineAfterATornLine() throws IOException {
    Path file = directory.resolve("events.jsonl");
    Files.writeString(file, "{\"atNs\":1}\n{\"atN");
    try (EventLog log = EventLog.open(file, "node-0")) {
      log.event("next");
    }
    List<String> lines = Files.readAllLines(file);
    assertEquals(Arrays.asList("{\"atNs\":1}", "{\"atN"), lines.subList(0, 2));
    assertTrue(LINE.matcher(lines.get(2)).matches());
  }

  @Test
  void shouldNameTheFileThatCannotBeOpened() {
    IOException e = assertThrows(IOException.class, () -> EventLog.open(directory, "node-0"));
    assertTrue(e.getMessage().startsWith("cannot open the event log " + directory));
  }

  @Test
  void shouldRefuseANameWithoutAValue() throws IOException {
    try (EventLog log = EventLog.open(directory.resolve("e"), "node-0")) {
      assertThrows(IllegalArgumentException.class, () -> log.event("odd", "key"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldFollowItsNameAfterLogrotate(boolean isCreated) throws IOException {
    Path renamed = directory.resolve("events.jsonl-20270102");
    try (EventLog log = EventLog.open(directory.resolve("events.jsonl"), "node-0")) {
      Files.move(log.file(), renamed);
      if (isCreated) {
        Files.createFile(log.file());
      }
      log.event("later");
    }
    assertEquals("", Files.readString(renamed));
    assertTrue(Files.readString(directory.resolve("events.jsonl")).contains("later"));
  }
}
