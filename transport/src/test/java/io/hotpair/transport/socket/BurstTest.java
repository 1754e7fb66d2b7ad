package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a stream's bursts yield to losses and to other streams. */
class BurstTest {
  private static final int MTU = 1408;

  private final ByteBuffer term = ByteBuffer.allocateDirect(1 << 17).order(ByteOrder.LITTLE_ENDIAN);
  private final List<String> sent = new ArrayList<>();
  private int room;

  @BeforeEach
  void fillTheTerm() {
    for (int at = 0; at + MTU <= term.capacity(); at += MTU) {
      term.putInt(at, MTU);
    }
  }

  private Burst burstOf(String name) {
    Burst.Stream stream =
        new Burst.Stream() {
          @Override
          public void offerNext() {}

          @Override
          public boolean send(Burst burst) {
            return room-- > 0 && sent.add(name);
          }
        };
    return new Burst(stream, MTU, 0);
  }

  private ByteBuffer datagram(int index) {
    return term.limit((index + 1) * MTU).position(index * MTU);
  }

  /** Sends a backlog's first burst, and returns its number of datagrams. */
  private int longestAt(Burst burst, long nowNs) {
    burst.beginsWith(datagram(0), nowNs); // the first datagram may leave by itself
    if (!burst.beginsWith(datagram(0), nowNs)) {
      return 1;
    }
    while (burst.add(datagram(burst.count()))) {
      // add() does the work
    }
    int count = burst.count();
    burst.clear();
    return count;
  }

  @Test
  void shouldGiveAFullSocketsRoomToTheOldestBurst() {
    Bursts bursts = new Bursts(true);
    Burst busy = burstOf("busy");
    bursts.onBegun(busy);
    bursts.onBegun(burstOf("other"));

    for (int turn = 0; turn < 2; turn++) {
      room = 1;
      assertEquals(1, bursts.send());
      if (turn == 0) {
        bursts.onBegun(busy);
      }
    }

    assertEquals(List.of("busy", "other"), sent);
  }

  @Test
  void shouldHalveTheBurstsOnceForEachWait() {
    Burst burst = burstOf("a");
    assertEquals(44, longestAt(burst, 0));

    burst.onFullSocket(0);
    burst.onFullSocket(0);

    assertEquals(22, longestAt(burst, 0));
  }

  @Test
  void shouldPauseIfThePathDropsEveryBurstHoweverRareTheyAre() {
    Burst burst = burstOf("a");
    List<Integer> lengths = new ArrayList<>();
    for (int second = 0; second < 20; second++) {
      long nowNs = TimeUnit.SECONDS.toNanos(second);
      lengths.add(longestAt(burst, nowNs));
      burst.onLoss(nowNs);
      burst.onLoss(nowNs); // a repeated NAK
    }

    assertEquals(List.of(44, 12, 4, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 1, 1, 1, 1, 1), lengths);
  }

  @Test
  void shouldNotPauseForOneBadMoment() {
    Burst burst = burstOf("a");
    for (int round = 0; round < 2; round++) {
      long nowNs = round * 5L * Burst.GROWTH_INTERVAL_NS;
      while (longestAt(burst, nowNs) > 1) {
        burst.onLoss(nowNs);
      }
      for (int step = 1; step < 5; step++) {
        assertEquals(1 + step, longestAt(burst, nowNs + step * Burst.GROWTH_INTERVAL_NS));
      }
    }
  }

  @Test
  void shouldBeginOnlyWithALongDatagramThatHasASuccessor() {
    Burst burst = burstOf("a");
    int end = term.capacity();

    assertTrue(burst.beginsWith(datagram(0).position(MTU / 2 - 1), 0));
    assertFalse(burst.beginsWith(datagram(0).position(MTU / 2), 0));
    assertFalse(burst.beginsWith(term.limit(end).position(end - MTU), 0));
    term.putInt(MTU, 0);
    assertFalse(burst.beginsWith(datagram(0), 0));
  }

  @Test
  void shouldGrowOnceInAnIntervalAndIgnoreTheLossOfLoneDatagrams() {
    Burst burst = burstOf("a");
    while (longestAt(burst, 0) > 1) {
      burst.onLoss(0);
    }
    assertFalse(burst.beginsWith(datagram(0), 0));
    assertEquals(2, longestAt(burst, Burst.GROWTH_INTERVAL_NS));
    assertEquals(2, longestAt(burst, 2 * Burst.GROWTH_INTERVAL_NS - 1));

    Burst other = burstOf("b");
    other.beginsWith(datagram(0), 0);
    other.add(datagram(0));
    other.clear();
    other.onLoss(0);
    assertEquals(44, longestAt(other, 0));
  }

  @Test
  void shouldLetADatagramLeaveByItselfNowAndThen() {
    Burst burst = burstOf("a");

    assertTrue(burst.beginsWith(datagram(0), Burst.LONE_INTERVAL_NS - 1));
    assertFalse(burst.beginsWith(datagram(0), Burst.LONE_INTERVAL_NS));
    assertTrue(burst.beginsWith(datagram(0), Burst.LONE_INTERVAL_NS));
  }
}
