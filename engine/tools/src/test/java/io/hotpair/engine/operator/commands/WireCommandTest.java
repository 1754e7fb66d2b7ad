package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests invalid arguments. {@code UpgradeIT} tests the command against a running watchdog. */
class WireCommandTest {
  @TempDir private Path directory;

  private void assertRefused(String without, String why) {
    CommandRun run =
        CommandRun.of("wire", "5", "--without", without, "--set", "hotpair.dir=" + directory);
    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains(why), run.err());
  }

  @Test
  void shouldRejectInvalidArguments() {
    assertRefused("1,b", "'b' is not a process");
    assertRefused("32", "'32' is not a process");
    assertRefused("watchdog-10", "'watchdog-10' is not a process");
    assertRefused("1,watchdog-1", "has no register. Run this on the watchdog's host");
  }
}
