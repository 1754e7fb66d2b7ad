package io.hotpair.engine.internal.liveness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** The system's established TCP connections (proc(5), /proc/net/tcp and tcp6). */
final class TcpTable {
  private static final String ESTABLISHED = "01";
  private static final String KEEP_ALIVE_TIMER = "02";

  /** The unit of the table's timers, regardless of the kernel's own tick rate. */
  private static final double TICKS_A_SECOND = 100;

  private TcpTable() {}

  /** Returns the connection with the given local port. */
  static String from(int port) throws IOException {
    return find(row -> isPort(row[1], port));
  }

  /** Returns the connection with the given remote port. */
  static String to(int port) throws IOException {
    return find(row -> isPort(row[2], port));
  }

  /** Returns the time until the connection's next keepalive probe. */
  static double keepAliveInSeconds(String connection) {
    String[] timer = columns(connection)[5].split(":");
    if (!timer[0].equals(KEEP_ALIVE_TIMER)) {
      throw new AssertionError("no keep-alive timer runs: " + connection);
    }
    return Long.parseLong(timer[1], 16) / TICKS_A_SECOND;
  }

  private static String find(Predicate<String[]> condition) throws IOException {
    for (String table : new String[] {"tcp", "tcp6"}) {
      for (String line : Files.readAllLines(Path.of("/proc/net", table))) {
        String[] row = columns(line);
        if (row[3].equals(ESTABLISHED) && condition.test(row)) {
          return line;
        }
      }
    }
    throw new AssertionError("there is no such connection");
  }

  private static String[] columns(String line) {
    return line.strip().split("\\s+");
  }

  private static boolean isPort(String address, int port) {
    return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16) == port;
  }
}
