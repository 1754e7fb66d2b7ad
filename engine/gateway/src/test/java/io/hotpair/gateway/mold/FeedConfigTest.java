package io.hotpair.gateway.mold;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeedConfigTest {
  private final Settings valid =
      Settings.defaults()
          .with(Setting.FEED_STREAM, "trades")
          .with(Setting.FEED_DESTINATION, "239.1.1.1:30001");

  @ParameterizedTest
  @CsvSource({
    "FEED_STREAM, owner:7, are private",
    "FEED_STREAM, '', name of a public stream",
    "FEED_DESTINATION, 239.1.1.1, an address and a port",
    "FEED_REQUEST_RATE_MAX, 0, from 1 to",
    "FEED_REQUEST_NETWORKS, 10.1.0.0/33, '10.1.0.0/33'",
    "FEED_REQUEST_NETWORKS, 10.1/16, neither an address",
    "FEED_REQUEST_NETWORKS, localhost, neither an address"
  })
  void shouldRefuse(Setting setting, String value, String reason) {
    SettingsException refusal =
        assertThrows(SettingsException.class, () -> FeedConfig.of(valid.with(setting, value)));
    assertContains(refusal.getMessage(), setting.key(), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "10.1.255.9, true",
    "10.2.0.0, false",
    "192.0.2.7, true",
    "192.0.2.6, false",
    "fd00::9, true",
    "fe00::, false"
  })
  void shouldAllowOnlyTheListedNetworks(String address, boolean isAllowed) throws IOException {
    Settings settings =
        valid.with(Setting.FEED_REQUEST_NETWORKS, "10.1.0.0/16, 192.0.2.7 fd00::/8");
    assertEquals(isAllowed, FeedConfig.of(settings).allows(InetAddress.getByName(address)));
  }
}
