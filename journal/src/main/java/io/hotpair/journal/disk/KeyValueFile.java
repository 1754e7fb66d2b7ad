package io.hotpair.journal.disk;

import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** A small, human-readable file of {@code key=value} lines. */
public final class KeyValueFile {
  private final Path path;
  private final Properties values = new Properties();

  private KeyValueFile(Path path) {
    this.path = path;
  }

  public static KeyValueFile read(Path path) {
    KeyValueFile file = new KeyValueFile(path);
    try (Reader reader = new StringReader(Files.readString(path, StandardCharsets.UTF_8))) {
      file.values.load(reader);
    } catch (NoSuchFileException e) {
      throw new JournalException(
          path + " is missing: this is not a journal, or part of it was deleted", e);
    } catch (IOException | IllegalArgumentException e) {
      throw new JournalException(path + " cannot be read: " + e, e);
    }
    return file;
  }

  public static String format(Map<String, String> values) {
    StringBuilder text = new StringBuilder();
    values.forEach((key, value) -> text.append(key).append('=').append(escape(value)).append('\n'));
    return text.toString();
  }

  private static String escape(String value) {
    return value
        .replace("\\", "\\\\")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replaceFirst("^ ", "\\\\ ");
  }

  public boolean has(String key) {
    return values.containsKey(key);
  }

  public String text(String key) {
    String value = values.getProperty(key);
    if (value == null) {
      throw new JournalException(
          path
              + " has no '"
              + key
              + "'. Restore the file, or start this node with an empty hotpair.dir while the other"
              + " node serves");
    }
    return value;
  }

  public long number(String key) {
    return parse(key, text(key));
  }

  /** Returns a list of numbers that spaces separate. It is empty if the key is missing. */
  public List<Long> numbers(String key) {
    return Stream.of(values.getProperty(key, "").split(" "))
        .filter(word -> !word.isEmpty())
        .map(word -> parse(key, word))
        .toList();
  }

  private long parse(String key, String value) {
    try {
      return Long.parseLong(value.trim());
    } catch (NumberFormatException e) {
      throw new JournalException(path + ": '" + key + "' is not a number: " + value, e);
    }
  }

  public void requireFormat(long expected) {
    long found = number("format");
    if (found != expected) {
      throw new JournalException(
          path + " has format " + found + "; this build reads format " + expected);
    }
  }
}
