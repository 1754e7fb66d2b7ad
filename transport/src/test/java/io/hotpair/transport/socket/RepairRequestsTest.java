package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairRequestsTest {
  private static final long MS = 1_000_000;
  private static final int MTU = 1408;
  private static final int GAP = 100 * MTU;

  private final RepairRequests repairs = new RepairRequests(MTU);

  @Test
  void shouldRequestAGapInFullOnlyOnceInTwoRoundTrips() {
    assertEquals(GAP, repairs.onNak(0, GAP, 0));
    assertEquals(MTU, repairs.onNak(0, GAP, 5 * MS));
    repairs.onDatagram(0, MTU, 8 * MS);
    assertEquals(MTU, repairs.onNak(MTU, GAP - MTU, 9 * MS), "the rest is probably in flight");
    repairs.onDatagram(MTU, MTU, 17 * MS);
    assertEquals(GAP - 2 * MTU, repairs.onNak(2 * MTU, GAP - 2 * MTU, 17 * MS));
    assertEquals(GAP, repairs.onNak(2 * GAP, GAP, 17 * MS), "another gap");
  }

  @ParameterizedTest
  @CsvSource({"96, true", "1408, false"})
  void shouldSuspectTheMtuOnlyIfJustSmallDatagramsArrive(int length, boolean expected) {
    boolean isSuspected = false;
    for (long nowNs = 0; nowNs <= RepairRequests.HOPELESS_NS; nowNs += 10 * MS) {
      assertFalse(isSuspected);
      repairs.onNak(0, GAP, nowNs);
      isSuspected = repairs.onDatagram(GAP, length, nowNs);
    }
    assertEquals(expected, isSuspected);
  }

  @Test
  void shouldNotSuspectTheMtuAfterAnOutage() {
    for (int i = 0; i < 100; i++) {
      repairs.onNak(0, GAP, 10 * MS * i);
    }
    for (int i = 0; i < 100; i++) {
      assertFalse(repairs.onDatagram(GAP, 96, 1_000 * MS));
    }
  }
}
