package io.hotpair.benchmarks.meter;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/**
 * The methods that {@link CallRewriter} inserts. They have to be static, but each build has its own
 * copy of this class.
 */
public final class Calls {
  static final Tally TALLY = new Tally(Thread.currentThread());
  static final MeterClock CLOCK = new MeterClock();

  private Calls() {}

  public static long nanoTime() {
    onClockRead();
    return CLOCK.nanoTime(TALLY.isCounting());
  }

  public static long currentTimeMillis() {
    onClockRead();
    return System.currentTimeMillis();
  }

  public static void onClockRead() {
    if (TALLY.isCounting()) {
      TALLY.clockReads++;
    }
  }

  public static void onSystemCall() {
    if (TALLY.isCounting()) {
      TALLY.systemCalls++;
    }
  }

  public static void onChecksum() {
    if (TALLY.isCounting()) {
      TALLY.checksums++;
    }
  }

  public static void onCopy() {
    if (TALLY.isCounting()) {
      TALLY.copies++;
    }
  }

  public static int write(DatagramChannel socket, ByteBuffer datagram) throws IOException {
    int start = datagram.position();
    int length = socket.write(datagram);
    TALLY.onSent(datagram, start, length, socket.getRemoteAddress());
    return length;
  }

  public static int send(DatagramChannel socket, ByteBuffer datagram, SocketAddress target)
      throws IOException {
    int start = datagram.position();
    int length = socket.send(datagram, target);
    TALLY.onSent(datagram, start, length, target);
    return length;
  }
}
