package io.hotpair.engine.internal.text;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;

/** Writes values as JSON text (RFC 8259). */
public final class JsonText {
  private JsonText() {}

  /** Returns a value as JSON text, in the format of {@link #append}. */
  public static String of(Object value) {
    StringBuilder out = new StringBuilder();
    append(out, value);
    return out.toString();
  }

  /**
   * Appends a value as JSON. Supports numbers, booleans, null, {@code double[]}, {@link Iterable}
   * and {@link Map}. Any other object is written as a string. NaN and infinity are written as null.
   */
  public static void append(StringBuilder out, Object value) {
    if (value == null || value instanceof Boolean) {
      out.append(value);
    } else if (value instanceof Double || value instanceof Float) {
      double number = ((Number) value).doubleValue();
      out.append(Double.isFinite(number) ? value.toString() : "null");
    } else if (value instanceof Number) {
      out.append(value);
    } else if (value instanceof Iterable<?> items && !(value instanceof Path)) {
      // A Path is an Iterable of paths, which would recurse forever.
      appendArray(out, items);
    } else if (value instanceof double[] numbers) {
      appendArray(out, DoubleStream.of(numbers).boxed().toList());
    } else if (value instanceof Map<?, ?> entries) {
      appendObject(out, entries);
    } else {
      appendString(out, value.toString());
    }
  }

  private static void appendArray(StringBuilder out, Iterable<?> items) {
    out.append('[');
    String separator = "";
    for (Object item : items) {
      out.append(separator);
      append(out, item);
      separator = ",";
    }
    out.append(']');
  }

  private static void appendObject(StringBuilder out, Map<?, ?> entries) {
    out.append('{');
    String separator = "";
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      out.append(separator);
      appendString(out, String.valueOf(entry.getKey()));
      out.append(':');
      append(out, entry.getValue());
      separator = ",";
    }
    out.append('}');
  }

  /** Appends a string, quoted and escaped. */
  public static void appendString(StringBuilder out, String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> appendVisible(out, c);
      }
    }
    out.append('"');
  }

  /** Appends a string's character, escaped if a terminal could hide it or take it for a command. */
  public static void appendVisible(StringBuilder out, char c) {
    switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      default -> out.append(c);
    }
  }
}
