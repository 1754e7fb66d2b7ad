package io.hotpair.benchmarks.trace;

import io.hotpair.engine.lab.harness.load.Latencies;
import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Computes stage latencies from the timestamps of the client, the primary and the hot standby. The
 * metrics whose names start with "stage" are consecutive steps on the path to the first answer.
 * That answer usually comes from the hot standby. This class performs no I/O.
 */
final class Stages {

  private static final long MOST_NS = 3_600_000_000_000L;
  private static final int DIGITS = 3;

  private final Stamps client;
  private final Stamps primary;
  private final Stamps hot;
  private final Map<String, Histogram> stages = new LinkedHashMap<>();

  private Stages(Stamps client, Stamps primary, Stamps hot) {
    this.client = client;
    this.primary = primary;
    this.hot = hot;
  }

  /** Analyzes the sampled operations from {@code firstNumber} onward that have all timestamps. */
  static Stages of(Stamps client, Stamps primary, Stamps hot, long firstNumber) {
    Stages stages = new Stages(client, primary, hot);
    for (long row = Math.max(1, firstNumber / Stamps.EVERY); row < Stamps.ROWS; row++) {
      if (client.at(Point.HEARD, row) != 0
          && primary.at(Point.SENT, row) != 0
          && primary.at(Point.ANSWERED, row) != 0
          && hot.at(Point.ACKED, row) != 0
          && hot.at(Point.ANSWERED, row) != 0) {
        stages.add(row);
      }
    }
    return stages;
  }

  private void add(long row) {
    long answered = Math.min(primary.at(Point.ANSWERED, row), hot.at(Point.ANSWERED, row));
    add(row, "stage offered to ingress", client, Point.OFFERED, primary, Point.INGRESS);
    add(row, "stage ingress to sequenced", primary, Point.INGRESS, primary, Point.SEQUENCED);
    add(row, "stage sequenced to journaled", primary, Point.SEQUENCED, primary, Point.JOURNALED);
    add(row, "stage journaled to sent", primary, Point.JOURNALED, primary, Point.SENT);
    add(row, "stage sent to received by hot", primary, Point.SENT, hot, Point.RECEIVED);
    add(row, "stage received to journaled by hot", hot, Point.RECEIVED, hot, Point.JOURNALED);
    add(row, "stage journaled to applied by hot", hot, Point.JOURNALED, hot, Point.APPLIED);
    add(row, "stage applied to answered by hot", hot, Point.APPLIED, hot, Point.ANSWERED);
    record("stage answered to first heard", client.at(Point.HEARD, row) - answered);
    add(row, "journaled to acked by hot", hot, Point.JOURNALED, hot, Point.ACKED);
    add(row, "acked to committed by primary", hot, Point.ACKED, primary, Point.COMMITTED);
    add(row, "committed to applied by primary", primary, Point.COMMITTED, primary, Point.APPLIED);
    add(row, "applied to answered by primary", primary, Point.APPLIED, primary, Point.ANSWERED);
    add(row, "offered to answered by hot", client, Point.OFFERED, hot, Point.ANSWERED);
    add(row, "offered to answered by primary", client, Point.OFFERED, primary, Point.ANSWERED);
    add(row, "offered to first heard", client, Point.OFFERED, client, Point.HEARD);
  }

  private void add(long row, String stage, Stamps from, Point begin, Stamps to, Point end) {
    record(stage, to.at(end, row) - from.at(begin, row));
  }

  /** Returns the number of operations analyzed. */
  long count() {
    return stages.values().stream().mapToLong(Histogram::getTotalCount).max().orElse(0);
  }

  private void record(String stage, long ns) {
    stages
        .computeIfAbsent(stage, s -> new Histogram(MOST_NS, DIGITS))
        .recordValue(Math.min(MOST_NS, Math.max(0, ns)));
  }

  Map<String, Double> micros() {
    Map<String, Double> figures = new LinkedHashMap<>();
    stages.forEach((stage, times) -> figures.put(stage + " µs", Latencies.micros(times, 50)));
    stages.forEach((stage, times) -> figures.put(stage + " p99 µs", Latencies.micros(times, 99)));
    return figures;
  }
}
