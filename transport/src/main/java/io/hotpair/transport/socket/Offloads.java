package io.hotpair.transport.socket;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/** Tests whether this host can move several datagrams in one system call (N4). */
public final class Offloads {
  private static final int DATAGRAMS = 4;
  private static final int TIMEOUT_MS = 1000;

  /** What a test has found. */
  public enum Result {
    WORKING,
    /** This is not 64-bit Linux, JNA does not load, or a JVM option is missing. */
    NO_SYSTEM_CALLS,
    /** The kernel has refused or lost the burst. */
    NO_SEGMENTATION,
    /** The datagrams have arrived one at a time. */
    NO_COALESCING
  }

  private Offloads() {}

  /** Returns whether this process has loaded the system calls. It loads no further ones later. */
  public static boolean areLinked() {
    TimeSlice.load();
    return UdpCalls.areAvailable();
  }

  /**
   * Sends datagrams of one length in one call, as a node does.
   *
   * @throws IOException also if the kernel, the device or the route refuses the offload.
   */
  public static void send(
      DatagramChannel from, ByteBuffer datagrams, int length, InetSocketAddress to)
      throws IOException {
    new SendingSocket(from).send(datagrams, length, to);
  }

  /** Sends a burst over loopback. The kernel cuts bursts itself for a network card that cannot. */
  public static Result test(int mtuLength) throws IOException {
    if (!areLinked()) {
      return Result.NO_SYSTEM_CALLS;
    }
    try (DatagramChannel from = DatagramChannel.open();
        DatagramChannel to = DatagramChannel.open();
        Selector selector = Selector.open()) {
      to.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
      to.register(selector, SelectionKey.OP_READ);
      CoalescingReader reader = CoalescingReader.open(to);
      int length = Math.min(mtuLength, Segments.MAX_LENGTH / DATAGRAMS);
      ByteBuffer bytes = ByteBuffer.allocateDirect(DATAGRAMS * length);
      try {
        send(from, bytes, length, (InetSocketAddress) to.getLocalAddress());
      } catch (IOException refused) {
        return Result.NO_SEGMENTATION;
      }
      if (selector.select(TIMEOUT_MS) == 0) {
        return Result.NO_SEGMENTATION;
      }
      boolean isCoalesced = reader != null && reader.read(bytes) != null && reader.hasRest();
      return isCoalesced ? Result.WORKING : Result.NO_COALESCING;
    }
  }
}
