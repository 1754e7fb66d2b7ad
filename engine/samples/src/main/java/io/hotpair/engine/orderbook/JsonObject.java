package io.hotpair.engine.orderbook;

/**
 * Appends a JSON object to a string builder, one member at a time. Names and string values are not
 * escaped, so they must not contain special characters.
 */
final class JsonObject {
  private final StringBuilder json;
  private boolean first = true;

  JsonObject(StringBuilder json) {
    this.json = json.append('{');
  }

  JsonObject text(String name, String value) {
    name(name);
    json.append('"').append(value).append('"');
    return this;
  }

  JsonObject number(String name, long value) {
    name(name);
    json.append(value);
    return this;
  }

  /** Appends a numeric member unless its value equals {@code absent}. */
  JsonObject numberUnless(long absent, String name, long value) {
    return value == absent ? this : number(name, value);
  }

  JsonObject flag(String name, boolean value) {
    name(name);
    json.append(value);
    return this;
  }

  void beginArray(String name) {
    name(name);
    json.append('[');
  }

  /** Starts a new object in the current array. */
  JsonObject beginElement() {
    if (json.charAt(json.length() - 1) != '[') {
      json.append(',');
    }
    return new JsonObject(json);
  }

  void endArray() {
    json.append(']');
  }

  void end() {
    json.append('}');
  }

  private void name(String name) {
    if (!first) {
      json.append(',');
    }
    first = false;
    json.append('"').append(name).append("\":");
  }
}
