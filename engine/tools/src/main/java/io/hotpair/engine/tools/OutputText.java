package io.hotpair.engine.tools;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.process.HexCodec;
import io.hotpair.engine.report.Json;

/** Renders what a service says unasked: a line for people, a JSON object for machines. */
public final class OutputText {
  private final ServiceCodec codec;

  /** With a codec of the service; without one it shows the bytes in hex. */
  public OutputText(ServiceCodec codec) {
    this.codec = codec == null ? new HexCodec() : codec;
  }

  /** Appends a line for people, as {@code hotpair journal dump} shows records. */
  public void appendText(Output output, StringBuilder out) {
    out.append(output.number()).append(" e").append(output.epoch()).append(' ');
    out.append(Moments.text(output.timestampNs())).append(' ');
    codec.describeOutput(output.buffer(), output.offset(), output.length(), out);
  }

  /** Appends a JSON object. */
  public void appendJson(Output output, StringBuilder out) {
    Json json = new Json();
    json.put("number", output.number())
        .put("epoch", output.epoch())
        .put("sequence", output.sequence())
        .put("timestampNs", output.timestampNs())
        .put("time", Moments.text(output.timestampNs()))
        .put("possibleRepeat", output.possibleRepeat());
    codec.describeOutput(output.buffer(), output.offset(), output.length(), json.member("output"));
    out.append(json);
  }
}
