package io.hotpair.engine.internal.host;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Sites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteSettingsTest {
  private static final Settings HOSTS =
      Settings.defaults()
          .with(Setting.CHANNEL, "unicast")
          .with(Setting.NODES, "0=10.1.0.1,1=10.1.0.2,5=10.2.0.1")
          .with(Setting.WATCHDOGS, "10.1.0.3,10.2.0.3");

  @Test
  void shouldPlaceNodesAndWatchdogs() {
    Sites sites =
        SiteSettings.of(HOSTS.with(Setting.SITES, "ld4=watchdog-0  1 0 ,fr-2 = 5 watchdog-1"));

    assertEquals(0b11, sites.named("ld4").nodes());
    assertEquals("fr-2", sites.of(ProcessIds.watchdog(1)).name());
    assertEquals(1, sites.of(5).neededMembers());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a = 0 1 watchdog-0, b = 5                | add watchdog-1
          a = 0 1 watchdog-0, b = 1 5 watchdog-1   | names '1' twice
          a = 0 1 watchdog-0, b = 2 watchdog-1     | names '2'
          a = 0 1 watchdog-0 b = 5 watchdog-1      | must have two sites
          a = 0 1 watchdog-0, a = 5 watchdog-1     | must have two sites
          a = 0 watchdog-0, b = 1, c = 5 watchdog-1 | must have two sites
          a = 0 1 5 watchdog-0, b = watchdog-1     | gives b no node
          """)
  void shouldNameAMistake(String text, String expected) {
    assertContains(refusal(HOSTS.with(Setting.SITES, text)), expected);
  }

  @Test
  void shouldRefuseMulticast() {
    assertContains(
        refusal(
            HOSTS
                .with(Setting.CHANNEL, "multicast")
                .with(Setting.SITES, "a = 0 1 watchdog-0, b = 5 watchdog-1")),
        "hotpair.channel = unicast");
  }

  private static String refusal(Settings settings) {
    return assertThrows(SettingsException.class, () -> SiteSettings.of(settings)).getMessage();
  }
}
