package io.hotpair.fix;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.fix.FixOperation.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks a drop copy's reports on random histories that are rolled back at any point, also during a
 * recovery. The service and the gateway's deliveries are the real ones.
 */
class LossWalkTest {
  private static final Pattern VOID = Pattern.compile("ExecID from (\\d+) to (\\d+) is void");

  @Test
  void shouldDeliverEveryKeptReportAndNameEveryVoidOne() throws IOException {
    int refusals = 0;
    int voided = 0;
    for (int seed = 1; seed <= Integer.getInteger("fix.seeds", 60); seed++) {
      Walk walk = new Walk(seed);
      try {
        voided += walk.run();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
      refusals += walk.refusals;
    }
    assertTrue(refusals > 20, "too few Logon responses were too low: " + refusals);
    assertTrue(voided > 100, "too few void reports were received: " + voided);
  }

  /** When a counterparty restarts its numbers. */
  private enum Resets {
    NEVER,
    DAILY,
    AT_LOGON
  }

  private static final class Walk {
    private final SplittableRandom random;
    private final Resets resets;
    private final boolean sendsNextExpected;
    private final List<String> log = new ArrayList<>();
    private final ArrayDeque<String> wire = new ArrayDeque<>();
    private final TreeMap<Long, String> early = new TreeMap<>();

    /** The ClOrdID of each ExecID. */
    private final Map<Long, String> received = new HashMap<>();

    private final Map<Long, Long> voidRanges = new HashMap<>();
    private final Set<Long> neverRepeated = new HashSet<>();
    private FixServiceDriver served = FixServiceDriver.ready();
    private FixServiceDriver kept;
    private int keptOutputs;
    private LogonAnswer bob;
    private LogonAnswer audit;
    private FixSender sender;

    /** Null while there is no connection. */
    private Deliveries deliveries;

    private long expected = 1;
    private long next = 1;
    private int orders;
    private int logons;
    private int refusals;

    Walk(int seed) {
      random = new SplittableRandom(seed);
      resets = List.of(Resets.values()).get(seed % 3);
      sendsNextExpected = seed % 2 == 0;
      served.policy = new SessionPolicy(resets == Resets.DAILY, false, 120);
      logOn();
      bob = served.logOn("BOB", Kind.LOGON, 1);
      keep();
    }

    /** Returns the number of void reports. */
    int run() throws IOException {
      for (int step = 0; step < 150; step++) {
        switch (random.nextInt(16)) {
          case 0, 1, 2, 3 -> trade();
          case 4 -> served.offer(Kind.TEST_DUE, audit.owner(), audit.connection(), "");
          case 5, 6 -> logOn();
          case 7, 8 -> keep();
          case 9 -> lose();
          default -> {
            send(random.nextInt(12));
            receive(random.nextInt(12));
          }
        }
      }
      int logonsBefore = logons;
      for (int attempt = 0; attempt == 0 || deliveries == null; attempt++) {
        // The jumps must pass those of the lost history, which made at most one for each Logon.
        assertTrue(attempt <= logonsBefore + 1, "it never gets in");
        logOn();
        while (send(100) || !wire.isEmpty()) {
          receive(100);
        }
      }
      return check();
    }

    private int check() {
      Map<Long, String> real = new HashMap<>();
      log.stream().filter(text -> text.startsWith("35=8|")).forEach(text -> note(text, real));
      int all = received.size();
      voidRanges.forEach((from, to) -> received.keySet().removeIf(id -> id >= from && id <= to));
      assertEquals(real, received);
      return all - received.size();
    }

    /** Returns whether the report is a repeat. */
    private static boolean note(String report, Map<Long, String> reports) {
      String order = FixText.value(report, 11);
      String earlier = reports.put(Long.valueOf(FixText.value(report, 17)), order);
      assertTrue(earlier == null || earlier.equals(order), "a reused ExecID: " + report);
      return earlier != null;
    }

    private void trade() {
      String terms = "|55=5|54=" + random.nextInt(1, 3) + "|38=1|40=2|44=10|60=x|";
      served.say(bob, "BOB", 'D', served.next(bob), "11=" + ++orders + terms);
    }

    private void keep() {
      collect();
      served = served.restored();
      kept = served.restored();
      keptOutputs = log.size();
    }

    private void lose() {
      collect();
      log.subList(keptOutputs, log.size()).clear();
      if (resets == Resets.NEVER && !log.toString().contains("lost operations")) {
        neverRepeated.addAll(received.keySet());
      }
      served = kept.afterLosing(served);
      disconnect();
      bob = served.logOn("BOB", Kind.LOGON, 1, "108=30|141=Y|");
    }

    private void disconnect() {
      deliveries = null;
      wire.clear();
      early.clear();
    }

    private void logOn() {
      disconnect();
      if (resets == Resets.AT_LOGON || (resets == Resets.DAILY && random.nextInt(6) == 0)) {
        served.sleep(resets == Resets.DAILY ? TimeUnit.DAYS.toNanos(1) : 0);
        expected = 1;
        next = 1;
      }
      String fields =
          (resets == Resets.AT_LOGON ? "141=Y|" : "")
              + (sendsNextExpected ? "789=" + expected + "|" : "");
      logons++;
      long number = next++;
      audit = served.logOn("AUDIT", Kind.DROP_COPY_LOGON, number, "108=30|" + fields);
      assertEquals("", audit.refusal());
      if (audit.next() <= number) {
        served.say(audit, "AUDIT", '4', audit.next(), "43=Y|122=x|123=Y|36=" + next + "|");
      }
      sender = new FixSender("HOTPAIR", "AUDIT");
      deliveries = new Deliveries(sender, audit, notice -> {});
      deliveries.resumeAt(sendsNextExpected ? expected : -1);
    }

    private void collect() {
      served.take().stream()
          .filter(text -> text.startsWith("0 "))
          .forEach(text -> log.add(text.substring(text.indexOf("35="))));
    }

    /** Like a subscriber, it may read beyond the point at which the gateway wants to seek. */
    private boolean send(int polls) throws IOException {
      collect();
      int count = 0;
      for (; count < polls && deliveries != null && deliveries.next() < log.size(); count++) {
        int at = (int) deliveries.next();
        for (int end = Math.min(log.size(), at + random.nextInt(1, 4)); at < end; at++) {
          deliveries.onOutput(DeliveriesTest.Said.of(at + 1, log.get(at)));
        }
        assertNull(deliveries.stopped());
        assertFalse(deliveries.isLoggedOut());
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      sender.flush(Channels.newChannel(bytes));
      String text = bytes.toString(StandardCharsets.US_ASCII).replace('\1', '|');
      text.replace("|8=FIX", "|\n8=FIX").lines().forEach(wire::add);
      return count > 0;
    }

    private void receive(int limit) {
      for (int i = 0; i < limit && !wire.isEmpty(); i++) {
        String message = wire.poll();
        long number = Long.parseLong(FixText.value(message, 34));
        boolean isLogon = message.contains("|35=A|");
        if (number < expected && !message.contains("|43=Y|")) {
          assertTrue(isLogon && !sendsNextExpected, message);
          refusals++;
          disconnect();
          return;
        }
        if (number > expected && early.isEmpty() && !(isLogon && sendsNextExpected)) {
          deliveries.again(expected, 0);
        }
        early.put(number, message);
        while (early.containsKey(expected)) {
          take(early.get(expected++));
        }
        early.headMap(expected).clear();
      }
    }

    private void take(String message) {
      Matcher range = VOID.matcher(message);
      if (range.find()) {
        voidRanges.merge(Long.valueOf(range.group(1)), Long.valueOf(range.group(2)), Math::max);
      } else if (message.contains("|35=8|") && note(message, received)) {
        assertContains(message, "|97=Y|");
        assertFalse(neverRepeated.contains(Long.valueOf(FixText.value(message, 17))), message);
      } else if (message.contains("|35=4|")) {
        expected = Long.parseLong(FixText.value(message, 36));
      } else if (message.contains("|35=1|")) {
        served.say(audit, "AUDIT", '0', next++, "112=" + FixText.value(message, 112) + "|");
      }
    }
  }
}
