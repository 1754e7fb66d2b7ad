package io.hotpair.engine.cli;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.watchdog.FileRegister;
import io.hotpair.engine.internal.watchdog.TestRegisters;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An unusable register must cause one clear error. The watchdog must never silently create a new
 * register.
 */
class RegisterErrorsTest {
  private static final int PAGE_LENGTH = 4096;
  private static final SortedSet<Integer> NODES = new TreeSet<>(List.of(0, 1));

  @TempDir private Path directory;
  private Path register;

  @BeforeEach
  void createRegister() {
    register = directory.resolve("register");
    TestRegisters.create(register, "hotpair", NODES);
  }

  @Test
  void shouldRefuseARegisterOfAnotherCluster() {
    assertRefused(
        watchdog("--set", "hotpair.cluster=other"), "belongs to cluster 'hotpair'", "'other'");
  }

  @Test
  void shouldRefuseToLeaveOutANodeThatTheRegisterNeeds() {
    try (FileRegister first = TestRegisters.open(register, "hotpair", NODES)) {
      assertTrue(first.compareAndSet(0, new View(1, 1, 1, List.of(new Member(1, 1))), List.of()));
    }
    assertRefused(
        watchdog("--set", "hotpair.nodes=0=127.0.0.1,7=127.0.0.1"),
        "lists nodes [0, 1], not [0, 7]",
        "needs node 1");
  }

  @Test
  @Tag("slow")
  void shouldRefuseAMissingRegister() throws IOException {
    Files.delete(register);
    CommandRun run = watchdog();
    assertEquals(1, run.exitCode(), run.toString());
    assertContains(run.err(), register + ": REGISTER_MISSING");
    assertTrue(Files.notExists(register), "no register was made");
  }

  @Test
  void shouldRefuseATornRegister() throws IOException {
    try (FileChannel channel = FileChannel.open(register, StandardOpenOption.WRITE)) {
      channel.truncate(PAGE_LENGTH + 100);
    }
    assertRefused(watchdog(), "no valid header", "corrupt", "empty hotpair.dir", "nothing is lost");
  }

  @Test
  void shouldRefuseARegisterWithBothSlotsDamaged() throws IOException {
    try (FileChannel channel = FileChannel.open(register, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), PAGE_LENGTH + 16);
      channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 2 * PAGE_LENGTH + 16);
    }
    assertRefused(watchdog(), "corrupt in both slots", "empty hotpair.dir", "nothing is lost");
  }

  @Test
  void shouldRefuseToCreateOverARegister() {
    assertRefused(watchdog("--create"), "exists already");
  }

  @Test
  void shouldRefuseARegisterThatAnotherWatchdogUses() {
    try (FileRegister other = TestRegisters.open(register, "hotpair", NODES)) {
      assertEquals("hotpair", other.cluster());
      assertRefused(watchdog(), "is in use");
    }
  }

  private CommandRun watchdog(String... options) {
    return CommandRun.of(
        List.of(
            "watchdog",
            "--set",
            "hotpair.dir=" + directory,
            "--set=hotpair.port.base=" + FreePorts.findBase()),
        options);
  }

  private void assertRefused(CommandRun run, String... words) {
    assertEquals(1, run.exitCode(), run.toString());
    assertEquals("", run.out());
    assertEquals(1, run.err().lines().count(), run.err());
    assertContains(run.err(), register.toString());
    assertContains(run.err(), words);
  }
}
