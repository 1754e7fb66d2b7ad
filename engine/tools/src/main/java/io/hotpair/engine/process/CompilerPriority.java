package io.hotpair.engine.process;

import com.sun.jna.Function;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Lowers the priority of the JVM's optimizing compiler (C2). After a start, C2 is busy for tens of
 * seconds. Where cores are scarce, each network hop would otherwise wait behind it for a time
 * slice.
 *
 * <p>The JVM's own option, {@code CompilerThreadPriority}, does not help. It also slows the quick
 * compiler (C1), which a cold process needs urgently.
 */
@NullMarked
public final class CompilerPriority {
  /**
   * Leaves C2 a tenth of a normal thread's share. A lower priority would be unsafe, because C2
   * briefly holds locks that other threads need.
   */
  static final int NICE_INCREMENT = 10;

  private static final Path THREADS = Path.of("/proc/self/task");
  private static final String THREAD_NAME = "C2 CompilerThre"; // Linux keeps 15 characters
  private static final int PRIO_PROCESS = 0;

  private CompilerPriority() {}

  /** Lowers the priority of this process's C2 threads. Does nothing if that is not possible. */
  public static void lower() {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        if (isCompiler(thread)) {
          lower(Integer.parseInt(thread.getFileName().toString()));
        }
      }
    } catch (IOException | LinkageError e) {
      // Without /proc or JNA, the process only answers more slowly while it is cold.
    }
  }

  /** On Linux, each thread has its own nice value, which the kernel limits to 19. */
  private static void lower(int threadId) {
    int nice = libc("getpriority").invokeInt(new Object[] {PRIO_PROCESS, threadId});
    libc("setpriority").invokeInt(new Object[] {PRIO_PROCESS, threadId, nice + NICE_INCREMENT});
  }

  private static Function libc(String name) {
    return Function.getFunction(Platform.C_LIBRARY_NAME, name);
  }

  static boolean isCompiler(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).startsWith(THREAD_NAME);
    } catch (IOException e) {
      return false; // The thread has ended.
    }
  }
}
