package io.hotpair.engine.orderbook;

import io.hotpair.engine.internal.text.JsonText;
import io.hotpair.engine.internal.text.ServiceCodec;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Renders the order book's operations, answers and outputs as JSON objects. Invalid bytes are
 * rendered as {@code {"malformed":"<hex>","length":n}}, which shows at most the first 64 bytes.
 * Prices, quantities and order ids are integers of up to 63 bits, so a double cannot always
 * represent them exactly.
 */
public final class OrderBookCodec implements ServiceCodec {
  /** The prefix of the JSON for bytes that are not a valid order book message. */
  public static final String MALFORMED = "{\"malformed\":\"";

  private static final int MAX_HEX_BYTES = 64;

  private final OperationDescriber operations = new OperationDescriber();
  private final AnswerDescriber answers = new AnswerDescriber();
  private final OutputDescriber outputs = new OutputDescriber();

  @Override
  public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    describe(operations::describe, buffer, offset, length, json);
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    describe(answers::describe, buffer, offset, length, json);
  }

  @Override
  public void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    describe(outputs::describe, buffer, offset, length, json);
  }

  /** Adds a numeric member unless its value equals {@code absent}. */
  static void putUnless(long absent, String name, long value, Map<String, Object> members) {
    if (value != absent) {
      members.put(name, value);
    }
  }

  private interface Describer {
    boolean describe(DirectBuffer buffer, int offset, int length, Map<String, Object> members);
  }

  private static void describe(
      Describer describer, DirectBuffer buffer, int offset, int length, StringBuilder json) {
    Map<String, Object> members = new LinkedHashMap<>();
    if (describer.describe(buffer, offset, length, members)) {
      JsonText.append(json, members);
      return;
    }
    json.append(MALFORMED);
    for (int i = 0; i < Math.min(length, MAX_HEX_BYTES); i++) {
      HexFormat.of().toHexDigits(json, buffer.getByte(offset + i));
    }
    json.append("\",\"length\":").append(length).append('}');
  }
}
