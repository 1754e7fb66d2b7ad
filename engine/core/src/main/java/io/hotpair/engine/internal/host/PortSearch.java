package io.hotpair.engine.internal.host;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports for a group that is started for a while, so that several may run on one host, beside
 * a pair that serves.
 */
public final class PortSearch {
  private static final int STEP = 100;

  private PortSearch() {}

  /**
   * Finds UDP ports that nobody has. They are not held: whoever starts at the same moment may find
   * the same.
   *
   * @param pairs how many are to be started, each of which takes a hundred.
   * @return the first of them; empty if there are none.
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

  private static boolean isFree(int base, int end) {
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
