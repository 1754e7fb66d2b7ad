package io.hotpair.engine.replica;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** Asks Linux which UDP ports this process's selectors are watching. */
final class WatchedPorts {
  private static final int ADDRESS_COLUMN = 1;
  private static final int INODE_COLUMN = 9;

  private WatchedPorts() {}

  /** Returns whether one selector watches both ports. Each port must have one socket. */
  static boolean shareSelector(int port, int otherPort) {
    String socket = entryOf(port);
    String otherSocket = entryOf(otherPort);
    return TestFiles.list(Path.of("/proc/self/fdinfo"))
        .map(WatchedPorts::read)
        .anyMatch(descriptor -> descriptor.contains(socket) && descriptor.contains(otherSocket));
  }

  /** Returns the text by which an epoll descriptor lists the port's socket. */
  private static String entryOf(int port) {
    String suffix = String.format(Locale.ROOT, ":%04X", port);
    return Stream.of("udp", "udp6")
        .flatMap(table -> read(Path.of("/proc/self/net", table)).lines())
        .map(line -> line.strip().split(" +", -1))
        .filter(columns -> columns[ADDRESS_COLUMN].endsWith(suffix))
        .map(columns -> " ino:" + Long.toHexString(Long.parseLong(columns[INODE_COLUMN])) + " ")
        .findAny()
        .orElse("no socket"); // The table can skip a line while other sockets open or close.
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return ""; // The descriptor has been closed, or the host has no IPv6.
    }
  }
}
