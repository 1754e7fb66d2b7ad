package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JitActivityTest {
  private static final long SECOND_NS = 1_000_000_000;

  @TempDir private Path process;

  @Test
  void shouldBeQuietOnlyAfterTheCompilersHaveBeenInactiveForAWhile() throws IOException {
    write(1, "C2 CompilerThre", 100);
    write(2, "java", 100);
    JitActivity jit = new JitActivity(List.of(process), 0);
    assertFalse(jit.isQuiet(SECOND_NS));

    write(3, "C1 CompilerThre", 20); // The JVM has started another compiler thread.
    assertFalse(jit.isQuiet(3 * SECOND_NS));
    assertFalse(jit.isQuiet(5 * SECOND_NS));

    write(1, "C2 CompilerThre", 102);
    write(2, "java", 700);
    assertTrue(jit.isQuiet(6 * SECOND_NS));
  }

  @Test
  void shouldNeverBeQuietIfTheThreadsCannotBeRead() {
    assertFalse(new JitActivity(List.of(process), 0).isQuiet(100 * SECOND_NS));
  }

  private void write(int thread, String name, long ticks) throws IOException {
    Path task = Files.createDirectories(process.resolve("task/" + thread));
    Files.writeString(
        task.resolve("stat"), thread + " (" + name + ") S 1 2 3 4 5 6 7 8 9 10 " + ticks + " 0 0");
  }
}
