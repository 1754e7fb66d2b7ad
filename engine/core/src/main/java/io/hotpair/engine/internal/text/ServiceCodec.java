package io.hotpair.engine.internal.text;

import java.util.HexFormat;
import org.agrona.DirectBuffer;

/**
 * Renders a service's operations, answers and outputs as JSON, for history files and journal dumps.
 * A codec only reads messages, and is not part of the replicated state. It is not meant for the hot
 * path, and is not thread-safe.
 */
public interface ServiceCodec {
  /**
   * Appends an operation as one JSON object. Invalid bytes must be rendered as an object that
   * describes the problem, without throwing.
   */
  void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json);

  /**
   * Appends an answer as one JSON object. Invalid bytes must be rendered as an object that
   * describes the problem, without throwing.
   */
  void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json);

  /**
   * Appends an output as one JSON object. The default implementation renders the bytes in
   * hexadecimal.
   */
  default void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    json.append("{\"hex\":\"").append(HexFormat.of().formatHex(bytes)).append("\"}");
  }
}
