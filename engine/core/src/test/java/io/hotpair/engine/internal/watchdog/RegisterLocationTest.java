package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.host.StorageIdentityReader;
import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.StorageIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a register records its storage identity and detects being opened elsewhere. */
class RegisterLocationTest {
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void create() {
    file = directory.resolve("a/register");
    FileRegister.create(file, "demo", NODES, FileRegister.finder("10.0.0.1", false));
  }

  private static FileRegister open(Path path) {
    return FileRegister.open(path, "demo", NODES, FileRegister.finder("10.0.0.1", false));
  }

  /**
   * Opens the register as if on the given host and boot, and returns whether it counts as moved.
   */
  private boolean isMovedOn(String machineId, String bootId, String address, boolean isSingle) {
    try (FileRegister register =
        FileRegister.open(
            file,
            "demo",
            NODES,
            (path, id) -> {
              StorageIdentity storage = StorageIdentityReader.read(path, address, id, isSingle);
              return new StorageIdentity(
                  machineId,
                  bootId,
                  address,
                  storage.fileSystem() + bootId.hashCode(),
                  storage.inode(),
                  id,
                  isSingle,
                  "");
            })) {
      return register.isMoved();
    }
  }

  @Test
  void shouldHaveIdsOfItsOwnThatStay() {
    Path other = directory.resolve("b/register");
    TestRegisters.create(other, "demo", NODES);
    try (FileRegister one = open(file);
        FileRegister two = open(other)) {
      assertNotEquals(0, one.clusterId());
      assertNotEquals(one.clusterId(), two.clusterId());
      assertNotEquals(one.id(), two.id());
    }
    long clusterId;
    long id;
    try (FileRegister register = open(file)) {
      clusterId = register.clusterId();
      id = register.id();
      assertNotEquals(0, id);
      assertEquals(0, id >>> 32, "moves");
    }
    try (FileRegister register = open(file)) {
      assertEquals(clusterId, register.clusterId());
      assertEquals(id, register.id());
      assertFalse(register.isMoved(), "an ordinary restart");
    }
  }

  @Test
  void shouldNotCountAsMovedWhenItsDirectoryIsRenamed() throws IOException {
    Files.move(directory.resolve("a"), directory.resolve("renamed"));
    try (FileRegister register = open(directory.resolve("renamed/register"))) {
      assertFalse(register.isMoved());
    }
  }

  private static void takeOver(FileRegister register, long after) {
    long next = Ballot.above(Math.max(after, register.id()), 0, register.draw());
    register.takeOver(
        next, register.clusterId(), register.read(), register.former(), register.metadata());
  }

  @Test
  void shouldKnowThatItIsACopyUntilAnOperatorConfirmsIt() throws IOException {
    Path copy = Files.copy(file, directory.resolve("copy"));
    Path second = Files.copy(file, directory.resolve("second"));
    long id;
    try (FileRegister register = open(copy)) {
      assertTrue(register.isMoved());
    }
    try (FileRegister register = open(copy)) {
      assertTrue(register.isMoved(), "opened twice is not confirmed");
      id = register.id();
      takeOver(register, 0);
      assertFalse(register.isMoved());
      assertTrue(register.id() > id);
    }
    try (FileRegister register = open(copy);
        FileRegister other = open(second);
        FileRegister original = open(file)) {
      assertFalse(register.isMoved());
      assertFalse(original.isMoved());
      assertEquals(id, original.id());
      assertEquals(original.clusterId(), register.clusterId());
      takeOver(other, register.id());
      assertNotEquals(register.id(), other.id());
      assertTrue(other.id() >>> 32 >= register.id() >>> 32, "the later one counts");
    }
  }

  @Test
  void shouldCountAsMovedOnAnotherHostButNotAfterAReboot() {
    assertFalse(isMovedOn(machineId(), "boot 2", "10.0.0.1", false));
    assertFalse(isMovedOn("", "boot 2", "10.0.0.1", false), "another container on that host");
    assertTrue(isMovedOn("clone", "boot 3", "10.0.0.1", false));
    assertFalse(isMovedOn("", "boot 3", "10.0.0.1", false), "a refused place is not kept");
    assertTrue(isMovedOn("", "boot 4", "10.0.0.2", false));
  }

  private String machineId() {
    return StorageIdentityReader.read(file, "", 0, false).machineId();
  }

  @Test
  void shouldFollowASingleAttachVolume() {
    assertFalse(isMovedOn(machineId(), "boot 2", "10.0.0.1", true), "the platform changed");
    assertFalse(isMovedOn("other", "boot 9", "10.0.0.9", true));
    assertTrue(isMovedOn("third", "boot 9b", "10.0.0.8", false), "it does not say so any more");
  }
}
