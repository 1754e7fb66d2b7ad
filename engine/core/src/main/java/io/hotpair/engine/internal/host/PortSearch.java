package io.hotpair.engine.internal.host;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports for temporary clusters, so that several can run on one host alongside a
 * production cluster.
 */
public final class PortSearch {
  private static final int STEP = 100;

  private PortSearch() {}

  /**
   * Finds a block of free UDP ports. The ports are not reserved, so a concurrent search may find
   * the same block.
   *
   * @param pairs the number of clusters to start; each needs 100 ports
   * @return the first port of the block, or empty if no block is free
   */
  public static OptionalInt findBase(int pairs) {
    return findBase(pairs, PortRange.ofEnvironment());
  }

  static OptionalInt findBase(int pairs, PortRange range) {
    int bases = range.size() / STEP - pairs + 1;
    int start = ThreadLocalRandom.current().nextInt(Math.max(1, bases));
    for (int i = 0; i < bases; i++) {
      int base = range.first() + (start + i) % bases * STEP;
      if (isFree(base, base + pairs * STEP)) {
        return OptionalInt.of(base);
      }
    }
    return OptionalInt.empty();
  }

  /**
   * Returns whether all UDP ports from {@code base} up to, but not including, {@code end} are free.
   */
  public static boolean isFree(int base, int end) {
    for (int port = base; port < end; port++) {
      try (DatagramSocket socket = new DatagramSocket(null)) {
        socket.setReuseAddress(false);
        socket.bind(new InetSocketAddress(port));
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }
}
