package io.hotpair.engine.events;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs every event of the sources with its own keys, and reads the lines strictly. */
class EventKeysTest {
  private static final Pattern CALL = Pattern.compile("\\bevent\\(\\s*\"(\\w+)\"");
  private static final Pattern TOKEN = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*\"|'.'|[(),]");
  private static final Pattern KEY = Pattern.compile("[{,]\"(\\w+)\":");
  private static final List<String> COMMON = List.of("atNs", "time", "source", "event");

  private record Event(String name, List<String> keys) {}

  @Test
  void shouldWriteEachKeyOnceWithTheEventsOwnValue(@TempDir Path directory) throws IOException {
    List<Event> events = new ArrayList<>();
    for (String module : List.of("core", "gateway", "tools")) {
      try (Stream<Path> files =
          Files.walk(TestFiles.HOME.resolve("engine/" + module + "/src/main/java"))) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(file -> scan(TestFiles.text(file), events));
      }
    }
    assertTrue(events.size() > 80, events.size() + " events");
    Path file = directory.resolve("events.jsonl");
    try (EventLog log = EventLog.open(file, "process")) {
      for (Event event : events) {
        log.event(
            event.name(), event.keys().stream().flatMap(key -> Stream.of(key, "own")).toArray());
      }
    }

    List<String> lines = Files.readAllLines(file);
    Set<String> replacing = new TreeSet<>();
    for (int i = 0; i < events.size(); i++) {
      String line = lines.get(i);
      List<String> written = KEY.matcher(line).results().map(key -> key.group(1)).toList();
      assertEquals(written.stream().distinct().toList(), written, line);
      List<String> keys = events.get(i).keys();
      assertEquals(keys.stream().distinct().toList(), keys, "a value is lost in " + line);
      keys.forEach(key -> assertContains(line, '"' + key + "\":\"own\""));
      if (!Collections.disjoint(keys, COMMON)) {
        replacing.add(events.get(i).name());
      }
    }
    assertEquals(
        Set.of("linkStopped", "otherCluster"),
        replacing,
        "only released events may hide a common key");
  }

  /** Collects the calls whose name is a literal. Their keys are the odd arguments. */
  private static void scan(String source, List<Event> events) {
    Matcher call = CALL.matcher(source);
    while (call.find()) {
      List<String> keys = new ArrayList<>();
      Matcher token = TOKEN.matcher(source).region(call.end(), source.length());
      int argument = 0;
      for (int depth = 0; depth >= 0 && token.find(); ) {
        String text = token.group();
        depth += text.equals("(") ? 1 : text.equals(")") ? -1 : 0;
        argument += depth == 0 && text.equals(",") ? 1 : 0;
        if (depth == 0 && argument % 2 == 1 && text.startsWith("\"")) {
          keys.add(text.replace("\"", ""));
        }
      }
      events.add(new Event(call.group(1), keys));
    }
  }
}
