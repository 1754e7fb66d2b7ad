package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MtuSettingTest {
  private static Settings unsigned() {
    return Settings.defaults().with(Setting.KEY_FILE, "");
  }

  private static Host host(int mtu) {
    return Host.of(unsigned().with(Setting.MTU, mtu));
  }

  @Test
  void shouldSendDatagramsOfTheLengthThatTheSettingsSay() {
    assertEquals(8192, host(8192).topology().mtuLength());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 256, 1500, 65_536})
  void shouldNameTheSettingThatCannotBeUsed(int mtu) {
    String why = assertThrows(SettingsException.class, () -> host(mtu)).getMessage();
    assertTrue(why.contains("hotpair.mtu") && why.contains(String.valueOf(mtu)), why);
  }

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
  void shouldDefaultToALargeMtuOnlyOnLoopback(Setting setting, String value, int length) {
    Settings settings = unsigned().with(setting, value);
    assertEquals(length, Host.of(settings).topology().mtuLength());
  }
}
