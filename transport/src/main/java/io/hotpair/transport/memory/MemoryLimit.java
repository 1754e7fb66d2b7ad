package io.hotpair.transport.memory;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The memory limits of a container or a systemd unit. The kernel charges a process's shared memory
 * to them, and kills the process when they are reached, however large /dev/shm is. Thread-safe.
 */
public final class MemoryLimit {
  public static final MemoryLimit NONE = new MemoryLimit(Path.of("/"), List.of(), () -> 0);

  /** Is left for the kernel's own use, and for the ring and the heap, which fill on demand. */
  static final long MARGIN = 48L << 20;

  private static final List<String> LIMITS =
      List.of("memory.max", "memory.high", "memory.limit_in_bytes");

  /** Version 1 of cgroups shows no limit as a number just below 2^63. */
  private static final String FINITE = "[0-9]{1,18}";

  private static final int KIB = 1024;

  private final Path root;
  private final List<Path> limitFiles;

  /** The part of the heap that the kernel does not count as anonymous memory. */
  private final LongSupplier sharedHeapBytes;

  private MemoryLimit(Path root, List<Path> limitFiles, LongSupplier sharedHeapBytes) {
    this.sharedHeapBytes = sharedHeapBytes;
    this.root = root;
    this.limitFiles = limitFiles;
  }

  /** Finds the limits that are set now. Their values may change later. */
  public static MemoryLimit of(Path root) {
    return of(root, MemoryLimit::zgcHeapBytes);
  }

  /** ZGC keeps its heap in a file in shared memory, and allocates all that it has committed. */
  private static long zgcHeapBytes() {
    boolean isZgc =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .anyMatch(each -> each.getName().startsWith("ZGC"));
    return isZgc ? Runtime.getRuntime().totalMemory() : 0;
  }

  static MemoryLimit of(Path root, LongSupplier sharedHeapBytes) {
    return new MemoryLimit(
        root,
        Cgroups.directories(root).stream()
            .flatMap(group -> LIMITS.stream().map(group::resolve))
            .filter(file -> read(file).isPresent())
            .toList(),
        sharedHeapBytes);
  }

  /** Returns whether files in a directory count. The kernel can reclaim the pages of a disk. */
  public static boolean countsFilesIn(Path directory) {
    try {
      return Set.of("tmpfs", "ramfs").contains(Files.getFileStore(directory).type());
    } catch (IOException e) {
      return true; // some containers hide their mount table
    }
  }

  /** Returns the lowest limit in bytes. */
  public OptionalLong bytes() {
    return limitFiles.stream().flatMapToLong(file -> read(file).stream()).min();
  }

  /** Returns how much shared memory fits beside the processes' own memory, at least 0. */
  long room() {
    long room = Long.MAX_VALUE;
    long heap = limitFiles.isEmpty() ? 0 : sharedHeapBytes.getAsLong();
    for (Path file : limitFiles) {
      long own = KIB * field(root.resolve("proc/self/status"), "RssAnon:");
      long ofGroup = field(file.resolveSibling("memory.stat"), "anon ", "total_rss ");
      room =
          Math.min(
              room, read(file).orElse(Long.MAX_VALUE) - Math.max(own, ofGroup) - heap - MARGIN);
    }
    return Math.max(0, room);
  }

  private static OptionalLong read(Path file) {
    return firstNumber(Cgroups.lines(file).stream());
  }

  private static long field(Path file, String... names) {
    for (String line : Cgroups.lines(file)) {
      for (String name : names) {
        if (line.startsWith(name)) {
          return firstNumber(Stream.of(line.split("\\s+"))).orElse(0);
        }
      }
    }
    return 0;
  }

  private static OptionalLong firstNumber(Stream<String> texts) {
    return texts.filter(text -> text.matches(FINITE)).mapToLong(Long::parseLong).findFirst();
  }
}
