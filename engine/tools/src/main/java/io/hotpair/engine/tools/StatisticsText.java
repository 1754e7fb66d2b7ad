package io.hotpair.engine.tools;

import io.hotpair.engine.report.Json;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders statistics of a journal. */
record StatisticsText(JournalStatistics statistics) {
  private static final int SESSIONS_SHOWN = 20;
  private static final double NS_PER_MS = 1e6;

  void appendText(Lines lines, long dataBytes, long diskBytes) {
    JournalStatistics.Tally all = statistics.all();
    print(
        lines,
        "records   %,d (sequences %d to %d)",
        all.records(),
        all.firstSequence(),
        all.lastSequence());
    print(lines, "time      %s to %s", Moments.text(all.firstNs()), Moments.text(all.lastNs()));
    print(
        lines,
        "rate      %s a second, at most %,d in the second from %s",
        rate(all),
        statistics.peak(),
        Moments.text(statistics.peakNs()));
    print(
        lines,
        "payload   %s, %d to %d bytes each, %.1f on average",
        Sizes.text(all.payloadBytes()),
        statistics.leastPayload(),
        statistics.greatestPayload(),
        (double) all.payloadBytes() / all.records());
    print(lines, "journal   %s of data, %s on disk", Sizes.text(dataBytes), Sizes.text(diskBytes));
    if (statistics.stepsBack() > 0) {
      print(lines, "clock     %,d steps back", statistics.stepsBack());
    }
    for (JournalStatistics.Gap gap : statistics.gaps()) {
      print(
          lines, "gap       %,.3f ms before record %d", gap.lengthNs() / NS_PER_MS, gap.sequence());
    }
    statistics.kinds().forEach((kind, tally) -> tally(lines, "kind      " + kind, tally));
    statistics.epochs().forEach((epoch, tally) -> tally(lines, "epoch     " + epoch, tally));
    List<Map.Entry<Long, JournalStatistics.Tally>> busiest =
        statistics.sessions().entrySet().stream()
            .sorted(Comparator.comparingLong(entry -> -entry.getValue().records()))
            .limit(SESSIONS_SHOWN)
            .toList();
    busiest.forEach(entry -> tally(lines, sessionOrStream(entry.getKey()), entry.getValue()));
    int more = statistics.sessions().size() - busiest.size();
    if (more > 0) {
      print(lines, "sessions  %,d more with fewer records: see --json", more);
    }
  }

  /** In an output log the streams take the place of sessions. */
  private String sessionOrStream(long id) {
    if (!statistics.kinds().containsKey(RecordKind.OUTPUT)) {
      return "session   " + id;
    }
    return id < 0 ? "stream    " + -id : "owner     " + id;
  }

  private static void tally(Lines lines, String what, JournalStatistics.Tally tally) {
    print(
        lines,
        "%-32s %,12d records, %d to %d, %s a second",
        what,
        tally.records(),
        tally.firstSequence(),
        tally.lastSequence(),
        rate(tally));
  }

  private static String rate(JournalStatistics.Tally tally) {
    double rate = tally.rate();
    return Double.isNaN(rate) ? "-" : String.format(Locale.ROOT, "%,.1f", rate);
  }

  private static void print(Lines lines, String format, Object... values) {
    lines.line().append(String.format(Locale.ROOT, format, values));
    lines.end();
  }

  Json json(long dataBytes, long diskBytes) {
    return json(statistics.all())
        .put("peakPerSecond", statistics.peak())
        .put("peakSecondNs", statistics.peakNs())
        .put("leastPayload", statistics.leastPayload())
        .put("greatestPayload", statistics.greatestPayload())
        .put("dataBytes", dataBytes)
        .put("diskBytes", diskBytes)
        .put("clockStepsBack", statistics.stepsBack())
        .put("gaps", statistics.gaps().stream().map(JournalStatistics.Gap::json).toList())
        .put("kinds", Json.of(statistics.kinds(), StatisticsText::json))
        .put("epochs", Json.of(statistics.epochs(), StatisticsText::json))
        .put("sessions", Json.of(statistics.sessions(), StatisticsText::json));
  }

  private static Json json(JournalStatistics.Tally tally) {
    return new Json()
        .put("records", tally.records())
        .put("firstSequence", tally.firstSequence())
        .put("lastSequence", tally.lastSequence())
        .put("firstTimestampNs", tally.firstNs())
        .put("lastTimestampNs", tally.lastNs())
        .put("payloadBytes", tally.payloadBytes())
        .put("perSecond", tally.rate());
  }
}
