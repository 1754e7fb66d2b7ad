package io.hotpair.benchmarks.system;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reports which memory of this process and its children uses huge pages. The hotpair script enables
 * huge pages where possible. Latencies with and without huge pages are not comparable.
 */
final class HugePages {
  /** The JVM option that enables huge pages for the heap. */
  static final String OF_HEAP = "-XX:+UseTransparentHugePages";

  private HugePages() {}

  static boolean isHeap() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().contains(OF_HEAP);
  }

  /** Returns a description that ranges from "nothing" to "heap and Aeron's buffers". */
  static String here() {
    try {
      return describe(isHeap(), Files.readAllLines(Path.of("/proc/self/mounts")));
    } catch (IOException notLinux) {
      return describe(isHeap(), List.of());
    }
  }

  /**
   * Describes the use of huge pages. If /dev/shm is mounted several times, only the last mount is
   * visible.
   */
  static String describe(boolean isHeap, List<String> mounts) {
    boolean isShared =
        mounts.stream()
            .filter(mount -> mount.contains(" /dev/shm "))
            .reduce((hidden, seen) -> seen)
            .filter(mount -> mount.contains("huge=always"))
            .isPresent();
    if (isHeap) {
      return isShared ? "heap and Aeron's buffers" : "heap";
    }
    return isShared ? "Aeron's buffers" : "nothing";
  }
}
