package io.hotpair.engine.report;

import io.hotpair.engine.internal.text.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Builds a JSON object (RFC 8259) one member at a time. {@link #toString} returns the object as a
 * single line.
 */
public final class Json {
  private final StringBuilder members = new StringBuilder();

  /** Creates an object with one member for each map entry. */
  public static <T> Json of(Map<?, T> entries, Function<T, ?> valueOf) {
    Json json = new Json();
    entries.forEach((key, value) -> json.put(key.toString(), valueOf.apply(value)));
    return json;
  }

  /**
   * Adds a member. The value may be another {@code Json}, any value that {@link JsonText} supports,
   * or a list of such values.
   */
  public Json put(String name, Object value) {
    append(member(name), value);
    return this;
  }

  /** Starts a member. The caller must append the member's JSON value to the returned builder. */
  public StringBuilder member(String name) {
    JsonText.appendString(members.append(members.isEmpty() ? "" : ","), name);
    return members.append(':');
  }

  private static void append(StringBuilder out, Object value) {
    if (value instanceof Json) {
      out.append(value);
    } else if (value instanceof List<?> items) {
      out.append('[');
      for (int i = 0; i < items.size(); i++) {
        append(out.append(i == 0 ? "" : ","), items.get(i));
      }
      out.append(']');
    } else {
      JsonText.append(out, value);
    }
  }

  @Override
  public String toString() {
    return "{" + members + "}";
  }
}
