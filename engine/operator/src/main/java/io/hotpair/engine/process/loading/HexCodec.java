package io.hotpair.engine.process.loading;

import io.hotpair.engine.internal.text.ServiceCodec;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/** Renders payloads as {@code {"hex":"..."}}, for services that have no codec. */
public final class HexCodec implements ServiceCodec {

  @Override
  public void describeOperation(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    json.append("{\"hex\":\"").append(hex(buffer, offset, length)).append("\"}");
  }

  @Override
  public void describeAnswer(DirectBuffer buffer, int offset, int length, StringBuilder json) {
    describeOperation(buffer, offset, length, json);
  }

  public static String hex(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
