package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTokenTest {
  @ParameterizedTest
  @ValueSource(longs = {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE})
  void shouldCarryAllBitsWithoutASpace(long token) {
    String text = HistoryToken.text(token);
    assertTrue(text.matches("[!-u]{10}"), text);
    assertEquals(OptionalLong.of(token), HistoryToken.parse(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "TEST", "uuuuuuuuuu", "!!!!!!!!!v", "!!!! !!!!!"})
  void shouldRefuseOtherText(String text) {
    assertEquals(OptionalLong.empty(), HistoryToken.parse(text));
  }

  @Test
  void shouldTellAnotherOutputsTokenFromThatOfALostHistory() {
    long current = 50_000_000_000_000_000L;
    for (long epoch : new long[] {0, 1, current, current + 30_000_000_000_000L}) {
      long token = HistoryToken.ofOutput(-5, 7, epoch);
      assertFalse(HistoryToken.isOfAnotherOutput(token, -5, 7, current));
      assertTrue(HistoryToken.isOfAnotherOutput(token, -5, 8, current));
      assertFalse(HistoryToken.isOfAnotherOutput(token, -5, 8, 0), "the epoch is unknown");
    }
  }

  @Test
  void shouldKeepTheEncodingThatClientsHaveStored() {
    long epoch = 30_271_450_000_012L;
    long token = HistoryToken.ofOutput(-5, 1_000, epoch);
    assertEquals("9laGu.W3J%", HistoryToken.text(token));
    assertEquals(epoch, HistoryToken.epochOf(token, -5, 1_000));
    assertNotEquals(epoch, HistoryToken.epochOf(token, -5, 1_001));
    assertNotEquals(epoch, HistoryToken.epochOf(token, -4, 1_000));
  }
}
