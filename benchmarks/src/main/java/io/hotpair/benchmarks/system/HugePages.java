package io.hotpair.benchmarks.system;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What of this process, and so of its children, lies on huge pages: the hotpair script sees to it
 * where the system lets it. Latencies with and without do not compare.
 */
final class HugePages {
  /** The JVM's option that asks for them. */
  static final String OF_HEAP = "-XX:+UseTransparentHugePages";

  private HugePages() {}

  static boolean isHeap() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().contains(OF_HEAP);
  }

  /** "heap and Aeron's buffers" at best, "nothing" at worst. */
  static String here() {
    try {
      return describe(isHeap(), Files.readAllLines(Path.of("/proc/self/mounts")));
    } catch (IOException notLinux) {
      return describe(isHeap(), List.of());
    }
  }

  /** Of several mounts on one place the last one is seen. */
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
