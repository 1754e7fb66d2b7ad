package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding nodes to a register and removing them. */
class NodeListTest {
  private static final View VIEW = new View(7, 3, 1, List.of(new Member(1, 77), new Member(2, 78)));
  private static final Member FORMER = new Member(3, 79);

  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void create() {
    file = directory.resolve("register");
    TestRegisters.create(file, "demo", new TreeSet<>(List.of(1, 2, 3)));
    try (FileRegister register = open(file, 1, 2, 3)) {
      assertTrue(register.compareAndSet(0, VIEW, List.of(FORMER)));
    }
  }

  private static FileRegister open(Path register, Integer... nodeIds) {
    return TestRegisters.open(register, "demo", new TreeSet<>(List.of(nodeIds)));
  }

  private static String refusal(Path register, Integer... nodeIds) {
    return assertThrows(RegisterException.class, () -> open(register, nodeIds)).getMessage();
  }

  @Test
  void shouldKeepAllElseWhenNodesComeAndGo() {
    LastSeen seen = new LastSeen("boot", new Position(3, 500), new Position(3, 400), 7, 0);
    long clusterId;
    long id;
    try (FileRegister register = open(file, 1, 2, 3)) {
      register.note(1, seen);
      clusterId = register.clusterId();
      id = register.id();
    }
    try (FileRegister register = open(file, 0, 1, 2, 3, 9)) {
      assertEquals(new TreeSet<>(List.of(0, 1, 2, 3, 9)), register.nodeIds());
      assertEquals(seen, register.lastSeen(1));
      ClusterMetadata metadata = register.metadata();
      register.keep(metadata.with(List.of(registration(2), registration(9))));
    }
    try (FileRegister register = open(file, 1, 2, 3)) {
      assertEquals(new TreeSet<>(List.of(1, 2, 3)), register.nodeIds());
      assertEquals(List.of(registration(2)), register.metadata().registrations());
      assertEquals(seen, register.lastSeen(1));
      assertEquals(VIEW, register.read());
      assertEquals(List.of(FORMER), register.former());
      assertEquals(clusterId, register.clusterId());
      assertEquals(id, register.id());
      assertFalse(register.isMoved());
    }
  }

  private static ProcessRegistration registration(int nodeId) {
    StorageIdentity storage =
        new StorageIdentity("machine", "boot", "10.0.0.1", 1, nodeId, 1, false, "here");
    return new ProcessRegistration(new Member(nodeId, 1), storage);
  }

  @Test
  void shouldNotRemoveANeededNode() throws IOException {
    byte[] before = Files.readAllBytes(file);
    assertTrue(refusal(file, 0, 1, 3).contains("lists nodes [1, 2, 3], not [0, 1, 3]"));
    assertTrue(refusal(file, 0, 1, 3).contains("needs node 2"));
    assertTrue(refusal(file, 1, 2).contains("needs node 3"), "a node of a view before");
    assertEquals(-1, Arrays.mismatch(before, Files.readAllBytes(file)));
  }

  @Test
  void shouldNotChangeWhatMayBeACopy() throws IOException {
    Path copy = Files.copy(file, directory.resolve("copy"));
    assertTrue(refusal(copy, 1, 2, 3, 4).contains("it has been moved"));
    try (FileRegister register = open(copy, 1, 2, 3)) {
      register.takeOver(
          register.id() + 1,
          register.clusterId(),
          register.read(),
          register.former(),
          register.metadata());
    }
    try (FileRegister register = open(copy, 1, 2, 3, 4)) {
      assertFalse(register.isMoved());
    }
  }
}
