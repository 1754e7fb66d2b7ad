package io.hotpair.engine.operator.console;

import io.hotpair.engine.internal.text.Build;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects the samples for one scrape, and writes them in the Prometheus text format. Not
 * thread-safe.
 */
final class Metrics {
  private final Map<String, GaugeSnapshot.Builder> gauges = new TreeMap<>();
  private final Map<String, CounterSnapshot.Builder> counters = new TreeMap<>();
  private final Map<String, HistogramSnapshot.Builder> histograms = new TreeMap<>();
  private final Map<String, SummarySnapshot.Builder> summaries = new TreeMap<>();

  /** Adds the value of a gauge or a counter. */
  void add(Metric metric, Labels labels, double value) {
    if (metric.type() == Metric.Type.COUNTER) {
      counter(metric, labels, value);
    } else {
      gauge(metric, labels, value);
    }
  }

  void add(Build build, Labels process) {
    gauge(Metric.BUILD, process.add("version", build.version()).add("commit", build.commit()), 1);
  }

  private void gauge(Metric metric, Labels labels, double value) {
    gauges
        .computeIfAbsent(
            metric.baseName(), it -> GaugeSnapshot.builder().name(it).help(metric.help()))
        .dataPoint(
            GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(checked(metric, labels))
                .value(value)
                .build());
  }

  private void counter(Metric metric, Labels labels, double value) {
    counters
        .computeIfAbsent(
            metric.baseName(), it -> CounterSnapshot.builder().name(it).help(metric.help()))
        .dataPoint(
            CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(checked(metric, labels))
                .value(value)
                .build());
  }

  void histogram(Metric metric, Labels labels, double[] bounds, long[] counts, double sum) {
    histograms
        .computeIfAbsent(
            metric.baseName(), it -> HistogramSnapshot.builder().name(it).help(metric.help()))
        .dataPoint(
            HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .labels(checked(metric, labels))
                .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts))
                .sum(sum)
                .build());
  }

  /** Adds a summary that has a count and a sum, but no quantiles. */
  void summary(Metric metric, Labels labels, long count, double sum) {
    summaries
        .computeIfAbsent(
            metric.baseName(), it -> SummarySnapshot.builder().name(it).help(metric.help()))
        .dataPoint(
            SummarySnapshot.SummaryDataPointSnapshot.builder()
                .labels(checked(metric, labels))
                .count(count)
                .sum(sum)
                .build());
  }

  /**
   * Asserts that the labels match the metric's declaration. The reference documentation is
   * generated from that declaration, so a mismatch would make the documentation wrong.
   */
  private static Labels checked(Metric metric, Labels labels) {
    assert labels.size() == metric.labelNames().size()
            && metric.labelNames().stream().allMatch(labels::contains)
        : metric + " has the labels " + labels;
    return labels;
  }

  byte[] text() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    gauges.values().forEach(gauge -> all.metricSnapshot(gauge.build()));
    counters.values().forEach(counter -> all.metricSnapshot(counter.build()));
    histograms.values().forEach(histogram -> all.metricSnapshot(histogram.build()));
    summaries.values().forEach(summary -> all.metricSnapshot(summary.build()));
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create()
          .write(text, all.build(), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toByteArray();
  }
}
