package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.process.CommandException;
import io.hotpair.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchTest {
  @TempDir private Path directory;

  /** A child process that creates a scratch during shutdown, as a run after Ctrl-C does. */
  static final class Ending {
    public static void main(String[] arguments) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> create(Path.of(arguments[0]))));
    }

    private static void create(Path parent) {
      try {
        Scratch.create(parent, "late");
      } catch (CommandException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  @Test
  void shouldHaveDirectoriesForSystemsWithAPathAmongTheirSettings() {
    try (Scratch scratch = Scratch.create(directory, "hotpair with {hotpair.key.file=/a/b}")) {
      assertEquals(directory.toAbsolutePath(), scratch.directory().getParent());
    }
  }

  @Test
  void shouldLeaveNothingBehindWhenProcessIsEnding() throws Exception {
    Path parent = Files.createDirectory(directory.resolve("parent"));
    Path output = directory.resolve("out");
    try (ChildProcess child =
        ChildProcess.start(
            "child",
            ChildJava.command(List.of(), Ending.class.getName(), List.of(parent.toString())),
            output)) {
      ProcessHandle.of(child.pid()).ifPresent(process -> process.onExit().join());
    }
    assertEquals("stopped before all runs were made", Files.readString(output).strip());
    assertEquals(List.of(), TestFiles.list(parent).toList());
  }
}
