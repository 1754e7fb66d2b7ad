package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsCommandTest {

  private static final int MOST_OF_A_MANUAL = 32;

  private static String settings(String... options) {
    String[] arguments = Arrays.copyOf(new String[] {"settings"}, options.length + 1);
    System.arraycopy(options, 0, arguments, 1, options.length);
    CommandRun run = CommandRun.of(arguments);
    assertEquals(0, run.exitCode(), run.err());
    return run.out();
  }

  @Test
  void shouldListTheCommonlyChangedSettings() {
    String listed = settings();
    long count = Arrays.stream(Setting.values()).filter(one -> !one.reason().isEmpty()).count();
    assertTrue(count <= MOST_OF_A_MANUAL, count + " settings are too many for a manual");
    assertEquals(count, listed.lines().filter(line -> line.startsWith("hotpair.")).count());
    assertTrue(listed.contains("\nhotpair.mtu = 1408\n"), listed);
    assertFalse(listed.contains(Setting.RING_SIZE.key() + " ="), listed);
  }

  @Test
  void shouldListAllIfAsked() {
    String listed = settings("--all");
    for (Setting setting : Setting.values()) {
      assertTrue(listed.contains(setting.key() + " = " + setting.defaultValue()), setting.key());
    }
  }

  @Test
  void shouldReportARepeatedKeyOnce(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a"), "hotpair.dir=/old\nhotpair.dir=/none");
    CommandRun run = CommandRun.of("status", "--config", file.toString());
    assertEquals(1, run.err().split("hotpair.dir more than once", -1).length - 1, run.err());
  }
}
