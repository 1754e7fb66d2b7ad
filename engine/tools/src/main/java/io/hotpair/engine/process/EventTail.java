package io.hotpair.engine.process;

import io.hotpair.engine.internal.text.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Tails an event log that another process writes. Not thread-safe. */
public final class EventTail {
  private static final int BUFFER_LENGTH = 1 << 16;

  private final Path file;

  /** The source name to report, or null to use the name in each event. */
  private final String source;

  private final byte[] buffer = new byte[BUFFER_LENGTH];
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long position;

  /** Creates a reader that starts at the beginning of the log. The file need not exist yet. */
  public EventTail(Path file) {
    this(file, null);
  }

  /** Creates a reader that reports all events under the given source name. */
  public EventTail(Path file, String source) {
    this.source = source;
    this.file = file;
  }

  /**
   * Adds the events logged since the previous call. An incomplete last line is kept for the next
   * call.
   */
  public void poll(List<LoggedEvent> into) throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    // Avoid FileChannel: the interrupt that stops a drill would close it, and look like an I/O
    // failure.
    try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
      input.seek(position);
      for (int length = input.read(buffer); length > 0; length = input.read(buffer)) {
        position += length;
        take(length, into);
      }
    }
  }

  private void take(int length, List<LoggedEvent> into) {
    for (int i = 0; i < length; i++) {
      if (buffer[i] != '\n') {
        line.write(buffer[i]);
        continue;
      }
      parse(line.toString(StandardCharsets.UTF_8), into);
      line.reset();
    }
  }

  /**
   * Parses one line. Ignores a malformed line, because a killed process may leave a partial line.
   */
  private void parse(String text, List<LoggedEvent> into) {
    Map<String, Object> fields;
    try {
      fields = JsonReader.object(text);
    } catch (IllegalArgumentException e) {
      return;
    }
    if (fields.get("atNs") instanceof Long atNs) {
      into.add(
          new LoggedEvent(
              atNs,
              source == null ? String.valueOf(fields.get("source")) : source,
              String.valueOf(fields.get("event")),
              fields));
    }
  }
}
