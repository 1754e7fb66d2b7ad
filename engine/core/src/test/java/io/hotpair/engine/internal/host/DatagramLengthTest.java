package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatagramLengthTest {
  @ParameterizedTest
  @CsvSource({
    "CHANNEL, multicast, 32768",
    "CHANNEL, unicast, 32768",
    "MTU, 1408, 1408",
    "INTERFACE, 10.0.0.1, 1408",
    "NODES, '0=127.0.0.1,1=10.0.0.2', 1408",
    "NODES, '0=127.0.0.1,1=127.example', 1408",
    "OBSERVERS, 2=10.0.0.5, 1408",
    "WATCHDOG_HOST, 10.0.0.3, 1408"
  })
  void shouldBeLongByItselfOnlyWhereNothingLeavesTheHost(
      Setting setting, String value, int length) {
    Settings settings = Settings.defaults().with(Setting.KEY_FILE, "").with(setting, value);
    assertEquals(length, Host.of(settings).topology().mtuLength());
  }
}
