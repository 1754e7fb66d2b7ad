package io.hotpair.benchmarks.remote;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Locale;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/** Writes an HdrHistogram log for each system and load, with one interval for each run. */
record HistogramLogs(Path directory) {
  static Message.Latencies encode(
      String system, String load, long startMs, long endMs, Histogram latencies) {
    ByteBuffer buffer = ByteBuffer.allocate(latencies.getNeededByteBufferCapacity());
    byte[] bytes = new byte[latencies.encodeIntoCompressedByteBuffer(buffer)];
    buffer.get(0, bytes);
    return new Message.Latencies(
        system, load, startMs, endMs, Base64.getEncoder().encodeToString(bytes));
  }

  void append(Message.Latencies run) throws IOException {
    String load = run.load().replace(",", "").replace("/s", "");
    String name =
        (run.system() + " " + load).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    Path file = directory.resolve(name + ".hlog");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    HistogramLogWriter writer =
        new HistogramLogWriter(new PrintStream(text, true, StandardCharsets.UTF_8));
    if (Files.notExists(file)) {
      writer.outputLogFormatVersion();
      writer.outputComment(" " + run.system() + ", " + run.load() + ", in nanoseconds");
      writer.outputStartTime(run.startMs());
      writer.outputLegend();
    }
    writer.outputIntervalHistogram(decode(run));
    Files.write(file, text.toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static Histogram decode(Message.Latencies run) throws IOException {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(run.base64()));
      Histogram latencies = Histogram.decodeFromCompressedByteBuffer(bytes, 0);
      latencies.setStartTimeStamp(run.startMs());
      latencies.setEndTimeStamp(run.endMs());
      return latencies;
    } catch (DataFormatException e) {
      throw new IOException(e);
    }
  }
}
