package io.hotpair.engine.cli;

import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.report.Json;
import io.hotpair.engine.tools.Moments;
import java.io.PrintWriter;

/**
 * Prints outputs, one a line: as {@code hotpair journal dump} shows records, or as JSON. One
 * thread.
 */
final class OutputPrinter implements OutputListener {
  private final PrintWriter out;
  private final ServiceCodec codec;
  private final boolean isJson;
  private final StringBuilder lines = new StringBuilder();
  private long count;
  private String stopped;

  OutputPrinter(PrintWriter out, ServiceCodec codec, boolean isJson) {
    this.out = out;
    this.codec = codec;
    this.isJson = isJson;
  }

  @Override
  public void onOutput(Output output) {
    String time = Moments.text(output.timestampNs());
    if (isJson) {
      Json json =
          new Json()
              .put("number", output.number())
              .put("epoch", output.epoch())
              .put("sequence", output.sequence())
              .put("timestampNs", output.timestampNs())
              .put("time", time)
              .put("possibleRepeat", output.possibleRepeat());
      codec.describeOutput(
          output.buffer(), output.offset(), output.length(), json.member("output"));
      lines.append(json);
    } else {
      lines.append(output.number() + " e" + output.epoch() + " " + time + " ");
      codec.describeOutput(output.buffer(), output.offset(), output.length(), lines);
    }
    lines.append('\n');
    count++;
  }

  @Override
  public void onStopped(String reason) {
    stopped = reason;
  }

  /** Prints what has come; false if nobody reads it any more. */
  boolean flush() {
    if (lines.isEmpty()) {
      return true;
    }
    out.append(lines);
    lines.setLength(0);
    return !out.checkError();
  }

  /** How many outputs came. */
  long count() {
    return count;
  }

  /** Why nothing more comes; null if that is not so. */
  String stopped() {
    return stopped;
  }
}
