package io.hotpair.benchmarks.result;

import io.hotpair.engine.lab.harness.load.Latencies;
import java.util.Collection;
import java.util.Collections;

/**
 * The median and range of one metric over several runs of a system. The label describes the load.
 */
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
