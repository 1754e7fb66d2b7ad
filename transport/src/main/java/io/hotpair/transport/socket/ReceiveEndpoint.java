package io.hotpair.transport.socket;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.DataTransportPoller;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.memory.ClientCapacity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for inbound streams. It reads datagrams, and stores the data of the
 * streams that {@link SenderChecks} has accepted.
 *
 * <p>The driver reads one datagram per socket in each duty cycle, and each cycle visits every
 * stream. That is too slow for a thousand clients, so this class also reads the datagrams that are
 * queued after the first.
 *
 * <p>With or without keys, the driver gets only datagrams that pass {@link DatagramCheck} and fit
 * their {@link InboundStream}. All other datagrams are counted and dropped.
 */
public final class ReceiveEndpoint extends ReceiveChannelEndpoint {
  private static final int MAX_BATCH = 64;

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
      PathWarnings warnings,
      DecliningPorts declining,
      InterfaceWatch watch,
      boolean hasOffloads) {}

  private enum Insertion {
    STORED,
    NO_IMAGE,
    TOO_FAR_AHEAD
  }

  private final class CheckedEndpoint implements SenderChecks.Endpoint {
    @Override
    public void challenge(ByteBuffer question, InetSocketAddress source) {
      sendTo(question, isMulticast() ? udpChannel().remoteControl() : source);
    }

    @Override
    public void open(
        SetupFlyweight setup, UnsafeBuffer buffer, InetSocketAddress source, int transportIndex) {
      if (setup.streamId() != StreamKind.CONTROL.streamId()) { // old heartbeats have no value (N2)
        streams.get(setup.sessionId(), setup.streamId()).joinAtPause(setup, clock.nanoTime());
      }
      socket.onIrregularity(clock.nanoTime());
      ReceiveEndpoint.super.onSetupMessage(
          setup, buffer, SetupFlyweight.HEADER_LENGTH, source, transportIndex);
    }
  }

  private final Gate gate;
  private final ClientCapacity room;
  private final ImageAdmission images;
  private final PathWarnings warnings;
  private final NanoClock clock;
  private final ReadySocket socket;
  private final boolean hasOffloads;
  private final InterfaceWatch.Side watched;

  /** Null for unicast. */
  private final GroupSocket group;

  private final IdleSignals signals;
  private final DeclinedStreams declined;
  private final InboundStreams streams;
  private final SenderChecks senders;
  private final AtomicCounter overruns;
  private final DataHeaderFlyweight nextData = new DataHeaderFlyweight();
  private final SetupFlyweight nextSetup = new SetupFlyweight();

  /** The driver's receive buffer, as passed to the last read of this socket. */
  private ByteBuffer datagram;

  /**
   * True while reading a batch. Each read then skips fewer unwanted datagrams, so that a flood
   * cannot stall the duty cycle.
   */
  private boolean isReadingBatch;

  /** Null without receive offload. */
  private CoalescingReader reader;

  public ReceiveEndpoint(
      UdpChannel channel,
      DataPacketDispatcher dispatcher,
      AtomicCounter status,
      MediaDriver.Context context,
      Policy policy,
      ReadySockets sockets) {
    super(channel, dispatcher, status, context);
    hasOffloads = policy.hasOffloads();
    watched = policy.watch().receivers();
    group =
        channel.isMulticast()
            ? new GroupSocket(this, this::replace, channel.remoteData(), null)
            : null;
    gate = policy.gate();
    room = policy.room();
    images = policy.images();
    warnings = policy.warnings();
    clock = context.receiverCachedNanoClock();
    socket = new ReadySocket(sockets, false);
    signals = new IdleSignals(context.receiverCachedNanoClock());
    declined =
        new DeclinedStreams(
            policy.declining().isDeclining(channel.remoteData().getPort()), this::transmit);
    streams = new InboundStreams(context.receiverCachedNanoClock());
    senders = new SenderChecks(policy, streams, new CheckedEndpoint());
    overruns = context.systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS);
    // The first call takes milliseconds to link, and would otherwise delay a failover.
    CoolDown.end(dispatcher, 0, 0);
  }

  @Override
  public void openDatagramChannel(AtomicCounter status) {
    super.openDatagramChannel(status);
    onOpen();
    if (group != null) {
      watched.add(group);
    }
  }

  private void onOpen() {
    reader = hasOffloads ? CoalescingReader.open(receiveDatagramChannel) : null;
    socket.onOpen(receiveDatagramChannel);
  }

  private void replace(DatagramChannel forData, DatagramChannel forReports) {
    DataTransportPoller poller = InterfaceWatch.receiversPoller(context);
    poller.cancelRead(this, this);
    socket.onClose();
    CloseHelper.quietClose(receiveDatagramChannel);
    receiveDatagramChannel = forData;
    sendDatagramChannel = forReports;
    onOpen();
    poller.registerForRead(this, this, 0);
  }

  @Override
  public void close() {
    watched.remove(group);
    socket.onClose();
    super.close();
  }

  @Override
  public int incRefToStream(int streamId) {
    senders.onSubscribed(streamId);
    return super.incRefToStream(streamId);
  }

  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    declined.poll();
    if (!isReadingBatch && reader != null) {
      reader.beginBatch();
    }
    return socket.isReady() || hasRest() ? socket.onRead(receiveForDriver(buffer)) : null;
  }

  /** Returns whether the driver's buffer holds further datagrams. No limit applies to those. */
  private boolean hasRest() {
    return reader != null && reader.hasRest();
  }

  private InetSocketAddress read(ByteBuffer buffer) {
    InetSocketAddress source = reader == null ? super.receive(buffer) : reader.read(buffer);
    Segments.removePadding(buffer);
    return source;
  }

  private InetSocketAddress receiveForDriver(ByteBuffer buffer) {
    datagram = buffer;
    int maxReads = hasRest() ? 0 : isReadingBatch ? MAX_BATCH : maxBatch();
    InetSocketAddress source = read(buffer);
    for (int i = 1; source != null && !senders.isForDriver(buffer, source); i++) {
      if (i >= maxReads && !hasRest()) {
        buffer.position(0); // the driver drops an empty datagram
        return source;
      }
      source = read(buffer);
    }
    return source;
  }

  @Override
  public int sendTo(ByteBuffer frame, InetSocketAddress sender) {
    KnownClient recipient = senders.recipientOf(frame);
    if (DatagramKind.at(frame, 0) == HeaderFlyweight.HDR_TYPE_SM) {
      int flags = HeaderFlyweight.FLAGS_FIELD_OFFSET;
      frame.put(flags, (byte) (frame.get(flags) | Segments.ACCEPTED_FLAG));
      declined.onStatus(frame, sender, recipient, clock.nanoTime());
    }
    return signals.isSuppressed(frame) ? frame.remaining() : transmit(frame, sender, recipient);
  }

  private int transmit(ByteBuffer frame, InetSocketAddress sender, KnownClient recipient) {
    try {
      return sendDatagramChannel.isOpen()
          ? gate.sent(sendDatagramChannel.send(gate.seal(frame, recipient), sender))
          : 0;
    } catch (IOException e) {
      warnings.onSendFailed(sender, e);
      return 0;
    }
  }

  @Override
  public void sendNakMessage(
      ImageConnection[] connections,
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
    super.sendNakMessage(connections, sessionId, streamId, termId, termOffset, wanted);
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
    for (int i = 1; (i < maxBatch() || hasRest()) && datagram != null; i++) {
      InetSocketAddress next = receiveInBatch();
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

  private InetSocketAddress receiveInBatch() {
    isReadingBatch = true;
    try {
      return receive(datagram);
    } finally {
      isReadingBatch = false;
    }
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
      if (images != null && senders.isIngress(header.streamId())) {
        images.onIngressHeartbeat(header);
      }
    }
    if (stream.position(datagram) > stream.highWaterMark()) {
      socket.onIrregularity(clock.nanoTime());
    }
    Insertion result = insert(stream, header, buffer, source);
    follow(result, stream, header, buffer, source);
    if (result == Insertion.STORED
        && header.streamId() != StreamKind.CONTROL.streamId()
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
    stream.storedNs = clock.nanoTime();
    stream.onReceived(datagram);
    return Insertion.STORED;
  }

  /**
   * Returns to a stream after its sender's pause or an outage (N2). Aeron would ignore the sender
   * until the timed-out image has been removed, which takes most of a second. That wait remains for
   * a stream that has outrun its subscriber, whose unread images would pile up.
   */
  private void follow(
      Insertion result,
      InboundStream stream,
      DataHeaderFlyweight header,
      UnsafeBuffer buffer,
      InetSocketAddress source) {
    if (result == Insertion.STORED) {
      stream.isUnread = false;
    } else if (result == Insertion.NO_IMAGE && !stream.isUnread) {
      stream.onMissed(datagram, clock.nanoTime());
      CoolDown.end(dispatcher(), header.sessionId(), header.streamId());
      insert(stream, header, buffer, source); // requests a setup frame
    } else if (result == Insertion.TOO_FAR_AHEAD
        && header.streamId() != StreamKind.CONTROL.streamId()) {
      stream.isUnread = true;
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
        senders.onSetup(nextSetup, buffer, source, transportIndex);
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
    senders.onSetup(header, buffer, source, transportIndex);
    readBatch(buffer, transportIndex);
  }
}
