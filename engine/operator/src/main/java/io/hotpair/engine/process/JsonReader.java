package io.hotpair.engine.process;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Parses JSON, such as a line of an event log. Objects become maps, arrays become lists, integers
 * become {@link Long}, and other numbers become {@link Double}. It uses only Jackson's parser,
 * because loading the object mapper would slow the start of a command.
 */
public final class JsonReader {
  /** The depth limits the recursion, so that no input can overflow the stack. */
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS) // as in a padded symbol
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(64).build())
          .build();

  private JsonReader() {}

  /**
   * Parses a text that contains exactly one JSON object, and returns its members in order.
   *
   * @throws IllegalArgumentException if the text is not a JSON object; the message gives the
   *     position
   */
  public static Map<String, Object> object(String text) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text.toCharArray())) {
      String cause = "it must be one object";
      try {
        Map<String, Object> members =
            parser.nextToken() == JsonToken.START_OBJECT ? members(parser) : null;
        if (members != null && parser.nextToken() == null) {
          return members;
        }
      } catch (JacksonException e) {
        cause = e.getOriginalMessage();
      }
      long position = parser.currentLocation().getCharOffset();
      throw new IllegalArgumentException("not JSON, at character " + position + ": " + cause);
    }
  }

  private static Map<String, Object> members(JsonParser parser) {
    Map<String, Object> members = new LinkedHashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      parser.nextToken();
      members.put(name, value(parser));
    }
    return members;
  }

  private static Object value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> members(parser);
      case START_ARRAY -> {
        List<Object> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          values.add(value(parser));
        }
        yield values;
      }
      case VALUE_NUMBER_INT -> parser.getLongValue();
      case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      default -> parser.getValueAsString(); // also null
    };
  }
}
