package io.hotpair.engine.service;

import java.util.HexFormat;
import org.agrona.DirectBuffer;

/**
 * Renders a service's messages as JSON, for the {@code hotpair} commands that show them. A node
 * never calls a describer, and each instance is used by one thread.
 *
 * <p>Each method appends one JSON object, with the message's type as its first member. If a method
 * throws, or appends anything else, the command shows the message in hexadecimal with the error.
 *
 * <p>An implementation needs a public no-argument constructor. Register it in the service's jar
 * under {@code META-INF/services}, in a file named after this interface.
 */
public interface MessageDescriber {
  /** Appends an operation. The bytes are whatever a client sent, so they may be invalid. */
  void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json);

  /** Appends the answer to an operation. */
  void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json);

  /** Appends an output. The default implementation renders the bytes in hexadecimal. */
  default void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    json.append("{\"hex\":\"").append(HexFormat.of().formatHex(bytes)).append("\"}");
  }

  /**
   * Returns a text as a JSON string, with its quotes. Use it for all text from a message, so that a
   * client cannot forge members.
   */
  static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ') {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        json.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    return json.append('"').toString();
  }
}
