package io.hotpair.transport;

import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.collections.Hashing;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for streams that it sends. With keys it signs what it sends, and tells
 * receivers who ask that the sender of a stream lives.
 */
class SendEndpoint extends SendChannelEndpoint {
  private static final int MOST_IN_TURN = 64;

  /** With more streams there are more reports, and fewer turns in which to read them. */
  private static final int REPORTS_OF_STREAM = 2;

  private final Gate gate;

  /** The client with a key of its own to whom all this goes; null for everybody else. */
  private final String clientName;

  private final LongHashSet streams = new LongHashSet();
  private final LifeFrame answer = new LifeFrame();
  private final NakFlyweight nextNak = new NakFlyweight();

  /** The driver's buffer, into which it has this socket read. */
  private ByteBuffer report;

  SendEndpoint(UdpChannel channel, AtomicCounter status, MediaDriver.Context context, Gate gate) {
    super(channel, status, context);
    this.gate = gate;
    clientName = channel.channelUri().get(CommonContext.ALIAS_PARAM_NAME);
  }

  @Override
  public void registerForSend(NetworkPublication publication) {
    super.registerForSend(publication);
    streams.add(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
  }

  @Override
  public void unregisterForSend(NetworkPublication publication) {
    super.unregisterForSend(publication);
    streams.remove(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
  }

  @Override
  public int send(ByteBuffer frame) {
    KnownClient client = clientName == null ? null : gate.client(clientName);
    boolean isForNobody = clientName != null && client == null; // its key was taken away
    return isForNobody ? frame.remaining() : gate.sent(super.send(gate.seal(frame, client)));
  }

  @Override
  public int send(ByteBuffer frame, InetSocketAddress receiver) {
    return gate.sent(super.send(gate.seal(frame), receiver));
  }

  /** All receivers of a group report to all its senders: what is for others is passed over. */
  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    report = buffer;
    InetSocketAddress source = super.receive(buffer);
    for (int i = 1; source != null && !isForDriver(buffer, source); i++) {
      if (i == MOST_IN_TURN) {
        buffer.position(0); // the driver drops what has no length
        return source;
      }
      source = super.receive(buffer);
    }
    return source;
  }

  /** Many streams may share this socket, and the driver reads one report in a turn. */
  @Override
  public void onStatusMessage(
      StatusMessageFlyweight message,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      DriverConductorProxy conductor) {
    super.onStatusMessage(message, buffer, length, source, conductor);
    for (int i = 1; i < MOST_IN_TURN + REPORTS_OF_STREAM * streams.size(); i++) {
      InetSocketAddress next = receive(report);
      if (next == null) {
        break;
      }
      int nextLength = report.position();
      if (isValidFrame(buffer, nextLength)) {
        int type = FrameDescriptor.frameType(buffer, 0);
        if (type == HeaderFlyweight.HDR_TYPE_SM) {
          super.onStatusMessage(message, buffer, nextLength, next, conductor);
        } else if (type == HeaderFlyweight.HDR_TYPE_NAK) {
          nextNak.wrap(buffer);
          onNakMessage(nextNak, buffer, nextLength, next);
        }
      }
    }
  }

  private boolean isForDriver(ByteBuffer datagram, InetSocketAddress source) {
    if (!DatagramKind.isReport(datagram)) {
      return false;
    }
    // Before it is checked, as there are many.
    if (gate.hasKeys() && !streams.contains(LifeFrame.stream(datagram))) {
      return false;
    }
    if (!gate.opens(datagram, source) || !isReceiver(gate.signer())) {
      return false;
    }
    if (DatagramKind.of(datagram) != LifeFrame.QUESTION) {
      return true;
    }
    send(
        answer.of(
            LifeFrame.ANSWER,
            LifeFrame.sessionId(datagram),
            LifeFrame.streamId(datagram),
            LifeFrame.number(datagram)));
    return false;
  }

  private boolean isReceiver(KnownClient signer) {
    return signer == null || signer.isNamed(clientName);
  }
}
