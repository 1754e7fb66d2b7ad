package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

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
  void shouldReportOnceWhatHasNoEffect() {
    CommandRun run =
        CommandRun.of("status", "--set", "hotpair.slice.us=0", "--set", "hotpair.dir=/none");
    assertEquals(1, run.err().split("hotpair.slice.us has no effect: ", -1).length - 1, run.err());
  }
}
