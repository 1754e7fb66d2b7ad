package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.result.BenchResult;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Encodes each message as one line. Other lines are text, because a login script or a JVM may print
 * to the same stream.
 */
final class MessageLines {
  private static final String PREFIX = "hotpair-message ";

  private static final JsonMapper JSON = newMapper();

  private MessageLines() {}

  private static JsonMapper newMapper() {
    JsonMapper.Builder mapper = BenchResult.JSON.rebuild();
    for (Class<?> type : List.of(Message.class, Message.ToClient.class, Request.class)) {
      mapper.registerSubtypes(type.getPermittedSubclasses());
    }
    return mapper.build();
  }

  static String encode(Message message) {
    return PREFIX + toJson(message);
  }

  /** Returns the line's message, or empty if the line is text. */
  static Optional<Message> decode(String line) {
    return line.startsWith(PREFIX)
        ? Optional.of(fromJson(line.substring(PREFIX.length()), Message.class))
        : Optional.empty();
  }

  static String toJson(Object value) {
    return JSON.writeValueAsString(value);
  }

  static <T> T fromJson(String text, Class<T> type) {
    return JSON.readValue(text, type);
  }
}
