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
}
