package io.hotpair.engine.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
  private static final Pattern REPORT = Pattern.compile("hotpair: (\\d+) log lines were dropped.*");

  @Test
  void shouldDropAndCountWholeLinesWhileTheReaderIsStalled() throws IOException {
    Pipe pipe = Pipe.open();
    String line = "x".repeat(99);
    int lines = 3 * OutputQueue.CAPACITY / line.length();
    try (QueuedOutput out = new QueuedOutput(Channels.newOutputStream(pipe.sink()));
        BufferedReader reader = new BufferedReader(Channels.newReader(pipe.source(), UTF_8))) {
      for (int i = 0; i < lines; i++) {
        out.println(line);
      }
      assertTrue(out.droppedLines() > 0);

      long dropped = 0;
      for (long seen = 0; seen + dropped < lines; ) {
        String next = reader.readLine();
        Matcher report = REPORT.matcher(next);
        if (report.matches()) {
          dropped += Long.parseLong(report.group(1));
        } else {
          assertEquals(line, next);
          seen++;
        }
      }
      assertEquals(out.droppedLines(), dropped);
      out.println("later");
      assertEquals("later", reader.readLine());
    } finally {
      pipe.sink().close();
    }
  }

  @Test
  void shouldWriteEverythingBeforeItCloses() {
    ByteArrayOutputStream target = new ByteArrayOutputStream();
    try (QueuedOutput out = new QueuedOutput(target)) {
      out.println("Zürich");
      out.print("no line break");
    }
    assertEquals("Zürich\nno line break", target.toString(UTF_8));
  }
}
