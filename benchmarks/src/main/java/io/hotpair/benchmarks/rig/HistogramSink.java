package io.hotpair.benchmarks.rig;

import org.HdrHistogram.Histogram;

/** Receives all latencies of each measurement, in nanoseconds. */
@FunctionalInterface
public interface HistogramSink {
  HistogramSink NONE = (system, load, latencies, seconds) -> {};

  /** Called at the end of a measurement that has taken the given time. */
  void add(String system, String load, Histogram latencies, double seconds);
}
