package io.hotpair.engine.lab.commands;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.report.Json;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** The result of {@code hotpair load}, as text or JSON. */
final class LoadReport {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final LoadRunner load;
  private final LoadResult result;
  private final Gaps gaps;
  private final Instant now = Instant.now();
  private final long nowNs = System.nanoTime();

  /** Creates the report of a load that has ended. */
  LoadReport(LoadRunner load, Gaps gaps) {
    this.load = load;
    this.gaps = gaps;
    result = load.result();
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "offered %,d at %,.0f/s  answered %,d  lost %,d  second answers %,d  sent again %,d  out of order %,d",
            result.offered(),
            result.measuredRate(),
            result.answered(),
            result.lost(),
            load.sum(HotpairClient::secondAnswers),
            load.sum(HotpairClient::sentAgain),
            result.outOfOrder()));
    lines.add("latency without the warm-up: " + text(result.latencies()));
    if (gaps.count() > 0) {
      lines.add("also without the gaps:       " + text(gaps.latenciesOutside()));
    }
    lines.add(format("longest gap between answers: %,.1f ms", gaps.longestIntervalNs() / 1e6));
    lines.add(
        format("gaps of %,d ms or more: %,d", gaps.thresholdNs() / 1_000_000, gaps.count())
            + (gaps.count() > Gaps.MAX_LISTED
                ? format(". The longest %,d:", Gaps.MAX_LISTED)
                : ""));
    for (Gaps.Gap gap : gaps.list()) {
      lines.add(
          format("  %s  after %,.3f s  %,.1f ms", timeOf(gap), secondsOf(gap), gap.lengthNs() / 1e6)
              + (gap.fromNs() - load.startNs() < gaps.warmUpNs() ? ", in the warm-up" : "")
              + (gap.hasEnded() ? "" : ", until the load ended"));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static String text(Histogram latencies) {
    if (latencies.getTotalCount() == 0) {
      return "no operations";
    }
    return format(
        "p50 %,.1f µs  p90 %,.1f µs  p99 %,.1f µs  p99.9 %,.1f µs  max %,.1f µs",
        Latencies.micros(latencies, 50),
        Latencies.micros(latencies, 90),
        Latencies.micros(latencies, 99),
        Latencies.micros(latencies, 99.9),
        Latencies.micros(latencies, 100));
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  String json() {
    return new Json()
        .put("offered", result.offered())
        .put("answered", result.answered())
        .put("lost", result.lost())
        .put("secondAnswers", load.sum(HotpairClient::secondAnswers))
        .put("sentAgain", load.sum(HotpairClient::sentAgain))
        .put("outOfOrder", result.outOfOrder())
        .put("measuredRate", result.measuredRate())
        .put("latencyMicros", json(result.latencies()))
        .put("latencyWithoutGapsMicros", json(gaps.latenciesOutside()))
        .put("longestGapMicros", gaps.longestIntervalNs() / 1e3)
        .put("gapCount", gaps.count())
        .put("gaps", gaps.list().stream().map(this::json).toList())
        .toString();
  }

  private static Json json(Histogram latencies) {
    return new Json()
        .put("count", latencies.getTotalCount())
        .put("p50", Latencies.micros(latencies, 50))
        .put("p90", Latencies.micros(latencies, 90))
        .put("p99", Latencies.micros(latencies, 99))
        .put("p999", Latencies.micros(latencies, 99.9))
        .put("max", Latencies.micros(latencies, 100));
  }

  private Json json(Gaps.Gap gap) {
    return new Json()
        .put("time", timeOf(gap))
        .put("afterSeconds", secondsOf(gap))
        .put("micros", gap.lengthNs() / 1e3)
        .put("ended", gap.hasEnded());
  }

  private String timeOf(Gaps.Gap gap) {
    return TIME.format(now.minusNanos(nowNs - gap.fromNs()));
  }

  private double secondsOf(Gaps.Gap gap) {
    return (gap.fromNs() - load.startNs()) / 1e9;
  }
}
