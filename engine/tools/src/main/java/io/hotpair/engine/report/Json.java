package io.hotpair.engine.report;

import io.hotpair.engine.internal.text.JsonText;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A JSON object (RFC 8259), made member by member; {@link #toString} is its text, on one line. */
public final class Json {
  private final StringBuilder members = new StringBuilder();

  /** One with a member for each entry. */
  public static <T> Json of(Map<?, T> entries, Function<T, ?> valueOf) {
    Json json = new Json();
    entries.forEach((key, value) -> json.put(key.toString(), valueOf.apply(value)));
    return json;
  }

  /** Adds a member: another object, what {@link JsonText} takes, or a list of these. */
  public Json put(String name, Object value) {
    append(member(name), value);
    return this;
  }

  /** Adds a member whose value, as JSON, the caller appends to what is returned. */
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
