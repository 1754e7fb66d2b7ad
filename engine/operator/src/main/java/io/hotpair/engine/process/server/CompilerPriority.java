package io.hotpair.engine.process.server;

import com.sun.jna.Function;
import com.sun.jna.Platform;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.hotpair.engine.internal.warmup.CompilerThreads;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Lowers the priority of the JVM's optimizing compiler (C2). After a start, C2 is busy for tens of
 * seconds. Where cores are scarce, each network hop would otherwise wait behind it for a time
 * slice.
 *
 * <p>The JVM's own option, {@code CompilerThreadPriority}, does not help. It also slows the quick
 * compiler (C1), which a cold process needs urgently.
 */
public final class CompilerPriority {
  /**
   * Leaves C2 two fifths of a normal thread's share. With less, a node under load stays in slow
   * code for much longer, and that code takes the time that C2 needs. C2 also briefly holds locks
   * that other threads need.
   */
  static final int NICE_INCREMENT = 4;

  private static final int PRIO_PROCESS = 0;

  /** One thread for each compiler. */
  private static final int INITIAL_THREADS = 2;

  private CompilerPriority() {}

  /** Lowers the priority of this process's C2 threads. Does nothing if that is not possible. */
  public static void lower() {
    try {
      List<Integer> ids = CompilerThreads.ids();
      if (!ids.isEmpty() && !mayAddThreads()) {
        ids.forEach(CompilerPriority::lower);
      }
    } catch (LinkageError e) {
      // Without JNA, the process only answers more slowly while it is cold.
    }
  }

  /**
   * Returns whether the JVM may start more compiler threads, as it does by default with four or
   * more processors. A C1 thread that a C2 thread starts would inherit the low priority.
   */
  private static boolean mayAddThreads() {
    HotSpotDiagnosticMXBean options =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return Boolean.parseBoolean(options.getVMOption("UseDynamicNumberOfCompilerThreads").getValue())
        && Integer.parseInt(options.getVMOption("CICompilerCount").getValue()) > INITIAL_THREADS;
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
