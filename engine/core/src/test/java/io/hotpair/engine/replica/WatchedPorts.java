package io.hotpair.engine.replica;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks Linux which UDP ports this process's selectors are watching. */
final class WatchedPorts {
  private static final int ADDRESS_COLUMN = 1;
  private static final int INODE_COLUMN = 9;

  private WatchedPorts() {}

  /** Returns how many selectors watch the ports, or 0 if a port is not watched. */
  static long selectorsOf(int... ports) {
    List<Optional<Path>> found = IntStream.of(ports).mapToObj(WatchedPorts::selectorOf).toList();
    return found.contains(Optional.<Path>empty()) ? 0 : found.stream().distinct().count();
  }

  private static Optional<Path> selectorOf(int port) {
    return entryOf(port)
        .flatMap(entry ->
            TestFiles.list(Path.of("/proc/self/fdinfo"))
                .filter(descriptor -> read(descriptor).contains(entry))
                .findAny());
  }

  /** Returns the text by which an epoll descriptor lists the port's socket. */
  private static Optional<String> entryOf(int port) {
    String suffix = String.format(Locale.ROOT, ":%04X", port);
    return Stream.of("udp", "udp6")
        .flatMap(table -> read(Path.of("/proc/self/net", table)).lines())
        .map(line -> line.strip().split(" +", -1))
        .filter(columns -> columns[ADDRESS_COLUMN].endsWith(suffix))
        .map(columns -> " ino:" + Long.toHexString(Long.parseLong(columns[INODE_COLUMN])) + " ")
        .findAny();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return ""; // The descriptor has been closed, or the host has no IPv6.
    }
  }
}
