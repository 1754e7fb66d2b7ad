package io.hotpair.engine.internal.watchdog;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a register of format 2 is migrated to format 3 without loss. */
class RegisterMigrationTest {
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  /**
   * The pages of a register that a watchdog wrote during a failover, without their trailing zeros.
   */
  private static final List<String> PAGES =
      List.of(
          "de3102bb2300000000484f54504e54520200000007000000686f7470616972020000000000000001",
          "d0d0ace7310000000800000000000000030000000000000002000000000000000100000000010000"
              + "000100000099cc1592a201",
          "156cc0a23d0000000900000000000000040000000000000002000000000000000100000000020000"
              + "0000000000756b1692a20100000100000099cc1592a201");

  private static final Member NODE_0 = new Member(0, 1797747272565L);
  private static final Member NODE_1 = new Member(1, 1797747231897L);
  private static final View VIEW = new View(4, 2, 1, List.of(NODE_0, NODE_1));

  @TempDir private Path directory;
  private Path file;
  private byte[] old;

  @BeforeEach
  void store() throws IOException {
    file = directory.resolve("register");
    old = new byte[3 * 4096];
    for (int i = 0; i < PAGES.size(); i++) {
      byte[] page = HexFormat.of().parseHex(PAGES.get(i));
      System.arraycopy(page, 0, old, i * 4096, page.length);
    }
    Files.write(file, old);
  }

  private FileRegister open() {
    return TestRegisters.open(file, "hotpair", NODES);
  }

  @Test
  void shouldKeepTheViewAndGetIdsAndAHome() throws IOException {
    long clusterId;
    long id;
    try (FileRegister register = open()) {
      assertEquals(VIEW, register.read());
      assertEquals(List.of(), register.former());
      assertEquals(
          new ClusterMetadata(
              NODE_0.incarnation(),
              null,
              List.of(),
              0,
              -1,
              0,
              Timeline.ROOT,
              LastLoss.NONE,
              SiteState.STEADY),
          register.metadata());
      assertFalse(register.isMoved());
      clusterId = register.clusterId();
      id = register.id();
      assertNotEquals(0, clusterId);
      assertNotEquals(0, id);
    }
    try (FileRegister register = open()) {
      assertEquals(clusterId, register.clusterId());
      assertEquals(id, register.id());
      assertEquals(VIEW, register.read());
      assertFalse(register.isMoved());
    }
    assertEquals(old.length, Files.size(file), "or an earlier release takes it for damaged");
    assertEquals(3, Files.readAllBytes(file)[16]);
  }

  @Test
  void shouldCountTheIncarnationsOfFormerMembers() throws IOException {
    ByteBuffer slot = RegisterLayout.body(4096).putLong(99).putLong(7).putLong(4).putInt(0);
    slot.put((byte) 1).putInt(1).putInt(0).putLong(5).putInt(1).putInt(1).putLong(8);
    RegisterLayout.seal(slot).get(old, 4096, 4096);
    Files.write(file, old);
    try (FileRegister register = open()) {
      assertEquals(new View(7, 4, 0, List.of(new Member(0, 5)), true), register.read());
      assertEquals(List.of(new Member(1, 8)), register.former());
      assertEquals(8, register.metadata().lastIncarnation());
    }
  }

  @Test
  void shouldRecoverFromAMigrationInterruptedAtAnyLength() throws IOException {
    open().close();
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length <= whole.length; length += 1024) {
      Files.write(file, old);
      Files.write(directory.resolve("register.new"), Arrays.copyOf(whole, length));
      try (FileRegister register = open()) {
        assertEquals(VIEW, register.read());
        assertFalse(register.isMoved());
      }
    }
  }

  @Test
  void shouldLeaveTheOldFileIntactWhenTheNewOneCannotBeCreated() throws IOException {
    Path obstacle = Files.createDirectory(directory.resolve("register.new"));
    assertFails(RegisterException.class, this::open, file.toString());
    assertArrayEquals(old, Files.readAllBytes(file));
    Files.delete(obstacle);
    try (FileRegister register = open()) {
      assertEquals(VIEW, register.read());
    }
  }

  @Test
  void shouldNotTouchTheRegisterOfAnotherCluster() throws IOException {
    assertThrows(RegisterException.class, () -> TestRegisters.open(file, "other", NODES));
    assertArrayEquals(old, Files.readAllBytes(file));
  }

  @Test
  void shouldShutOutAWatchdogOfTheOldReleaseThatHasJustOpenedTheOldFile() throws IOException {
    try (FileChannel opened = FileChannel.open(file);
        FileRegister register = open()) {
      assertEquals(VIEW, register.read());
      ByteBuffer header = RegisterLayout.buffer(4096);
      RegisterFile.readFully(opened, header, 0);
      assertEquals(3, header.getInt(16), "it reads a format that it does not know");
    }
  }

  @Test
  void shouldLeaveItAloneWhileAWatchdogOfTheOldReleaseRunsWithIt() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      assertTrue(channel.lock().isValid(), "as the old release locks it");
      assertFails(RegisterException.class, this::open, "is in use");
      assertArrayEquals(old, Files.readAllBytes(file));
    }
  }
}
