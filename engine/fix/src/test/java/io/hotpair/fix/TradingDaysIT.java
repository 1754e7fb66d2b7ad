package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.ConfigError;
import quickfix.SystemTime;
import quickfix.field.PossResend;
import quickfix.field.TimeInForce;
import quickfix.fix44.NewOrderSingle;

/**
 * QuickFIX/J initiators with each kind of reset trade for three days, while processes are killed.
 */
class TradingDaysIT {
  private static final int ORDERS = 200;
  private static final Await WAIT = FixGatewayIT.WAIT;

  @TempDir private Path directory;

  /** The ExecTypes that each of a scheduled trader's orders must have had. */
  private final Map<String, String> expected = new HashMap<>();

  private ShiftedClock clock;
  private int lastId;

  @AfterEach
  void restoreClock() {
    SystemTime.setTimeSource(null);
  }

  /** The gateway's clock does not move, so the initiators must not check its SendingTime. */
  private Counterparty scheduled(String compId, PairProcesses pair, String reset)
      throws ConfigError {
    return Counterparty.with(
        compId,
        pair.port,
        directory,
        "CheckLatency=N",
        "NonStopSession=N",
        "StartTime=08:00:00",
        "EndTime=17:00:00",
        reset);
  }

  @Test
  void shouldTradeEachOrderOnceAndDeliverEachFill() throws Exception {
    Instant midnight = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    clock = new ShiftedClock(directory);
    clock.set(midnight);
    SystemTime.setTimeSource(clock);
    // A message may be in flight while the clock jumps by hours.
    try (PairProcesses pair =
            new PairProcesses(
                directory,
                ShiftedClock.class,
                "-Dfix.daily.resets=ALICE",
                "-Dfix.day.end=22:00",
                "-Dfix.day.orders.expire=true",
                "-Dfix.sending.time.tolerance.s=86400");
        Counterparty daily = scheduled("ALICE", pair, "ResetOnLogon=N");
        Counterparty onLogon = scheduled("BOB", pair, "ResetOnLogon=Y");
        Counterparty onLogout = scheduled("CAROL", pair, "ResetOnLogout=Y");
        Counterparty never =
            Counterparty.with("DAVE", pair.port, directory, "CheckLatency=N", "HeartBtInt=5")) {
      List<Counterparty> traders = List.of(daily, onLogon, onLogout);
      for (int day = 1; day <= 3; day++) {
        open(midnight, traders);
        trade(pair, traders, onLogon);
        passNight(midnight, pair, traders, never);
        midnight = midnight.plus(Duration.ofDays(1));
      }
      open(midnight, traders);

      assertEquals(Collections.nCopies(9, "0F"), List.copyOf(never.orders.values()));
      assertEquals(0, never.repeats.get());
      for (Counterparty trader : traders) {
        assertEquals(
            List.of(),
            trader.surprises.stream()
                .filter(text -> !text.contains("|35=5|") || text.contains("too low"))
                .toList());
      }
    }
  }

  private void open(Instant midnight, List<Counterparty> traders) {
    clock.set(midnight.plus(Duration.ofHours(9)));
    WAIT.until("all are logged on", () -> traders.stream().allMatch(Counterparty::isLoggedOn));
    awaitReports(traders);
  }

  private void trade(PairProcesses pair, List<Counterparty> traders, Counterparty onLogon)
      throws Exception {
    int logons = onLogon.logons.get();
    for (int i = 1; i <= ORDERS; i++) {
      sendFromEach(traders, Counterparty.limitOrder(++lastId, lastId % 2 == 0, 10), "0F");
      if (i == ORDERS / 4) {
        pair.killPrimary();
      }
      if (i == ORDERS / 2) {
        WAIT.until(
            "the new primary trades",
            () -> onLogon.orders.containsKey(Integer.toString(lastId - 40)));
        pair.killGateway();
      }
    }
    // ResetOnLogon empties the initiator's store, so the application must resend its open requests.
    WAIT.until("BOB is back", () -> onLogon.logons.get() > logons);
    for (int id = lastId - ORDERS + 1; id <= lastId; id++) {
      if (!onLogon.orders.containsKey(Integer.toString(id))) {
        NewOrderSingle order = Counterparty.limitOrder(id, id % 2 == 0, 10);
        order.getHeader().setField(new PossResend(true));
        onLogon.send(order);
      }
    }
    awaitReports(traders);
  }

  /**
   * Each trader leaves one order that is filled overnight, and a better one that expires before.
   */
  private void passNight(
      Instant midnight, PairProcesses pair, List<Counterparty> traders, Counterparty seller)
      throws Exception {
    NewOrderSingle lasting = Counterparty.limitOrder(++lastId, true, 5);
    lasting.set(new TimeInForce(TimeInForce.GOOD_TILL_CANCEL));
    sendFromEach(traders, lasting, "0");
    sendFromEach(traders, Counterparty.limitOrder(++lastId, true, 6), "0");
    awaitReports(traders);
    expected.put(Integer.toString(lastId - 1), "0F");
    expected.put(Integer.toString(lastId), "0C");

    clock.set(midnight.plus(Duration.ofHours(18)));
    WAIT.until("all have left", () -> traders.stream().noneMatch(Counterparty::isLoggedOn));
    clock.set(midnight.plus(Duration.ofHours(23)));
    int reports = seller.executions.size() + 2 * traders.size();
    for (int i = 0; i < traders.size(); i++) {
      seller.send(Counterparty.limitOrder(++lastId, false, 5));
    }
    WAIT.until("the night's fills", () -> seller.executions.size() == reports);
    pair.killPrimary();
  }

  private void sendFromEach(List<Counterparty> traders, NewOrderSingle order, String reports)
      throws Exception {
    expected.put(order.getClOrdID().getValue(), reports);
    for (Counterparty trader : traders) {
      trader.send(order);
    }
  }

  private void awaitReports(List<Counterparty> traders) {
    for (Counterparty trader : traders) {
      WAIT.until(
          () ->
              "the reports of trader "
                  + traders.indexOf(trader)
                  + ": "
                  + trader.orders
                  + trader.surprises,
          () -> expected.equals(trader.orders));
    }
  }

  @Test
  void shouldResetANewYorkScheduleOnBothSidesOfEachClockChange() throws Exception {
    ZoneId zone = ZoneId.of("America/New_York");
    clock = new ShiftedClock(directory);
    clock.set(ZonedDateTime.now(zone).plusDays(1).with(LocalTime.NOON).toInstant());
    SystemTime.setTimeSource(clock);
    try (PairProcesses pair =
            new PairProcesses(
                directory,
                ShiftedClock.class,
                "-Dfix.daily.resets=ALICE",
                "-Dfix.day.end=17:00 America/New_York",
                "-Dfix.sending.time.tolerance.s=0");
        Counterparty alice =
            Counterparty.with(
                "ALICE",
                pair.port,
                directory,
                "CheckLatency=N",
                "NonStopSession=N",
                "StartTime=17:05:00",
                "EndTime=16:55:00",
                "TimeZone=America/New_York")) {
      Instant change = Instant.ofEpochMilli(clock.getTime()).plus(Duration.ofDays(3));
      for (int changes = 0; changes < 2; changes++) {
        change = zone.getRules().nextTransition(change).getInstant();
        for (int day = -1; day <= 1; day++) {
          ZonedDateTime end = change.atZone(zone).plusDays(day).with(LocalTime.of(17, 0));
          WAIT.until("she is logged on", alice::isLoggedOn);
          clock.set(end.toInstant());
          WAIT.until("she has left", () -> !alice.isLoggedOn());
          clock.set(end.plusMinutes(6).toInstant());
          WAIT.until(alice.surprises::toString, alice::isLoggedOn);
          sendFromEach(List.of(alice), Counterparty.limitOrder(++lastId, true, 5), "0");
          awaitReports(List.of(alice));
        }
      }
      assertEquals(
          List.of(), alice.surprises.stream().filter(text -> text.contains("too low")).toList());
    }
  }
}
