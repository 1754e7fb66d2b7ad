package io.hotpair.engine.internal.host;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchdogHostsTest {
  /** Addresses from a range reserved for documentation, which no host has. */
  private static final String ELSEWHERE = "192.0.2.3, 192.0.2.4";

  private static Settings settings(String watchdogs) {
    return Settings.defaults()
        .with(Setting.CHANNEL, "unicast")
        .with(Setting.PORT_BASE, 21_000)
        .with(Setting.WATCHDOGS, watchdogs);
  }

  private static List<String> hosts(Settings settings) {
    return WatchdogHosts.of(settings).stream()
        .map(each -> each.getHostString() + " " + each.getPort())
        .toList();
  }

  @Test
  void shouldFallBackToTheSingleHostSetting() {
    Settings one = settings("").with(Setting.WATCHDOG_HOST, "10.0.0.9");
    assertEquals(List.of("10.0.0.9 21050"), hosts(one));
    assertEquals(0, WatchdogHosts.own(one));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10.0.0.3, 10.0.0.4           | [10.0.0.3 21050, 10.0.0.4 21050]",
        "10.0.0.3:7000,watch.example  | [10.0.0.3 7000, watch.example 21050]",
        "127.0.0.1, 127.0.0.1         | [127.0.0.1 21050, 127.0.0.1 21051]",
        "fd00::1, [fd00::2]:7000      | [fd00::1 21050, [fd00::2] 7000]"
      })
  void shouldReadHostsAndPorts(String text, String expected) {
    assertEquals(expected, hosts(settings(text)).toString());
  }

  @Test
  void shouldFindItsOwnByTheAddressesOfThisHost() {
    assertEquals(2, WatchdogHosts.own(settings(ELSEWHERE + ", 127.0.0.1")));
    assertEquals(
        "127.0.0.1",
        Host.ofWatchdog(settings(ELSEWHERE + ", 127.0.0.1"))
            .topology()
            .ownWatchdog()
            .getHostString());
  }

  @Test
  void shouldRequireAnIndexWhenAddressesAreAmbiguous() {
    Settings twice = settings("127.0.0.1, 127.0.0.1");
    assertEquals(1, WatchdogHosts.own(twice.with(Setting.WATCHDOG_ID, 1)));
    for (Settings unclear : List.of(twice, settings(ELSEWHERE))) {
      assertFails(SettingsException.class, () -> WatchdogHosts.own(unclear), "hotpair.watchdog.id");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10.0.0.3,               | see ''",
        "10.0.0.3:0              | see '10.0.0.3:0'",
        "10.0.0.3:70000          | see '10.0.0.3:70000'",
        "10.0.0.3:7, 10.0.0.3:7  | twice"
      })
  void shouldRejectAnInvalidList(String text, String named) {
    assertFails(
        SettingsException.class,
        () -> WatchdogHosts.of(settings(text)),
        "hotpair.watchdogs",
        named);
  }
}
