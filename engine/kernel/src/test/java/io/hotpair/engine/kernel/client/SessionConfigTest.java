package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionConfigTest {
  private final UnsafeBuffer told = new UnsafeBuffer(new byte[4 + 4 * Integer.BYTES]);

  private SessionConfig read(int timeoutMs, int length) {
    told.putInt(4, 16);
    told.putInt(8, 600);
    told.putInt(12, timeoutMs);
    told.putInt(16, 2_000);
    return SessionConfig.read(told, 4, length);
  }

  @ParameterizedTest
  @CsvSource({"30000, 500000000", "100, 25000000"})
  void shouldSendKeepAlivesOftenEnoughForTheSessionTimeout(int timeoutMs, long intervalNs) {
    long longestNs = ClientTimings.withResendAfter(1).keepAliveNs();
    assertEquals(intervalNs, read(timeoutMs, 16).keepAliveIntervalNs(longestNs));
    assertEquals(
        new SessionConfig(16, 600, timeoutMs * 1_000_000L, 2_000_000, 0), read(timeoutMs, 16));
  }

  @Test
  void shouldDecodeTheShorterMessageOfEarlierReleases() {
    assertEquals(new SessionConfig(16, 600, Integer.MAX_VALUE * 1_000_000L, 0, 0), read(1, 8));
    assertEquals(new SessionConfig(16, 600, 30_000_000_000L, 0, 0), read(30_000, 12));
  }
}
