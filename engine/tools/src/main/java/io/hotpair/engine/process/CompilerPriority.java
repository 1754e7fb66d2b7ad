package io.hotpair.engine.process;

import com.sun.jna.Function;
import com.sun.jna.Platform;
import io.hotpair.engine.internal.warmup.CompilerThreads;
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

  private static final int PRIO_PROCESS = 0;

  private CompilerPriority() {}

  /** Lowers the priority of this process's C2 threads. Does nothing if that is not possible. */
  public static void lower() {
    try {
      CompilerThreads.ids().forEach(CompilerPriority::lower);
    } catch (LinkageError e) {
      // Without JNA, the process only answers more slowly while it is cold.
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
}
