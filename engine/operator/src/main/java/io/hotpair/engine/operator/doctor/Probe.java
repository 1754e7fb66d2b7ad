package io.hotpair.engine.operator.doctor;

import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;

/**
 * Tests one flow from the sender's side. Each round sends a small datagram, a full-size datagram,
 * and a datagram whose size grows with the rounds, which reveals the path's MTU.
 */
final class Probe implements AutoCloseable {
  private static final int ROUNDS = 40;
  private static final int SMALL = 0;
  private static final int FULL = 1;
  private static final int SIZES = 3;
  private static final int COUNT = ROUNDS * SIZES;
  private static final int MIN_MTU = 512;
  private static final int FAILING_LOSS_PERCENT = 10;

  /** Waits are counted in the peer's greetings, so that a stalled host does not look like loss. */
  private static final int UDP_WAIT_HELLOS = 7;

  private static final int TCP_WAIT_HELLOS = 35;

  /** A round trip, and how far the peer's clock was ahead. */
  record Sample(long roundTripNs, long aheadNs) {}

  final Flow flow;
  private final int mtu;
  private final long[] sentAtNs = new long[COUNT];
  private final BitSet acknowledged = new BitSet(COUNT);
  private final List<Sample> samples = new ArrayList<>();
  private final Optional<BurstProbe> bursts;
  private SocketChannel connection;
  private boolean hasReply;
  private int sent;
  private int hellos;
  private String error = "";

  Probe(Flow flow, int mtu, boolean sendsBursts) {
    bursts =
        sendsBursts && !flow.isTcp() && !flow.purpose().isStatus()
            ? Optional.of(new BurstProbe(flow, mtu, COUNT))
            : Optional.empty();
    this.flow = flow;
    this.mtu = mtu;
    hasReply = flow.group() != null; // A group's status messages are a flow of their own.
  }

  void sendRound(Sockets sockets, InetSocketAddress to, IntFunction<DoctorMessage> message) {
    if (flow.isTcp()) {
      connect(to);
      return;
    }
    bursts.ifPresent(each -> each.sendRound(sockets, to, message));
    for (int i = 0; i < SIZES && sent < COUNT; i++, sent++) {
      ByteBuffer datagram = message.apply(sent).encode(length(sent), flow.purpose().isStatus());
      sentAtNs[sent] = System.nanoTime();
      hellos = 0;
      try {
        sockets.send(flow, datagram, to);
      } catch (IOException e) {
        error = " (" + e.getMessage() + ")";
      }
    }
  }

  private void connect(InetSocketAddress to) {
    try {
      if (connection == null) {
        connection = SocketChannel.open();
        connection.configureBlocking(false);
        connection.connect(to);
      }
      hasReply = connection.finishConnect();
    } catch (IOException e) {
      error = " (" + e.getMessage() + ")";
    }
  }

  private int length(int number) {
    return switch (number % SIZES) {
      case SMALL -> 0;
      case FULL -> mtu;
      default -> (MIN_MTU + (mtu - MIN_MTU) * number / COUNT) & -FrameDescriptor.FRAME_ALIGNMENT;
    };
  }

  void onHello() {
    hellos++;
  }

  void onReply(DoctorMessage reply, long nowUs) {
    int number = reply.number();
    if (reply.kind() == DoctorMessage.Kind.ECHO) {
      hasReply = true;
    } else if (number >= COUNT) {
      bursts.ifPresent(each -> each.onAcknowledged(number));
    } else if (number < sent && !acknowledged.get(number)) {
      acknowledged.set(number);
      long roundTripNs = System.nanoTime() - sentAtNs[number];
      long aheadNs = TimeUnit.MICROSECONDS.toNanos(reply.clockUs() - nowUs) + roundTripNs / 2;
      samples.add(new Sample(roundTripNs, aheadNs));
    }
  }

  boolean isDone() {
    return flow.isTcp()
        ? hasReply || !error.isEmpty() || hellos > TCP_WAIT_HELLOS
        : sent == COUNT && (isAllAcknowledged() || hellos > UDP_WAIT_HELLOS);
  }

  private boolean isAllAcknowledged() {
    return hasReply && samples.size() == COUNT && bursts.map(BurstProbe::isComplete).orElse(true);
  }

  /** Returns nothing if no bursts were sent, or if the path loses many single datagrams too. */
  Optional<Finding> burstFinding() {
    return bursts.filter(each -> arrived(FULL) > ROUNDS / 2).map(BurstProbe::finding);
  }

  /** Returns the sample that scheduling delays have distorted least. */
  Optional<Sample> fastest() {
    return samples.stream().min(Comparator.comparingLong(Sample::roundTripNs));
  }

  Finding finding() {
    if (flow.isTcp() ? !hasReply : acknowledged.isEmpty()) {
      String remedy =
          flow.group() == null
              ? ""
              : " If the network has no multicast, set hotpair.channel = unicast.";
      return Finding.fail(
          "port",
          flow
              + " is blocked"
              + error
              + ". Apply the rules of 'hotpair doctor --firewall' on the receiver."
              + remedy);
    }
    if (flow.isTcp()) {
      return Finding.ok("port", flow + " connects.");
    }
    if (arrived(FULL) == 0 && arrived(SMALL) > ROUNDS / 2) {
      int largest = acknowledged.stream().map(this::length).reduce(MIN_MTU, Math::max);
      return Finding.fail(
          "MTU",
          flow
              + " drops datagrams of "
              + mtu
              + " bytes. Correct the path's MTU, or set hotpair.mtu = "
              + largest
              + ".");
    }
    if (!hasReply) {
      return Finding.fail(
          "port",
          flow + " is open, but its replies are blocked. Allow established traffic to the sender.");
    }
    int lost = COUNT - samples.size();
    String text =
        flow + " lost " + lost + " of " + COUNT + " datagrams of up to " + mtu + " bytes.";
    if (lost == 0) {
      return Finding.ok("port", text);
    }
    text += " Check the link for errors, congestion and rate limits.";
    return 100 * lost < FAILING_LOSS_PERCENT * COUNT
        ? Finding.warn("loss", text)
        : Finding.fail("loss", text);
  }

  private long arrived(int size) {
    return acknowledged.stream().filter(number -> number % SIZES == size).count();
  }

  @Override
  public void close() {
    CloseHelper.quietClose(connection);
  }
}
