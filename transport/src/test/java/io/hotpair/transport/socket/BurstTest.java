package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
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

  private int longestAt(Burst burst, long nowNs) {
    burst.clear();
    while (burst.add(datagram(burst.count()), nowNs)) {
      // add() does the work
    }
    return burst.count();
  }

  @Test
  void shouldGiveAFullSocketsRoomToTheOldestBurst() {
    Bursts bursts = new Bursts();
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
  void shouldPauseIfThePathDropsEvenTheShortestBursts() {
    Burst burst = burstOf("a");
    for (int loss = 0; loss < 10; loss++) {
      burst.onLoss(0);
    }
    long nowNs = Burst.GROWTH_INTERVAL_NS;
    assertEquals(2, longestAt(burst, nowNs), "one bad moment causes no pause");

    burst.onLoss(nowNs);
    burst.onLoss(nowNs + 1);

    assertEquals(1, longestAt(burst, nowNs + Burst.PAUSE_NS));
    assertEquals(2, longestAt(burst, nowNs + Burst.PAUSE_NS + Burst.GROWTH_INTERVAL_NS));
  }
}
