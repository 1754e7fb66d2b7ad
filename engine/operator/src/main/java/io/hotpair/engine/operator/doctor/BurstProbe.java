package io.hotpair.engine.operator.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.function.IntFunction;

/**
 * Tests whether the datagrams of a burst arrive one by one (N4). A kernel-bypass library may accept
 * a burst, and send it as one long datagram. The peer then acknowledges only its first part.
 */
final class BurstProbe {
  private static final int BURSTS = 10;
  private static final int DATAGRAMS = 4;
  private static final int MAX_LENGTH = 8192;

  private enum State {
    SENDING,
    /** A node would send single datagrams instead. */
    REFUSED
  }

  private final Flow flow;
  private final int firstNumber;
  private final int length;
  private final BitSet acknowledged = new BitSet();
  private State state = State.SENDING;
  private int sent;

  BurstProbe(Flow flow, int mtu, int firstNumber) {
    this.flow = flow;
    this.firstNumber = firstNumber;
    length = Math.min(mtu, MAX_LENGTH);
  }

  void sendRound(Sockets sockets, InetSocketAddress to, IntFunction<DoctorMessage> message) {
    if (state == State.REFUSED || sent == BURSTS * DATAGRAMS) {
      return;
    }
    ByteBuffer burst = ByteBuffer.allocateDirect(DATAGRAMS * length);
    for (int i = 0; i < DATAGRAMS; i++) {
      burst.put(message.apply(firstNumber + sent++).encode(length, false));
    }
    try {
      sockets.sendBurst(flow, burst.flip(), length, to);
    } catch (IOException e) {
      state = State.REFUSED;
    }
  }

  void onAcknowledged(int number) {
    if (number - firstNumber < sent) {
      acknowledged.set(number - firstNumber);
    }
  }

  boolean isComplete() {
    return state == State.REFUSED || acknowledged.cardinality() == BURSTS * DATAGRAMS;
  }

  /** Call this only if single datagrams arrive. */
  Finding finding() {
    if (state == State.REFUSED) {
      return Finding.warn(
          HostChecks.OFFLOADS,
          "This host refuses bursts for " + flow + ". A busy cluster needs more CPU time.");
    }
    return acknowledged.stream().anyMatch(number -> number % DATAGRAMS != 0)
        ? Finding.ok(HostChecks.OFFLOADS, "Bursts arrive as single datagrams.")
        : Finding.fail(
            HostChecks.OFFLOADS,
            flow
                + " loses bursts, although single datagrams arrive. A preloaded library such as VMA"
                + " or XLIO does that. Set hotpair.udp.offloads = false on this host.");
  }
}
