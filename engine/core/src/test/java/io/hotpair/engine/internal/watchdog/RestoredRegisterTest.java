package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.protocol.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredRegisterTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | ''                                   | '' | [0, 1, 2]
          0 | ''                                   | b  | [0, 1, 2]
          0 | a = 0 1 watchdog-0, b = 2 watchdog-1 | '' | [0, 1]
          1 | a = 0 1 watchdog-0, b = 2 watchdog-1 | '' | []
          0 | a = 0 1 watchdog-0, b = 2 watchdog-1 | a  | [0, 1]
          0 | a = 0 1 watchdog-0, b = 2 watchdog-1 | b  | []
          1 | a = 0 1 watchdog-0, b = 2 watchdog-1 | b  | [2]
          1 | a = 0 1 watchdog-1, b = 2 watchdog-0 | a  | [0, 1]
          0 | a = 0 1 watchdog-0 watchdog-1, b = 2 | b  | [2]
          """)
  void shouldGiveOnlyOneWatchdogAViewOfOneSite(
      int watchdogId, String sites, String site, String members) throws IOException {
    Settings settings =
        Settings.defaults()
            .with(Setting.CLUSTER, "demo")
            .with(Setting.DIR, directory)
            .with(Setting.CHANNEL, "unicast")
            .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1,2=127.0.0.1")
            .with(Setting.WATCHDOGS, "127.0.0.1,127.0.0.1")
            .with(Setting.WATCHDOG_ID, watchdogId)
            .with(Setting.SITES, sites);

    RestoredRegister.create(WatchdogSettings.read(settings), 7, 1, site);

    try (FileRegister register =
        TestRegisters.open(
            directory.resolve("register"), "demo", new TreeSet<>(List.of(0, 1, 2)))) {
      assertEquals(
          members, register.read().members().stream().map(Member::nodeId).toList().toString());
    }
  }
}
