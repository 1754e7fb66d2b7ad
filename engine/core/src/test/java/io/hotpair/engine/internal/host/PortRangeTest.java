package io.hotpair.engine.internal.host;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.SettingsException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortRangeTest {
  @Test
  void shouldReadARangeOrUseTheDefault() {
    assertEquals(new PortRange(12_000, 19_999), PortRange.parse(" 12000 - 19999 "));
    assertEquals(new PortRange(20_000, 31_999), PortRange.parse(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"12000", "2000-1999", "80-2000", "60000-70000", "a-b"})
  void shouldRefuseAnythingElseByName(String text) {
    String message = assertFails(SettingsException.class, () -> PortRange.parse(text));
    assertTrue(message.startsWith("HOTPAIR_PORTS='" + text + "'"), message);
  }

  @Test
  void shouldSearchOnlyWithinTheRange() throws IOException {
    int base = PortSearch.findBase(2).orElseThrow();
    PortRange range = new PortRange(base, base + 199);
    assertEquals(OptionalInt.empty(), PortSearch.findBase(3, range));
    try (DatagramSocket taken = new DatagramSocket(base + 99)) {
      assertEquals(OptionalInt.of(taken.getLocalPort() + 1), PortSearch.findBase(1, range));
      assertEquals(OptionalInt.empty(), PortSearch.findBase(2, range));
    }
  }
}
