package io.hotpair.transport;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.Newcomers.Newcomer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for streams that it receives. It takes up no stream of a client for which
 * there is no room: that introduces itself again, ten times a second, until there is.
 *
 * <p>The driver reads one datagram of a socket in a turn, and each turn goes through all streams
 * that there are. With a thousand clients that would be fewer than they send, so whatever waits
 * behind a datagram is read with it.
 *
 * <p>With keys it passes on nothing that is not signed with one of them: the driver keeps the first
 * frame that comes for a place in a stream, so whoever looks later may find a forged one in the
 * place of the true one. And it takes up a stream only once its sender has shown that it lives
 * ({@link Newcomers}).
 */
class ReceiveEndpoint extends ReceiveChannelEndpoint {
  private static final int MOST_IN_TURN = 64;
  private static final long TELL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Null where everybody is taken. */
  private final ClientRoom room;

  private final Gate gate;

  /** Null without keys. */
  private final Newcomers newcomers;

  /** Null where no clients have keys of their own. */
  private final Speakers speakers;

  private final IdleSignals signals;
  private final LifeFrame question = new LifeFrame();
  private final DataHeaderFlyweight nextData = new DataHeaderFlyweight();
  private final SetupFlyweight nextSetup = new SetupFlyweight();

  /** The driver's buffer, into which it has this socket read; null while it reads others. */
  private ByteBuffer datagram;

  /** Then little is passed over at a time, or a flood would keep a turn from ending. */
  private boolean isReadingOn;

  private long toldNs = System.nanoTime() - TELL_INTERVAL_NS;

  ReceiveEndpoint(
      UdpChannel channel,
      DataPacketDispatcher dispatcher,
      AtomicCounter status,
      MediaDriver.Context context,
      ClientRoom room,
      Gate gate,
      Speakers speakers) {
    super(channel, dispatcher, status, context);
    this.room = room;
    this.gate = gate;
    signals = new IdleSignals(context.receiverCachedNanoClock());
    this.speakers = speakers;
    newcomers = gate.hasKeys() ? new Newcomers() : null;
  }

  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    datagram = buffer;
    InetSocketAddress source = super.receive(buffer);
    for (int i = 1; source != null && !isForDriver(buffer, source); i++) {
      if (i >= (isReadingOn ? MOST_IN_TURN : mostInTurn())) {
        buffer.position(0); // the driver drops what has no length
        return source;
      }
      source = super.receive(buffer);
    }
    return source;
  }

  private boolean isForDriver(ByteBuffer received, InetSocketAddress source) {
    if (DatagramKind.isReport(received)) {
      return false;
    }
    if (!gate.opens(received, source)) {
      tellStranger(received, source);
      return false;
    }
    if (speakers != null && !speakers.mayUse(received, gate.signer())) {
      return false;
    }
    if (DatagramKind.of(received) != LifeFrame.ANSWER) {
      return true;
    }
    if (newcomers != null) {
      long stream = LifeFrame.stream(received);
      Newcomer newcomer = newcomers.admit(stream, LifeFrame.number(received), gate.signer());
      if (newcomer != null) {
        takeUp(newcomer.setup, newcomer.buffer, newcomer.source, 0);
      }
    }
    return false;
  }

  /**
   * Who is not heard hears nothing that would tell him why: so he is asked, too, now and then, and
   * sees a key that he does not have. It is hardly longer than what he sent.
   */
  private void tellStranger(ByteBuffer received, InetSocketAddress source) {
    boolean isIntroduction =
        DatagramKind.of(received) == HeaderFlyweight.HDR_TYPE_SETUP
            && received.position() >= SetupFlyweight.HEADER_LENGTH;
    if (gate.hasKeys() && isIntroduction && System.nanoTime() - toldNs > TELL_INTERVAL_NS) {
      toldNs = System.nanoTime();
      ask(LifeFrame.setupSessionId(received), LifeFrame.setupStreamId(received), 0, source);
    }
  }

  /** Reports and questions go where the driver's own go. */
  private void ask(int sessionId, int streamId, long number, InetSocketAddress source) {
    sendTo(
        question.of(LifeFrame.QUESTION, sessionId, streamId, number),
        isMulticast() ? udpChannel().remoteControl() : source);
  }

  @Override
  public int sendTo(ByteBuffer frame, InetSocketAddress sender) {
    if (signals.isSpared(frame)) {
      return frame.remaining();
    }
    KnownClient client = speakers == null ? null : speakers.of(LifeFrame.sessionId(frame));
    return gate.sent(super.sendTo(gate.seal(frame, client), sender));
  }

  @Override
  public int onDataPacket(
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      int transportIndex) {
    return onData(header, buffer, length, source, transportIndex) + readOn(buffer, transportIndex);
  }

  private int mostInTurn() {
    return Math.max(MOST_IN_TURN, room == null ? 0 : room.clients());
  }

  private int readOn(UnsafeBuffer buffer, int transportIndex) {
    int bytes = 0;
    for (int i = 1; i < mostInTurn() && datagram != null; i++) {
      isReadingOn = true;
      InetSocketAddress next = receive(datagram);
      isReadingOn = false;
      if (next == null) {
        break;
      }
      int nextLength = datagram.position();
      if (isValidFrame(buffer, nextLength)) {
        bytes += onNext(buffer, nextLength, next, transportIndex);
      }
    }
    return bytes;
  }

  private int onData(
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      int transportIndex) {
    if (DataHeaderFlyweight.isHeartbeat(buffer, length)) {
      signals.onHeard(header.sessionId(), header.streamId(), header.flags());
    }
    return super.onDataPacket(header, buffer, length, source, transportIndex);
  }

  private int onNext(
      UnsafeBuffer buffer, int length, InetSocketAddress source, int transportIndex) {
    switch (FrameDescriptor.frameType(buffer, 0)) {
      case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD -> {
        nextData.wrap(buffer);
        return onData(nextData, buffer, length, source, transportIndex);
      }
      case HeaderFlyweight.HDR_TYPE_SETUP -> {
        nextSetup.wrap(buffer);
        onSetup(nextSetup, buffer, source, transportIndex);
      }
      default -> {
        // round trips are measured by a congestion control that is not used here
      }
    }
    return 0;
  }

  @Override
  public void onSetupMessage(
      SetupFlyweight header,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      int transportIndex) {
    onSetup(header, buffer, source, transportIndex);
    readOn(buffer, transportIndex);
  }

  private void onSetup(
      SetupFlyweight header, UnsafeBuffer buffer, InetSocketAddress source, int transportIndex) {
    if (newcomers == null) {
      takeUp(header, buffer, source, transportIndex);
      return;
    }
    Newcomer newcomer = newcomers.add(header, buffer, source, gate.signer());
    if (newcomer != null) {
      ask(header.sessionId(), header.streamId(), newcomer.number, source);
    }
  }

  private void takeUp(
      SetupFlyweight header, UnsafeBuffer buffer, InetSocketAddress source, int transportIndex) {
    boolean isOfClient = header.streamId() == StreamKind.INGRESS.streamId();
    if (!isOfClient || room == null || room.takesStream(header.sessionId())) {
      if (speakers != null && isOfClient) {
        speakers.onTakenUp(header.sessionId());
      }
      super.onSetupMessage(header, buffer, SetupFlyweight.HEADER_LENGTH, source, transportIndex);
    }
  }
}
