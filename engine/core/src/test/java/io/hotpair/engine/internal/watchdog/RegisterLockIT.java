package io.hotpair.engine.internal.watchdog;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.testing.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the register's lock from a second process. A file lock belongs to the whole process, so any
 * thread can release it by accident.
 */
class RegisterLockIT {
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(0, 1));

  @TempDir private Path directory;

  @Test
  void shouldKeepOtherProcessesOutWhileThisOneReadsCopiesAndOpensItsFile() throws Exception {
    Path file = directory.resolve("register");
    TestRegisters.create(file, "demo", NODES);
    try (FileRegister register = TestRegisters.open(file, "demo", NODES)) {
      Files.copy(file, directory.resolve("copy"));
      assertThrows(RegisterException.class, () -> TestRegisters.open(file, "demo", NODES));
      String refusal = openElsewhere(file);
      assertContains(refusal, "in use", "process " + ProcessHandle.current().pid());
      assertEquals(NODES, register.nodeIds());
    }
    assertEquals("opened", openElsewhere(file));
  }

  private static String openElsewhere(Path file) {
    Program.Result result = Program.java(List.of(), RegisterLockIT.class, file).run();
    assertEquals(0, result.exitCode(), result.err());
    return result.out();
  }

  /** The entry point of the second process. */
  public static void main(String[] arguments) {
    try (FileRegister register = TestRegisters.open(Path.of(arguments[0]), "demo", NODES)) {
      System.out.print(register.cluster().equals("demo") ? "opened" : "another one");
    } catch (RegisterException e) {
      System.out.print(e.getMessage());
    }
  }
}
