package io.hotpair.engine.lab.commands;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.OpenLoop;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Writes a load's latencies, in nanoseconds, as an HdrHistogram interval log. The load thread only
 * records values. Another thread writes the file, so that a slow disk does not delay the load.
 */
final class HistogramLog implements LoadObserver, AutoCloseable {
  private static final int DIGITS = 3;

  private final Path file;
  private final PrintStream out;
  private final HistogramLogWriter writer;
  private final long warmUpNs;
  private final SingleWriterRecorder recorder;
  private boolean isEmpty = true;

  /**
   * Creates the file.
   *
   * @param warmUpNs the initial period whose latencies are not recorded
   */
  HistogramLog(Path file, long warmUpNs) {
    this.file = file;
    this.warmUpNs = warmUpNs;
    out = create(file);
    writer = new HistogramLogWriter(out);
    long nowMs = System.currentTimeMillis();
    writer.outputLogFormatVersion();
    writer.outputStartTime(nowMs);
    writer.outputBaseTime(nowMs);
    writer.setBaseTime(nowMs);
    writer.outputLegend();
    recorder = new SingleWriterRecorder(OpenLoop.LONGEST_LATENCY_NS, DIGITS);
  }

  private static PrintStream create(Path file) {
    try {
      return new PrintStream(
          Files.newOutputStream(file, StandardOpenOption.CREATE_NEW),
          false,
          StandardCharsets.UTF_8);
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(
          "--histogram-log " + file + " already exists. Remove it, or name a new file");
    } catch (IOException e) {
      throw new CommandException(
          "cannot create --histogram-log "
              + file
              + ". Name a file in an existing, writable directory");
    }
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    if (intendedNs >= warmUpNs) {
      recorder.recordValue(latencyNs);
    }
  }

  /** Writes the latencies since the previous call as one interval. */
  void writeInterval() {
    Histogram interval = recorder.getIntervalHistogram();
    isEmpty &= interval.getTotalCount() == 0;
    // An empty interval after the first answer is an outage, which the log must show.
    if (!isEmpty) {
      writer.outputIntervalHistogram(interval);
    }
  }

  /**
   * Writes the last interval. A log without any latency is deleted, so that a retry can use its
   * name.
   */
  @Override
  public void close() throws IOException {
    writeInterval();
    out.close();
    if (isEmpty) {
      Files.deleteIfExists(file);
    } else if (out.checkError()) {
      throw new CommandException(
          "--histogram-log "
              + file
              + " is incomplete, because a write failed. Check the disk's free space");
    }
  }
}
