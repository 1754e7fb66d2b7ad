package io.hotpair.transport.socket;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.memory.ClientCapacity;
import io.hotpair.transport.socket.PendingStreams.PendingStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for inbound streams. It ignores a new stream while there is no capacity
 * for it. The sender repeats its setup frame ten times a second until the stream is accepted.
 *
 * <p>The driver reads one datagram per socket in each duty cycle, and each cycle visits every
 * stream. That is too slow for a thousand clients, so this class also reads the datagrams that are
 * queued after the first.
 *
 * <p>With keys, the driver gets only validly signed datagrams. The check cannot happen later,
 * because the driver keeps the first frame for each stream position, and a forged frame would
 * displace the real one. A stream is accepted only after its sender has proved that it is alive
 * ({@link PendingStreams}), and at a position that the sender confirms ({@link OutboundStream}).
 *
 * <p>With or without keys, the driver gets only datagrams that pass {@link DatagramCheck} and fit
 * their {@link InboundStream}. All other datagrams are counted and dropped.
 */
public final class ReceiveEndpoint extends ReceiveChannelEndpoint {
  private static final int MAX_BATCH = 64;
  private static final long HINT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * Decides which datagrams and streams a driver accepts.
   *
   * @param speakers null unless clients have their own keys.
   * @param room null if the number of clients is not limited.
   * @param images null unless this process is a node or watchdog.
   */
  public record Policy(
      Gate gate,
      Speakers speakers,
      ClientCapacity room,
      ImageAdmission images,
      PathWarnings warnings) {}

  private enum Insertion {
    STORED,
    NO_IMAGE,
    TOO_FAR_AHEAD
  }

  private final Gate gate;
  private final Speakers speakers;
  private final ClientCapacity room;
  private final ImageAdmission images;
  private final PathWarnings warnings;
  private final NanoClock clock;
  private final ReadySocket socket;

  /** Null without keys. */
  private final PendingStreams pendingStreams;

  private final IdleSignals signals;
  private final InboundStreams streams;
  private final AtomicCounter overruns;
  private final LifeFrame question = new LifeFrame();
  private final DataHeaderFlyweight nextData = new DataHeaderFlyweight();
  private final SetupFlyweight nextSetup = new SetupFlyweight();

  /** The driver's receive buffer, as passed to the last read of this socket. */
  private ByteBuffer datagram;

  /**
   * True while reading a batch. Each read then skips fewer unwanted datagrams, so that a flood
   * cannot stall the duty cycle.
   */
  private boolean isReadingBatch;

  /** Set by the driver's conductor thread. */
  private volatile boolean isIngress;

  private long lastHintNs = System.nanoTime() - HINT_INTERVAL_NS;

  public ReceiveEndpoint(
      UdpChannel channel,
      DataPacketDispatcher dispatcher,
      AtomicCounter status,
      MediaDriver.Context context,
      Policy policy,
      ReadySockets sockets) {
    super(channel, dispatcher, status, context);
    gate = policy.gate();
    speakers = policy.speakers();
    room = policy.room();
    images = policy.images();
    warnings = policy.warnings();
    clock = context.receiverCachedNanoClock();
    socket = new ReadySocket(sockets, false);
    signals = new IdleSignals(context.receiverCachedNanoClock());
    pendingStreams = gate.hasKeys() ? new PendingStreams() : null;
    streams = new InboundStreams(context.receiverCachedNanoClock());
    overruns = context.systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS);
  }

  @Override
  public void openDatagramChannel(AtomicCounter status) {
    super.openDatagramChannel(status);
    socket.onOpen(receiveDatagramChannel());
  }

  @Override
  public void close() {
    socket.onClose();
    super.close();
  }

  @Override
  public int incRefToStream(int streamId) {
    if (streamId == StreamKind.INGRESS.streamId()) {
      isIngress = true;
    }
    return super.incRefToStream(streamId);
  }

  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    return socket.isReady() ? socket.onRead(receiveForDriver(buffer)) : null;
  }

  private InetSocketAddress receiveForDriver(ByteBuffer buffer) {
    datagram = buffer;
    InetSocketAddress source = super.receive(buffer);
    for (int i = 1; source != null && !isForDriver(buffer, source); i++) {
      if (i >= (isReadingBatch ? MAX_BATCH : maxBatch())) {
        buffer.position(0); // the driver drops an empty datagram
        return source;
      }
      source = super.receive(buffer);
    }
    return source;
  }

  private boolean isForDriver(ByteBuffer received, InetSocketAddress source) {
    int type = DatagramKind.of(received);
    if (!DatagramKind.isForReceivers(type)) {
      return !DatagramKind.isForSenders(type) && gate.reject(Reason.DATAGRAM, source);
    }
    if (!gate.opens(received, source)) {
      challengeRejectedSender(received, source);
      return false;
    }
    if (!gate.isWellFormed(received, source)) {
      return false;
    }
    boolean isAnswer = type == LifeFrame.ANSWER;
    int sessionId = isAnswer ? LifeFrame.sessionId(received) : LifeFrame.setupSessionId(received);
    int streamId = isAnswer ? LifeFrame.streamId(received) : LifeFrame.setupStreamId(received);
    if (!isAuthorized(sessionId, streamId)) {
      // Every client announces the preparing stream, so rejecting it needs no warning.
      return streamId != DriverSettings.PREPARING_STREAM && gate.reject(Reason.SPEAKER, source);
    }
    if (isAnswer && pendingStreams != null) {
      onAnswer(received);
    }
    return !isAnswer;
  }

  /**
   * Returns whether the current signer may use a stream. A client key is valid only for ingress
   * streams, on a socket that subscribes to them.
   */
  private boolean isAuthorized(int sessionId, int streamId) {
    if (speakers == null) {
      return true;
    }
    return isIngress(streamId) ? speakers.mayUse(sessionId, gate.signer()) : gate.signer() == null;
  }

  private boolean isIngress(int streamId) {
    return streamId == StreamKind.INGRESS.streamId() && isIngress;
  }

  /**
   * Handles the response to a challenge. The setup frame may be a replay, so the stream starts
   * after all data that was already delivered.
   */
  private void onAnswer(ByteBuffer answer) {
    PendingStream pending =
        pendingStreams.admit(LifeFrame.stream(answer), LifeFrame.number(answer), gate.signer());
    InboundStream stream = pending == null ? null : admit(pending.setup, pending.source);
    if (stream == null) {
      return;
    }
    stream.joinNoEarlierThan(stream.highWaterMark(), pending.setup);
    if (LifeFrame.hasJoinPosition(answer)) {
      stream.joinNoEarlierThan(
          stream.position(LifeFrame.joinTermId(answer), LifeFrame.joinTermOffset(answer)),
          pending.setup);
    }
    super.onSetupMessage(
        pending.setup, pending.buffer, SetupFlyweight.HEADER_LENGTH, pending.source, 0);
  }

  /**
   * Occasionally challenges a rejected sender, which would otherwise get no hint about the cause.
   * The sender then sees a key that it does not have. The challenge is barely longer than the
   * sender's own datagram.
   */
  private void challengeRejectedSender(ByteBuffer received, InetSocketAddress source) {
    boolean isIntroduction =
        DatagramKind.of(received) == HeaderFlyweight.HDR_TYPE_SETUP
            && received.position() >= SetupFlyweight.HEADER_LENGTH;
    if (gate.hasKeys() && isIntroduction && System.nanoTime() - lastHintNs > HINT_INTERVAL_NS) {
      lastHintNs = System.nanoTime();
      ask(LifeFrame.setupSessionId(received), LifeFrame.setupStreamId(received), 0, source);
    }
  }

  /** Sends a challenge to the address that also receives the driver's status messages. */
  private void ask(int sessionId, int streamId, long number, InetSocketAddress source) {
    sendTo(
        question.question(sessionId, streamId, number),
        isMulticast() ? udpChannel().remoteControl() : source);
  }

  @Override
  public int sendTo(ByteBuffer frame, InetSocketAddress sender) {
    if (signals.isSuppressed(frame)) {
      return frame.remaining();
    }
    KnownClient client = null;
    if (speakers != null && isIngress(LifeFrame.streamId(frame))) {
      // Until a stream has an owner, any frame about it is a reply to the current datagram.
      client = speakers.ownerOr(LifeFrame.sessionId(frame), gate.signer());
    }
    try {
      return sendDatagramChannel.isOpen()
          ? gate.sent(sendDatagramChannel.send(gate.seal(frame, client), sender))
          : 0;
    } catch (IOException e) {
      warnings.onSendFailed(sender, e);
      return 0;
    }
  }

  @Override
  public void sendNakMessage(
      ImageConnection[] senders,
      int sessionId,
      int streamId,
      int termId,
      int termOffset,
      int length) {
    InboundStream stream = streams.get(sessionId, streamId);
    int wanted =
        stream == null
            ? length
            : stream.repairs.onNak(stream.position(termId, termOffset), length, clock.nanoTime());
    super.sendNakMessage(senders, sessionId, streamId, termId, termOffset, wanted);
  }

  @Override
  public int onDataPacket(
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      int transportIndex) {
    return onData(header, buffer, length, source, transportIndex)
        + readBatch(buffer, transportIndex);
  }

  private int maxBatch() {
    return Math.max(MAX_BATCH, room == null ? 0 : room.clients());
  }

  private int readBatch(UnsafeBuffer buffer, int transportIndex) {
    int bytes = 0;
    for (int i = 1; i < maxBatch() && datagram != null; i++) {
      isReadingBatch = true;
      InetSocketAddress next = receive(datagram);
      isReadingBatch = false;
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
    if (images != null && images.isStarved(header.sessionId(), header.streamId())) {
      return 0;
    }
    InboundStream stream = streams.get(header.sessionId(), header.streamId());
    if (stream == null) {
      // The driver has no image to write to, and only asks the sender for a setup frame.
      return super.onDataPacket(header, buffer, length, source, transportIndex);
    }
    // Gaps in the control stream are padded at once. A late datagram could overlap that padding.
    if (header.streamId() == StreamKind.CONTROL.streamId()
        && stream.position(datagram) < stream.highWaterMark()) {
      return 0;
    }
    if (!stream.fits(datagram)) {
      gate.reject(Reason.STREAM, source);
      return 0;
    }
    if (DataHeaderFlyweight.isHeartbeat(buffer, length)) {
      signals.onHeard(header.sessionId(), header.streamId(), header.flags());
      if (images != null && isIngress(header.streamId())) {
        images.onIngressHeartbeat(header);
      }
    }
    Insertion result = insert(stream, header, buffer, source);
    if (header.streamId() == StreamKind.CONTROL.streamId()) {
      followControl(result, stream, header, buffer, source);
    } else if (result == Insertion.STORED
        && stream.repairs.onDatagram(stream.position(datagram), length, clock.nanoTime())) {
      warnings.onLargeDatagramsLost(source, stream.mtuLength());
    }
    return result == Insertion.NO_IMAGE ? 0 : length;
  }

  private Insertion insert(
      InboundStream stream,
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      InetSocketAddress source) {
    long overrunsBefore = overruns.getPlain();
    if (super.onDataPacket(header, buffer, datagram.position(), source, 0) == 0) {
      return Insertion.NO_IMAGE;
    }
    if (overruns.getPlain() != overrunsBefore) {
      return Insertion.TOO_FAR_AHEAD;
    }
    streams.onActive(stream);
    stream.onReceived(datagram);
    return Insertion.STORED;
  }

  /**
   * Returns to the newest control messages after an outage (N2). Aeron would ignore the sender
   * until the image has timed out and been removed, which takes almost two seconds.
   */
  private void followControl(
      Insertion result,
      InboundStream stream,
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      InetSocketAddress source) {
    if (result == Insertion.STORED) {
      stream.isUnread = false;
    } else if (result == Insertion.NO_IMAGE && !stream.isUnread) {
      dispatcher().removeCoolDown(header.sessionId(), header.streamId());
      insert(stream, header, buffer, source); // requests a setup frame
    } else if (result == Insertion.TOO_FAR_AHEAD && header.frameLength() > 0) {
      // The driver pads the gap before the heartbeat, which moves the image's window.
      stream.toHeartbeatAhead(datagram, header);
      stream.isUnread = insert(stream, header, buffer, source) != Insertion.STORED;
    }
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
        // no other type passes isForDriver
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
    readBatch(buffer, transportIndex);
  }

  private void onSetup(
      SetupFlyweight header, UnsafeBuffer buffer, InetSocketAddress source, int transportIndex) {
    if (pendingStreams == null) {
      if (admit(header, source) != null) {
        super.onSetupMessage(header, buffer, SetupFlyweight.HEADER_LENGTH, source, transportIndex);
      }
      return;
    }
    PendingStream pending = pendingStreams.add(header, buffer, source, gate.signer());
    if (pending != null) {
      ask(header.sessionId(), header.streamId(), pending.number, source);
    }
  }

  /** Returns the stream that a setup frame describes, or null if the driver must not create it. */
  private InboundStream admit(SetupFlyweight setup, InetSocketAddress source) {
    InboundStream stream = streams.find(setup);
    if (stream != null && !stream.matches(setup)) {
      gate.reject(Reason.STREAM, source);
      return null;
    }
    if (images != null && !images.admits(setup)) {
      gate.reject(Reason.CAPACITY, source);
      return null;
    }
    boolean isOfClient = isIngress(setup.streamId());
    if (isOfClient && room != null && !room.acceptsStream(setup.sessionId())) {
      return null; // the room raises its own notice
    }
    if (stream == null) {
      stream = streams.add(setup);
    }
    if (stream == null
        || (isOfClient && speakers != null && !speakers.assign(setup.sessionId(), gate.signer()))) {
      gate.reject(Reason.CAPACITY, source);
      return null;
    }
    streams.onActive(stream);
    return stream;
  }
}
