package io.hotpair.benchmarks.result;

import io.hotpair.engine.harness.load.Latencies;
import java.util.Collection;
import java.util.Collections;

/** A figure of a system over several runs; the label is what was asked of it. */
public record Spread(
    String system,
    String label,
    String figure,
    double median,
    double least,
    double most,
    int runs) {
  static Spread of(String system, String label, String figure, Collection<Double> values) {
    return new Spread(
        system,
        label,
        figure,
        Latencies.median(values),
        Collections.min(values),
        Collections.max(values),
        values.size());
  }
}
