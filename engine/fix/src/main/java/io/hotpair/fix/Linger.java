package io.hotpair.fix;

import io.hotpair.gateway.access.Accepted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the counterparty to close the connection after a Logout. If the gateway closed it
 * first, a late message would cause a TCP reset, which discards the reports that are still in
 * transit.
 */
final class Linger {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

  private final ByteBuffer discarded = ByteBuffer.allocate(4096);
  private final Accepted<?> connection;
  private final long deadlineNs;
  private boolean isOutputShut;

  Linger(Accepted<?> connection, long nowNs) {
    this.connection = connection;
    deadlineNs = nowNs + TIMEOUT_NS;
  }

  /** Returns whether the wait is over. */
  boolean poll(long nowNs) {
    try {
      isOutputShut = isOutputShut || connection.shutdownOutput();
      return connection.socket().read(discarded.clear()) < 0 || nowNs - deadlineNs > 0;
    } catch (IOException e) {
      return true;
    }
  }
}
