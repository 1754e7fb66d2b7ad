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
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks rule F1 on random histories of fills, cut connections, Logouts, resets and snapshots. The
 * service and the gateway's deliveries are the real ones.
 */
class ResetWalkTest {
  @Test
  void shouldDeliverEveryReportAndFlagEachRepeat() throws IOException {
    int repeats = 0;
    for (int seed = 1; seed <= 100; seed++) {
      try {
        repeats += new Walk(seed).run();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
    assertTrue(repeats > 100, "too few resets met unconfirmed reports: " + repeats);
  }

  private static final class Walk {
    private final SplittableRandom random;
    private final List<String> log = new ArrayList<>();
    private final ArrayDeque<String> wire = new ArrayDeque<>();
    private final TreeMap<Long, String> early = new TreeMap<>();
    private final Set<String> received = new HashSet<>();
    private final Set<String> confirmed = new HashSet<>();
    private final LogonAnswer bob;
    private FixServiceDriver served = FixServiceDriver.ready();
    private LogonAnswer alice;
    private FixSender sender;
    private Deliveries deliveries;
    private long expected = 1;
    private int repeats;

    Walk(int seed) {
      random = new SplittableRandom(seed);
      served.policy = new SessionPolicy(true, false, 120);
      logOn(1, "");
      say('D', "11=bid|55=5|54=1|38=1000|40=2|44=10|60=x|");
      bob = served.logOn("BOB", Kind.LOGON, 1);
    }

    int run() throws IOException {
      for (int step = 0; step < 150; step++) {
        switch (random.nextInt(14)) {
          case 0, 1, 2 -> fill();
          case 3 -> served.offer(Kind.TEST_DUE, alice.owner(), alice.connection(), "");
          case 4 -> served.offer(Kind.HEARTBEAT_DUE, alice.owner(), alice.connection(), "");
          case 5 -> reconnect();
          case 6 -> {
            collect();
            served = served.restored();
          }
          default -> {
            send(random.nextInt(8));
            receive(random.nextInt(8));
          }
        }
      }
      while (send(100) || !wire.isEmpty()) {
        receive(100);
      }
      assertEquals(
          log.stream()
              .map(text -> FixText.value(text, 17))
              .filter(Objects::nonNull)
              .collect(Collectors.toSet()),
          received);
      return repeats;
    }

    private void fill() {
      served.say(
          bob,
          "BOB",
          'D',
          served.next(bob),
          "11=" + served.next(bob) + "|55=5|54=2|38=1|40=2|44=10|60=x|");
    }

    private void say(char type, String fields) {
      served.say(alice, "ALICE", type, served.next(alice), fields);
    }

    private void reconnect() throws IOException {
      if (random.nextBoolean()) {
        say('5', "");
        if (random.nextBoolean()) {
          // Like a real engine, the counterparty may give up before it has reached the reply.
          send(Integer.MAX_VALUE);
          receive(random.nextInt(8));
          served.offer(Kind.CLOSED, alice.owner(), alice.connection(), "");
        }
      }
      if (random.nextBoolean()) {
        fill();
      }
      switch (random.nextInt(4)) {
        case 0 -> logOn(1, "141=Y|");
        case 1 -> {
          served.sleep(TimeUnit.DAYS.toNanos(1));
          logOn(1, "");
        }
        default -> logOn(served.next(alice), "");
      }
    }

    private void logOn(long number, String fields) {
      expected = number == 1 ? 1 : expected;
      wire.clear();
      early.clear();
      alice = served.logOn("ALICE", Kind.LOGON, number, "108=30|" + fields);
      sender = new FixSender("HOTPAIR", "ALICE");
      deliveries =
          new Deliveries(
              sender,
              alice,
              notice -> {
                assertContains(notice, "It requests message 1");
                assertEquals(1, expected, "only a lost Logon response looks like a reset");
              });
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
      for (;
          count < polls && !deliveries.isLoggedOut() && deliveries.next() < log.size();
          count++) {
        int at = (int) deliveries.next();
        for (int end = Math.min(log.size(), at + random.nextInt(1, 4)); at < end; at++) {
          deliveries.onOutput(DeliveriesTest.Said.of(at + 1, log.get(at)));
        }
        assertNull(deliveries.stopped());
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      sender.flush(Channels.newChannel(bytes));
      bytes
          .toString(StandardCharsets.US_ASCII)
          .replace('\1', '|')
          .replace("|8=FIX", "|\n8=FIX")
          .lines()
          .forEach(wire::add);
      return count > 0;
    }

    private void receive(int limit) {
      for (int i = 0; i < limit && !wire.isEmpty(); i++) {
        String message = wire.poll();
        long number = Long.parseLong(FixText.value(message, 34));
        assertTrue(number >= expected || message.contains("|43=Y|"), message);
        if (number > expected && early.isEmpty()) {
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
      String execution = FixText.value(message, 17);
      if (execution != null && !received.add(execution)) {
        repeats++;
        assertContains(message, "|97=Y|");
        assertFalse(confirmed.contains(execution), message);
      } else if (message.contains("|35=4|")) {
        expected = Long.parseLong(FixText.value(message, 36));
      } else if (message.contains("|35=1|")) {
        say('0', "112=" + FixText.value(message, 112) + "|");
        confirmed.addAll(received);
      }
    }
  }
}
