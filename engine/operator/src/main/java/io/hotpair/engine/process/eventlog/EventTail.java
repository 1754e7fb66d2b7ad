package io.hotpair.engine.process.eventlog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.process.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Tails an event log that another process writes, across its rotations. Not thread-safe. */
public final class EventTail {
  private static final int BUFFER_LENGTH = 1 << 16;
  private static final int HEAD_LENGTH = 64;

  private final Path file;

  /** The source name to report, or null to use the name in each event. */
  private final String source;

  private final byte[] buffer = new byte[BUFFER_LENGTH];
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long position;

  /**
   * The first bytes of the file being read. Their timestamps identify it, whereas inodes are
   * reused.
   */
  private byte[] head = new byte[0];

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
    poll(into::add);
  }

  /**
   * Like {@link #poll(List)}, for a reader whose heap is too small for all events of a full log.
   */
  public void poll(Consumer<LoggedEvent> into) throws IOException {
    try (RandomAccessFile current = openIfExists(file)) {
      if (current == null || !isBeingRead(current)) {
        try (RandomAccessFile rotated = openIfExists(EventLog.rotatedFile(file))) {
          read(rotated, into);
        }
      }
      read(current, into);
    }
  }

  private static RandomAccessFile openIfExists(Path path) throws IOException {
    try {
      // Avoid FileChannel: the interrupt that stops a drill would close it, and look like an I/O
      // failure.
      return new RandomAccessFile(path.toFile(), "r");
    } catch (FileNotFoundException e) {
      // A rotation may have just created the file. Any other cause makes the second attempt throw.
      return Files.exists(path) ? new RandomAccessFile(path.toFile(), "r") : null;
    }
  }

  private boolean isBeingRead(RandomAccessFile input) throws IOException {
    return position > 0 && input.length() >= position && Arrays.equals(head, headOf(input));
  }

  private byte[] headOf(RandomAccessFile input) throws IOException {
    byte[] bytes = new byte[(int) Math.min(HEAD_LENGTH, position)];
    input.seek(0);
    input.readFully(bytes);
    return bytes;
  }

  private void read(RandomAccessFile input, Consumer<LoggedEvent> into) throws IOException {
    if (input == null || input.length() == 0) {
      return;
    }
    if (!isBeingRead(input)) {
      position = 0;
      line.reset();
    }
    input.seek(position);
    for (int length = input.read(buffer); length > 0; length = input.read(buffer)) {
      position += length;
      take(length, into);
    }
    head = headOf(input);
  }

  private void take(int length, Consumer<LoggedEvent> into) {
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
  private void parse(String text, Consumer<LoggedEvent> into) {
    Map<String, Object> fields;
    try {
      fields = JsonReader.object(text);
    } catch (IllegalArgumentException e) {
      return;
    }
    if (fields.get("atNs") instanceof Long atNs) {
      into.accept(
          new LoggedEvent(
              atNs,
              source == null ? String.valueOf(fields.get("source")) : source,
              String.valueOf(fields.get("event")),
              fields));
    }
  }
}
