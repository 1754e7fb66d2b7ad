package io.hotpair.engine.internal.watchdog;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogWarmUpTest {
  @TempDir private Path directory;

  private Path register() {
    return directory.resolve("register");
  }

  @Test
  void shouldReplaceThePrimaryAgainAndAgainAndLeaveTheRegisterAlone() throws IOException {
    TestRegisters.create(register(), "demo", new TreeSet<>(Set.of(0, 1)));
    byte[] before = Files.readAllBytes(register());
    Set<Path> filesBefore = files();
    View last = WatchdogWarmUp.run(register(), new WatchdogTimings(), Long.MAX_VALUE);
    // The first start, and for each failover an admission and a new primary.
    assertEquals(1 + 2 * WatchdogWarmUp.FAILOVERS, last.version());
    assertArrayEquals(before, Files.readAllBytes(register()));
    assertEquals(filesBefore, files());
  }

  private Set<Path> files() {
    return TestFiles.list(directory).collect(Collectors.toSet());
  }

  @Test
  void shouldWarmUpAfterBeingKilledInAWarmUp() throws IOException {
    Files.writeString(directory.resolve("register.rehearsal"), "half a register");
    assertEquals(3, WatchdogWarmUp.run(register(), new WatchdogTimings(), 0).version());
  }

  @Test
  void shouldNameTheFileThatItCannotWrite() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "no directory");
    assertFails(
        RegisterException.class,
        () -> WatchdogWarmUp.run(file.resolve("register"), new WatchdogTimings(), 0),
        "register.rehearsal");
  }
}
