package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.report.Json;
import org.jspecify.annotations.Nullable;

/**
 * A session's name and its client key's name. Each is empty if the session has none, and null if it
 * is unknown.
 */
record Sender(@Nullable String name, @Nullable String clientKey) {
  static final Sender ANONYMOUS = new Sender("", "");
  static final Sender UNKNOWN = new Sender(null, null);

  static Sender in(JournalReplay replay, long sessionId) {
    return new Sender(replay.sessionName(sessionId), replay.clientKey(sessionId));
  }

  /** Returns the end of a line of text. It is empty for an anonymous session without a key. */
  String suffix() {
    return suffix("name", name) + suffix("key", clientKey);
  }

  private static String suffix(String label, @Nullable String value) {
    if (value == null) {
      return " " + label + " unknown";
    }
    return value.isEmpty() ? "" : " " + label + " " + JsonText.of(value);
  }

  Json addTo(Json json) {
    return json.put("sessionName", name).put("clientKey", clientKey);
  }
}
