package io.hotpair.transport.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers may share memory while having separate pid namespaces. */
class SharedMemoryTest {
  private static final String[] OTHER_CONTAINER = {
    "unshare", "--pid", "--fork", "--mount-proc", "--kill-child"
  };

  @TempDir private Path base;

  /** The process in the other container. It starts a driver as a node does, and then exits. */
  static final class Neighbour {
    private Neighbour() {}

    public static void main(String[] arguments) {
      launch(Path.of(arguments[0])).close();
    }
  }

  private static MediaDriverLauncher launch(Path base) {
    return MediaDriverLauncher.launch(
        new MediaDriverContext()
            .name("node-3")
            .baseDirectory(base)
            .errorHandler(Throwable::printStackTrace));
  }

  @Test
  void shouldLeaveALivingDriverAloneWhosePidIsNotSeen() throws Exception {
    assumeTrue(
        Program.succeeds(OTHER_CONTAINER, "true"), "skipped: root only can number processes anew");
    try (MediaDriverLauncher driver = launch(base)) {
      List<String> neighbour = Program.java(List.of(), Neighbour.class, base).builder().command();
      Program.of(OTHER_CONTAINER, neighbour).expect(0);
      assertTrue(Files.exists(Path.of(driver.directory()).resolve("cnc.dat")));
    }
    assertEquals(List.of(), TestFiles.list(base).toList());
  }

  @Test
  void shouldRemoveWhatADeadProcessLeftWhoseNumberAnotherHasNow() throws IOException {
    long pid = ProcessHandle.current().pid();
    String name = "hotpair-" + System.getProperty("user.name") + "-node-3-" + pid + "-0123abcd";
    Path left = Files.createDirectory(base.resolve(name));
    Path lock = Files.createFile(base.resolve(name + ".lock"));
    launch(base).close();
    assertFalse(Files.exists(left));
    assertFalse(Files.exists(lock));
  }
}
