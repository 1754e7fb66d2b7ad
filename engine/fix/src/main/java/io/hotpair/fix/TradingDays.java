package io.hotpair.fix;

import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXValue;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * When trading days end. A gateway resolves its time zone into instants, and sends them with each
 * Logon. The nodes therefore agree, whatever zone data their JDKs have.
 *
 * @param anchorsNs the end of some day, followed by the first end after each change of the clocks.
 *     All other days last 24 hours.
 */
record TradingDays(List<Long> anchorsNs) {
  /** The Logon field with the anchors, in seconds. Only a gateway can set it. */
  static final int TAG = 20_000;

  private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

  /** Three years of a zone with daylight saving. */
  private static final int MAX_ANCHORS = 8;

  private static final int MAX_DAYS = 4 * 366;
  private static final Pattern TEXT =
      Pattern.compile("\\d{1,10}(,\\d{1,10}){0," + (MAX_ANCHORS - 1) + "}");

  /** Returns days of 24 hours, one of which ends at this time. */
  static TradingDays endingAt(long endNs) {
    return new TradingDays(List.of(Math.floorMod(endNs, DAY_NS)));
  }

  /** Returns the days of a zone, from the day before yesterday. */
  static TradingDays of(LocalTime end, ZoneId zone, Instant now) {
    LocalDate first = LocalDate.ofInstant(now, zone).minusDays(2);
    List<Long> anchors = new ArrayList<>();
    long previousNs = 0;
    for (int day = 0; day < MAX_DAYS && anchors.size() < MAX_ANCHORS; day++) {
      long endNs =
          TimeUnit.SECONDS.toNanos(first.plusDays(day).atTime(end).atZone(zone).toEpochSecond());
      if (day == 0 || endNs - previousNs != DAY_NS) {
        anchors.add(endNs);
      }
      previousNs = endNs;
    }
    return new TradingDays(List.copyOf(anchors));
  }

  /** Returns the days that a Logon names, or null if an older gateway has sent it. */
  static @Nullable TradingDays of(FIXMessage logon) {
    FIXValue value = logon.valueOf(TAG);
    if (value == null || !TEXT.matcher(value).matches()) {
      return null;
    }
    return new TradingDays(
        Arrays.stream(value.toString().split(","))
            .map(seconds -> TimeUnit.SECONDS.toNanos(Long.parseLong(seconds)))
            .toList());
  }

  /** Returns the value of the field {@link #TAG}. */
  String text() {
    return anchorsNs.stream()
        .map(anchor -> Long.toString(TimeUnit.NANOSECONDS.toSeconds(anchor)))
        .collect(Collectors.joining(","));
  }

  /** Returns the start of the day that has this time. */
  long startNs(long timeNs) {
    int index = anchorAt(timeNs);
    long startNs = timeNs - Math.floorMod(timeNs - anchorsNs.get(index), DAY_NS);
    return isShifted(index, startNs) ? startNs - DAY_NS : startNs;
  }

  /** Returns the end of the day that has this time. */
  long endNs(long timeNs) {
    int index = anchorAt(timeNs);
    long endNs = startNs(timeNs) + DAY_NS;
    return isShifted(index, endNs) ? anchorsNs.get(index + 1) : endNs;
  }

  private int anchorAt(long timeNs) {
    int index = 0;
    while (index + 1 < anchorsNs.size() && anchorsNs.get(index + 1) <= timeNs) {
      index++;
    }
    return index;
  }

  /** Returns whether the next anchor replaces this regular end. */
  private boolean isShifted(int index, long endNs) {
    return index + 1 < anchorsNs.size() && anchorsNs.get(index + 1) - endNs < DAY_NS / 2;
  }
}
