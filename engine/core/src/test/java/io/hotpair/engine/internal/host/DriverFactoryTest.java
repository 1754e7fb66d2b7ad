package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import java.util.BitSet;
import net.openhft.affinity.Affinity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriverFactoryTest {
  @Test
  void shouldRefuseAMissingCoreBeforeTheDriverStarts() {
    BitSet own = Affinity.getAffinity();
    Settings settings =
        Settings.defaults()
            .with(Setting.CPU_RECEIVER, own.nextSetBit(0))
            .with(Setting.CPU_SENDER, 1023);
    DriverFactory factory = Host.of(settings).driver();

    String message =
        assertThrows(SettingsException.class, () -> factory.forNode(0, Throwable::printStackTrace))
            .getMessage();

    assertTrue(message.startsWith("hotpair.cpu.sender = '1023'"), message);
    assertEquals(own, Affinity.getAffinity());
  }

  @ParameterizedTest
  @CsvSource({
    "shared, false, true",
    "shared, true, true",
    "dedicated, false, true",
    "dedicated, true, false"
  })
  void shouldGiveANodesDriverThreadsOnlyIfItHasACore(
      String threads, boolean hasCore, boolean isInvoked) {
    Settings settings =
        Settings.defaults()
            .with(Setting.THREADS, threads)
            .with(Setting.CPU_SENDER, hasCore ? Affinity.getAffinity().nextSetBit(0) : -1);

    try (var driver = Host.of(settings).driver().forNode(0, Throwable::printStackTrace)) {
      assertEquals(isInvoked, driver.isInvoked());
    }
  }
}
