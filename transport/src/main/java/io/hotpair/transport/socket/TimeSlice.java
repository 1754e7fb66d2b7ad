package io.hotpair.transport.socket;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Asks Linux for a short time slice. From Linux 6.12 on, a waking thread with a shorter slice than
 * the running thread's takes the core at once. Its share of the core stays the same, and it needs
 * no privilege. Earlier kernels ignore the value.
 */
public final class TimeSlice {
  /** The shortest slice that the kernel grants. */
  static final int SLICE_NS = 100_000;

  // Older C libraries have no function for these calls. The number of sched_getattr is the next.
  private static final int SCHED_SETATTR_X86 = 314;
  private static final int SCHED_SETATTR_ARM = 274;

  // The length of a struct sched_attr, and the indices of two of its fields as ints.
  private static final int LENGTH = 48;
  private static final int POLICY = 1;
  private static final int RUNTIME = 6;

  private static final int SCHED_OTHER = 0;
  private static final int CALLING_THREAD = 0;

  private static final boolean IS_AVAILABLE = link();

  private TimeSlice() {}

  private static native long syscall(long number, long thread, int[] attributes, long a, long b);

  /** Maps the C library now, instead of at the first call of {@link #shorten}. */
  static void load() {
    // The class's initialization does that.
  }

  private static boolean link() {
    try {
      if (!UdpCalls.areAvailable()
          || !(Platform.isIntel() || Platform.isARM())
          || hasSystemCallFilter()) {
        return false;
      }
      Native.register(TimeSlice.class, "c");
      return true;
    } catch (IOException | LinkageError e) {
      return false;
    }
  }

  /** A filter may kill the caller, as systemd's {@code SystemCallFilter=~@resources} does. */
  private static boolean hasSystemCallFilter() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
        .anyMatch(line -> line.startsWith("Seccomp:") && !line.endsWith("0"));
  }

  /** Applies to the calling thread, unless that has another scheduling policy than the default. */
  public static void shorten() {
    if (!IS_AVAILABLE) {
      return;
    }
    int set = Platform.isIntel() ? SCHED_SETATTR_X86 : SCHED_SETATTR_ARM;
    int[] attributes = new int[LENGTH / Integer.BYTES];
    if (syscall(set + 1L, CALLING_THREAD, attributes, LENGTH, 0) == 0
        && attributes[POLICY] == SCHED_OTHER) {
      attributes[RUNTIME] = SLICE_NS;
      syscall(set, CALLING_THREAD, attributes, 0, 0);
    }
  }
}
