package io.hotpair.benchmarks.remote;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotpair.benchmarks.result.BenchResult;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Encodes each message as one line. Other lines are text, because a login script or a JVM may print
 * to the same stream.
 */
final class MessageLines {
  private static final String PREFIX = "hotpair-message ";

  private static final ObjectMapper JSON = newMapper();

  private MessageLines() {}

  private static ObjectMapper newMapper() {
    ObjectMapper mapper = BenchResult.JSON.copy();
    for (Class<?> type : List.of(Message.class, Message.ToClient.class, Request.class)) {
      mapper.registerSubtypes(type.getPermittedSubclasses());
    }
    return mapper;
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
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T> T fromJson(String text, Class<T> type) {
    try {
      return JSON.readValue(text, type);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
