package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.report.Json;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts records in total and by kind, epoch and session. Derives rates and gaps from the records'
 * timestamps.
 */
final class JournalStatistics {
  private static final long NS_PER_S = 1_000_000_000L;
  private static final int GAPS_KEPT = 5;
  private static final int SESSIONS_SHOWN = 20;
  private static final double NS_PER_MS = 1e6;

  /** The idle time before the record with the given sequence number. */
  private record Gap(long sequence, long lengthNs) {
    Json json() {
      return new Json().put("beforeSequence", sequence).put("ns", lengthNs);
    }
  }

  /** The totals for one kind, epoch or session. */
  private static final class Tally {
    private long records;
    private long firstSequence;
    private long lastSequence;
    private long firstNs;
    private long lastNs;
    private long payloadBytes;

    private void add(RecordFlyweight record) {
      if (records == 0) {
        firstSequence = record.sequence();
        firstNs = record.timestampNs();
      }
      records++;
      lastSequence = record.sequence();
      lastNs = record.timestampNs();
      payloadBytes += record.payloadLength();
    }

    /**
     * Returns the mean number of records per second, or NaN if no time passed between the first and
     * last record.
     */
    double rate() {
      long spanNs = lastNs - firstNs;
      return spanNs <= 0 ? Double.NaN : (double) (records - 1) * NS_PER_S / spanNs;
    }

    String rateText() {
      return Double.isNaN(rate()) ? "-" : String.format(Locale.ROOT, "%,.1f", rate());
    }

    void print(Lines lines, String what) {
      lines.format(
          "%-32s %,12d records, %d to %d, %s a second",
          what, records, firstSequence, lastSequence, rateText());
    }

    Json json() {
      return new Json()
          .put("records", records)
          .put("firstSequence", firstSequence)
          .put("lastSequence", lastSequence)
          .put("firstTimestampNs", firstNs)
          .put("lastTimestampNs", lastNs)
          .put("payloadBytes", payloadBytes)
          .put("perSecond", rate());
    }
  }

  private final Tally all = new Tally();
  private final Map<RecordKind, Tally> kinds = new EnumMap<>(RecordKind.class);
  private final Map<Long, Tally> epochs = new TreeMap<>();
  private final Map<Long, Tally> sessions = new TreeMap<>();
  private final List<Gap> gaps = new ArrayList<>();
  private long leastPayload = Long.MAX_VALUE;
  private long greatestPayload;

  /** The number of records whose timestamp is earlier than that of the previous record. */
  private long stepsBack;

  private long second;
  private long inSecond;
  private long peakSecond;
  private long peak;

  void add(RecordFlyweight record) {
    if (all.records > 0) {
      onStep(record.sequence(), record.timestampNs() - all.lastNs);
    }
    all.add(record);
    kinds.computeIfAbsent(record.kind(), kind -> new Tally()).add(record);
    epochs.computeIfAbsent(record.epoch(), epoch -> new Tally()).add(record);
    if (record.sessionId() != 0) {
      sessions.computeIfAbsent(record.sessionId(), session -> new Tally()).add(record);
    }
    leastPayload = Math.min(leastPayload, record.payloadLength());
    greatestPayload = Math.max(greatestPayload, record.payloadLength());
    count(Math.floorDiv(record.timestampNs(), NS_PER_S));
  }

  private void onStep(long sequence, long stepNs) {
    if (stepNs < 0) {
      stepsBack++;
    }
    if (stepNs > 0 && (gaps.size() < GAPS_KEPT || stepNs > gaps.get(GAPS_KEPT - 1).lengthNs())) {
      gaps.add(new Gap(sequence, stepNs));
      gaps.sort(Comparator.comparingLong(Gap::lengthNs).reversed());
      if (gaps.size() > GAPS_KEPT) {
        gaps.remove(GAPS_KEPT);
      }
    }
  }

  private void count(long recordSecond) {
    if (recordSecond != second) {
      second = recordSecond;
      inSecond = 0;
    }
    inSecond++;
    if (inSecond > peak) {
      peak = inSecond;
      peakSecond = second;
    }
  }

  void print(Lines lines, long dataBytes, long diskBytes) {
    if (all.records == 0) {
      lines.print("no records");
      return;
    }
    lines.format(
        "records   %,d (sequences %d to %d)", all.records, all.firstSequence, all.lastSequence);
    lines.format("time      %s to %s", Timestamps.text(all.firstNs), Timestamps.text(all.lastNs));
    lines.format(
        "rate      %s a second, at most %,d in the second from %s",
        all.rateText(), peak, Timestamps.text(peakSecond * NS_PER_S));
    lines.format(
        "payload   %s, %d to %d bytes each, %.1f on average",
        Sizes.text(all.payloadBytes),
        leastPayload,
        greatestPayload,
        (double) all.payloadBytes / all.records);
    lines.format("journal   %s of data, %s on disk", Sizes.text(dataBytes), Sizes.text(diskBytes));
    if (stepsBack > 0) {
      lines.format("clock     %,d steps back", stepsBack);
    }
    for (Gap gap : gaps) {
      lines.format("gap       %,.3f ms before record %d", gap.lengthNs / NS_PER_MS, gap.sequence);
    }
    kinds.forEach((kind, tally) -> tally.print(lines, "kind      " + kind));
    epochs.forEach((epoch, tally) -> tally.print(lines, "epoch     " + epoch));
    sessions.entrySet().stream()
        .sorted(Comparator.comparingLong(entry -> -entry.getValue().records))
        .limit(SESSIONS_SHOWN)
        .forEach(entry -> entry.getValue().print(lines, sessionOrStream(entry.getKey())));
    int more = sessions.size() - SESSIONS_SHOWN;
    if (more > 0) {
      lines.format("sessions  %,d more with fewer records: see --json", more);
    }
  }

  /**
   * Returns the display label for the value of a record's session id field. In an output log, that
   * field identifies a stream or an owner instead of a session.
   */
  private String sessionOrStream(long id) {
    if (!kinds.containsKey(RecordKind.OUTPUT)) {
      return "session   " + id;
    }
    return id < 0 ? "stream    " + -id : "owner     " + id;
  }

  Json json(long dataBytes, long diskBytes) {
    return all.json()
        .put("peakPerSecond", peak)
        .put("peakSecondNs", peakSecond * NS_PER_S)
        .put("leastPayload", all.records == 0 ? 0 : leastPayload)
        .put("greatestPayload", greatestPayload)
        .put("dataBytes", dataBytes)
        .put("diskBytes", diskBytes)
        .put("clockStepsBack", stepsBack)
        .put("gaps", gaps.stream().map(Gap::json).toList())
        .put("kinds", Json.of(kinds, Tally::json))
        .put("epochs", Json.of(epochs, Tally::json))
        .put("sessions", Json.of(sessions, Tally::json));
  }
}
