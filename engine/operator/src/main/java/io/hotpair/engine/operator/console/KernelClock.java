package io.hotpair.engine.operator.console;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The kernel's view of this host's time synchronization, which the NTP or PTP daemon maintains. See
 * adjtimex(2).
 *
 * @param maxErrorUs the kernel adds 500 µs for each second since the daemon's last update
 */
record KernelClock(boolean isSynchronized, long maxErrorUs, long estimatedErrorUs) {
  // The length of struct timex and the positions of two fields, in 64-bit words.
  private static final int TIMEX_WORDS = 26;
  private static final int MAX_ERROR = 3;
  private static final int ESTIMATED_ERROR = 4;

  private static final int TIME_ERROR = 5;

  /** The result is empty if a sandbox or the platform prevents the call. */
  static Optional<KernelClock> read() {
    // The field for the modes is 0, so the call only reads, and needs no privilege.
    long[] timex = new long[TIMEX_WORDS];
    try {
      if (hasSystemCallFilter() || Native.LONG_SIZE != Long.BYTES) {
        return Optional.empty();
      }
      int state =
          NativeLibrary.getInstance(Platform.C_LIBRARY_NAME)
              .getFunction("adjtimex")
              .invokeInt(new Object[] {timex});
      return state < 0
          ? Optional.empty()
          : Optional.of(
              new KernelClock(state != TIME_ERROR, timex[MAX_ERROR], timex[ESTIMATED_ERROR]));
    } catch (IOException | LinkageError e) {
      return Optional.empty(); // A console works without /proc, and without JNA's native library.
    }
  }

  /** A filter may kill the caller, as systemd's {@code SystemCallFilter=@system-service} does. */
  private static boolean hasSystemCallFilter() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
        .anyMatch(line -> line.startsWith("Seccomp:") && !line.endsWith("0"));
  }

  Map<String, Object> toJson() {
    return Map.of(
        "synchronized",
        isSynchronized,
        "maxErrorUs",
        maxErrorUs,
        "estimatedErrorUs",
        estimatedErrorUs);
  }
}
