package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.fix.FixOperation.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TradingDaysTest {
  private static final Instant LOGON = Instant.parse("2027-03-13T12:00:00Z");

  private static long ns(Instant time) {
    return TimeUnit.SECONDS.toNanos(time.getEpochSecond());
  }

  @ParameterizedTest
  @CsvSource({
    "17:00, America/New_York",
    "02:30, America/New_York",
    "01:30, America/New_York",
    "00:00, America/Santiago",
    "23:30, Europe/London",
    "02:15, Australia/Lord_Howe",
    "22:00, Asia/Tokyo"
  })
  void shouldAgreeWithTheZoneForThreeYears(LocalTime end, ZoneId zone) {
    TradingDays days = TradingDays.of(end, zone, LOGON);
    LocalDate first = LocalDate.ofInstant(LOGON, zone).minusDays(1);
    for (LocalDate day : first.datesUntil(first.plusYears(3)).toList()) {
      long startNs = ns(day.atTime(end).atZone(zone).toInstant());
      long endNs = ns(day.plusDays(1).atTime(end).atZone(zone).toInstant());
      for (long timeNs : List.of(startNs, (startNs + endNs) / 2, endNs - 1)) {
        assertEquals(
            List.of(startNs, endNs),
            List.of(days.startNs(timeNs), days.endNs(timeNs)),
            day.toString());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 22", "6, 21"})
  void shouldExpireOrdersOfAnUnbrokenConnectionByTheZoneFromVersion6(int version, int summerHour) {
    FixServiceDriver served = FixServiceDriver.ready(version);
    served.sleep(ns(LOGON));
    served.policy = new SessionPolicy(false, true, 120);
    TradingDays days = TradingDays.of(LocalTime.of(17, 0), ZoneId.of("America/New_York"), LOGON);
    LogonAnswer alice = served.logOn("ALICE", Kind.LOGON, 1, "108=30|20000=" + days.text() + "|");
    served.sleep(TimeUnit.DAYS.toNanos(3));
    int hash = served.snapshotHash();
    served = served.restored();
    assertEquals(hash, served.snapshotHash());

    served.say(alice, "ALICE", 'D', 2, "11=a|55=5|54=1|38=1|40=2|44=10|60=x|");
    assertEquals(
        ns(Instant.parse("2027-03-16T" + summerHour + ":00:00Z")),
        served.known(alice).orders.get("a").expiryNs);
  }
}
