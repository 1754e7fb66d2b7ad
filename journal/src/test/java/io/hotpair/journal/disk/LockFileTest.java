package io.hotpair.journal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A journal's lock holds whatever else happens in its process. */
@Tag("slow")
class LockFileTest {
  @TempDir private Path directory;

  /** Another process, which takes a plain POSIX lock. */
  public static final class Intruder {
    public static void main(String[] arguments) throws IOException {
      try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
        System.out.print(file.tryLock() == null ? "refused" : "locked");
      }
    }
  }

  private String intrude(Path lock) {
    return Program.java(List.of(), Intruder.class, lock).expect(0);
  }

  @Test
  @SuppressWarnings("try")
  void shouldSurviveAnAttemptFromAnotherClassLoader() throws Exception {
    Path file = directory.resolve("LOCK");
    URL[] code = {LockFile.class.getProtectionDomain().getCodeSource().getLocation()};
    Function<String, RuntimeException> refusal = IllegalStateException::new;
    try (LockFile lock = LockFile.acquire(file, refusal);
        URLClassLoader other = new URLClassLoader(code, ClassLoader.getPlatformClassLoader())) {
      Method acquire =
          other
              .loadClass(LockFile.class.getName())
              .getMethod("acquire", Path.class, Function.class);
      var thrown =
          assertThrows(InvocationTargetException.class, () -> acquire.invoke(null, file, refusal));
      assertEquals(Long.toString(ProcessHandle.current().pid()), thrown.getCause().getMessage());
      assertEquals("refused", intrude(file));
    }
    assertEquals("locked", intrude(file));
  }

  @Test
  void shouldSurviveACopyOfTheDirectoryInTheSameProcess() throws IOException {
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      assertTrue(Files.readAllBytes(journal.lockFile()).length > 0);
      assertEquals("refused", intrude(journal.lockFile()));
    }
    assertEquals("locked", intrude(directory.resolve("LOCK")));
  }
}
