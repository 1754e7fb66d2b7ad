package io.hotpair.journal.disk;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jna.Function;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeFileTest {
  @TempDir private Path directory;

  @BeforeEach
  void requireSystem() {
    assumeTrue(NativeFile.isSupported(), "skipped: only Linux has native files");
  }

  @Test
  void shouldNameAFileThatIsNotThere() {
    Path missing = directory.resolve("missing");
    assertFails(IOException.class, () -> NativeFile.open(missing), missing + ": [2] ");
    assertTrue(Files.notExists(missing), "and does not make it");
  }

  /** A profiler's signal handler may set errno. This test's handler is a function that fails. */
  @Test
  void shouldNotMistakeAStrayErrorNumberForADiskError() throws IOException {
    int windowChanged = 28;
    Path path = Files.write(directory.resolve("profiled"), new byte[1000]);
    Pointer thread = libc("pthread_self").invokePointer(new Object[0]);
    Pointer former = libc("signal").invokePointer(new Object[] {windowChanged, libc("isatty")});
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicInteger signals = new AtomicInteger();
    CompletableFuture<Void> profiler =
        CompletableFuture.runAsync(() -> {
          while (!isOver.get()) {
            libc("pthread_kill").invokeInt(new Object[] {thread, windowChanged});
            signals.incrementAndGet();
          }
        });
    try {
      for (int i = 0; i < 50 || (signals.get() < 1_000 && !profiler.isDone()); i++) {
        try (NativeFile file = NativeFile.open(path)) {
          file.force();
        }
      }
    } finally {
      isOver.set(true);
      profiler.join();
      libc("signal").invokePointer(new Object[] {windowChanged, former});
    }
  }

  private static Function libc(String name) {
    return Function.getFunction("c", name);
  }

  @Test
  void shouldOpenAFileWhateverItsName() throws IOException {
    Path path = Files.write(directory.resolve("a file, 100 %"), new byte[1000]);
    try (NativeFile file = NativeFile.open(path)) {
      assertDoesNotThrow(file::force);
    }
  }

  @Test
  void shouldKnowNoLimitOfAFileSystemThatCountsNoInodes() {
    assertEquals(-1, NativeFile.freeInodes(Path.of("/proc")));
  }
}
