package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.operator.inspect.Sizes;
import io.hotpair.engine.report.Json;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * One sample of a soak test.
 *
 * @param seconds the time since the load started
 * @param answered the number of answers since the previous sample
 * @param latencies the latencies of those answers
 * @param nodes each node's resource use, keyed by node letter
 */
record SoakSample(long seconds, long answered, Histogram latencies, Map<String, NodeUsage> nodes) {

  String text() {
    StringBuilder line = new StringBuilder();
    line.append(
        String.format(
            Locale.ROOT,
            "%5d s %,9d answered  p50 %,7.0f  p99 %,8.0f  p99.9 %,8.0f µs",
            seconds,
            answered,
            Latencies.micros(latencies, 50),
            Latencies.micros(latencies, 99),
            Latencies.micros(latencies, 99.9)));
    nodes.forEach((letter, usage) ->
        line.append(
            String.format(
                Locale.ROOT,
                " | %s journal %s, snapshots %s, memory %s, %d taken, %d pruned",
                letter,
                Sizes.text(usage.journalBytes()),
                Sizes.text(usage.snapshotBytes()),
                Sizes.text(usage.memoryBytes()),
                usage.snapshots(),
                usage.prunings())));
    return line.toString();
  }

  Json json() {
    return new Json()
        .put("seconds", seconds)
        .put("answered", answered)
        .put("latencyMicros", Latencies.json(latencies))
        .put("nodes", Json.of(nodes, NodeUsage::json));
  }
}
