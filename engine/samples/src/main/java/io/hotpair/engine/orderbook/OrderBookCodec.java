package io.hotpair.engine.orderbook;

import io.hotpair.engine.internal.text.ServiceCodec;
import java.util.HexFormat;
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
    int start = json.length();
    if (!operations.describe(buffer, offset, length, json)) {
      json.setLength(start);
      malformed(buffer, offset, length, json);
    }
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    int start = json.length();
    if (!answers.describe(buffer, offset, length, json)) {
      json.setLength(start);
      malformed(buffer, offset, length, json);
    }
  }

  @Override
  public void describeOutput(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    int start = json.length();
    if (!outputs.describe(buffer, offset, length, json)) {
      json.setLength(start);
      malformed(buffer, offset, length, json);
    }
  }

  private static void malformed(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    json.append(MALFORMED);
    for (int i = 0; i < Math.min(length, MAX_HEX_BYTES); i++) {
      HexFormat.of().toHexDigits(json, buffer.getByte(offset + i));
    }
    json.append("\",\"length\":").append(length).append('}');
  }
}
