package io.hotpair.engine.harness;

import io.hotpair.engine.internal.text.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Follows an event log that another process writes. One thread. */
public final class EventTail {
  private static final int BUFFER_LENGTH = 1 << 16;

  private final Path file;

  /** Null: who the log itself says that wrote it. */
  private final String source;

  private final byte[] buffer = new byte[BUFFER_LENGTH];
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long position;

  /** Follows a log from its beginning; the file need not exist yet. */
  public EventTail(Path file) {
    this(file, null);
  }

  /** The same of a process that is called otherwise here. */
  EventTail(Path file, String source) {
    this.source = source;
    this.file = file;
  }

  /** Adds what was written since the last call; a line that is not whole yet waits. */
  public void poll(List<LoggedEvent> into) throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    // No channel: an interrupt, which ends a drill, would close it and look like a failure.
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

  /** A killed process may leave half a line; it says nothing. */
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
