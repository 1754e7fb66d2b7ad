package io.hotpair.transport.socket;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.ControlTransportPoller;
import io.aeron.driver.media.NetworkUtil;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.hotpair.transport.channel.Channels;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.keys.DatagramSeal;
import io.hotpair.transport.keys.KnownClient;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for outbound streams. With keys, it signs outgoing datagrams and responds
 * to the liveness challenges of receivers.
 */
public final class SendEndpoint extends SendChannelEndpoint {
  private static final int MAX_BATCH = 64;

  /**
   * The read limit grows with the number of streams. More streams cause more status messages, and
   * leave fewer duty cycles in which to read them.
   */
  private static final int REPORTS_OF_STREAM = 2;

  private final Gate gate;
  private final Bursts bursts;
  private final AtomicCounter bytesSent;
  private final AtomicCounter shortSends;
  private final ReadySocket socket;
  private final InterfaceWatch.Side watched;

  /** Null for unicast. */
  private final GroupSocket group;

  /** The client that this socket sends to, if that client has its own key. Otherwise null. */
  private final String clientName;

  private final Long2ObjectHashMap<OutboundStream> streams = new Long2ObjectHashMap<>();
  private final NanoClock clock;
  private final LifeFrame answer = new LifeFrame();
  private final IdleSignals signals;
  private final Destinations destinations;
  private final SendingSockets sending;
  private final PathWarnings warnings;
  private final StatusMessageFlyweight nextReport = new StatusMessageFlyweight();
  private final NakFlyweight nextNak = new NakFlyweight();

  /** The driver's receive buffer, as passed to the last read of this socket. */
  private ByteBuffer report;

  /**
   * Set by the first status message. No data is sent before that message, so no valid NAK can
   * precede it.
   */
  private DriverConductorProxy conductor;

  /**
   * True while reading a batch. Each read then skips fewer unwanted datagrams, so that a flood
   * cannot stall the duty cycle.
   */
  private boolean isReadingBatch;

  /** The number of this socket's streams that have a burst. */
  private int begunBursts;

  /** Retransmissions leave one at a time, because a burst may have caused the loss. */
  private boolean isRetransmitting;

  public SendEndpoint(
      UdpChannel channel,
      AtomicCounter status,
      MediaDriver.Context context,
      Gate gate,
      ReadySockets sockets,
      Bursts bursts,
      PathWarnings warnings,
      InterfaceWatch watch) {
    super(channel, status, context);
    watched = watch.senders();
    group =
        channel.isMulticast()
            ? new GroupSocket(this, this::replace, channel.remoteControl(), connectAddress)
            : null;
    this.gate = gate;
    this.bursts = bursts;
    bytesSent = context.systemCounters().get(SystemCounterDescriptor.BYTES_SENT);
    shortSends = context.systemCounters().get(SystemCounterDescriptor.SHORT_SENDS);
    // Status messages are never urgent, because a sender may run a whole window ahead of them.
    socket = new ReadySocket(sockets, true);
    clock = context.senderCachedNanoClock();
    signals = new IdleSignals(clock);
    clientName = channel.channelUri().get(CommonContext.ALIAS_PARAM_NAME);
    this.warnings = warnings;
    sending = new SendingSockets(channel.protocolFamily(), connectAddress != null);
    destinations = new Destinations(sending, context.nameResolver(), warnings);
    if (connectAddress != null) {
      destinations.add(
          NetworkUtil.formatAddressAndPort(connectAddress.getAddress(), connectAddress.getPort()),
          connectAddress,
          false,
          0);
    }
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
    socket.onOpen(receiveDatagramChannel);
    sending.onOpen(sendDatagramChannel);
  }

  private void replace(DatagramChannel forReports, DatagramChannel forData) {
    ControlTransportPoller poller = InterfaceWatch.sendersPoller(context);
    poller.cancelRead(this);
    socket.onClose();
    CloseHelper.quietCloseAll(receiveDatagramChannel, sendDatagramChannel);
    receiveDatagramChannel = forReports;
    sendDatagramChannel = forData;
    onOpen();
    poller.registerForRead(this);
  }

  @Override
  public void close() {
    watched.remove(group);
    socket.onClose();
    super.close();
    sending.onClose();
  }

  @Override
  public void addDestination(ChannelUri uri, InetSocketAddress address, long registrationId) {
    boolean isOptional = Channels.OPTIONAL.equals(uri.get(CommonContext.ALIAS_PARAM_NAME));
    destinations.add(
        uri.get(CommonContext.ENDPOINT_PARAM_NAME), address, isOptional, clock.nanoTime());
  }

  @Override
  public void checkForReResolution(long nowNs, DriverConductorProxy conductorProxy) {
    destinations.followNames(nowNs);
  }

  @Override
  public void registerForSend(NetworkPublication publication) {
    super.registerForSend(publication);
    Burst burst =
        new Burst(new BurstingStream(publication), Bursts.mtuOf(publication), clock.nanoTime());
    streams.put(
        Hashing.compoundKey(publication.sessionId(), publication.streamId()),
        new OutboundStream(burst));
  }

  @Override
  public void unregisterForSend(NetworkPublication publication) {
    super.unregisterForSend(publication);
    OutboundStream stream =
        streams.remove(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
    if (stream != null && stream.burst.count() > 0) {
      bursts.onClosed(stream.burst);
      begunBursts--;
    }
  }

  @Override
  public int send(ByteBuffer frame) {
    KnownClient client = client();
    if (isForNobody(client) || signals.isSuppressed(frame)) {
      return frame.remaining();
    }
    Burst burst = burstFor(frame);
    boolean isTaken =
        burst != null
            ? burst.add(frame)
            : sendDatagramChannel.isOpen()
                && destinations.send(gate.seal(frame, client), clock.nanoTime());
    if (!isTaken) {
      shortSends.increment(); // makes the sender read its status messages in this duty cycle
      return 0;
    }
    OutboundStream stream = gate.hasKeys() ? streamOf(frame) : null;
    if (stream != null) {
      stream.onSent(frame, clock.nanoTime());
    }
    return frame.remaining();
  }

  private KnownClient client() {
    return clientName == null ? null : gate.client(clientName);
  }

  /** Returns whether the key of this socket's client was revoked. */
  private boolean isForNobody(KnownClient client) {
    return clientName != null && client == null;
  }

  /** Returns the burst that a frame begins or continues, or null if the frame leaves by itself. */
  private Burst burstFor(ByteBuffer frame) {
    if ((begunBursts == 0 && frame.remaining() <= Burst.MIN_DATAGRAM_LENGTH)
        || isRetransmitting
        || !DatagramKind.isData(DatagramKind.at(frame, frame.position()))
        || LifeFrame.intAt(frame, frame.position()) == 0) { // a heartbeat
      return null;
    }
    OutboundStream stream = streamOf(frame);
    if (stream == null || stream.burst.count() > 0) {
      return stream == null ? null : stream.burst;
    }
    long nowNs = clock.nanoTime();
    // The receivers of a control stream report no loss, so its bursts would never shrink.
    if (streamIdOf(frame) == StreamKind.CONTROL.streamId()
        || !stream.burst.beginsWith(frame, nowNs)
        || !destinations.takeBursts(nowNs)
        || !bursts.areAllowed()) {
      return null;
    }
    bursts.onBegun(stream.burst);
    begunBursts++;
    return stream.burst;
  }

  /** Returns the stream of a data or setup frame, or else null. */
  private OutboundStream streamOf(ByteBuffer frame) {
    int index = frame.position();
    int type = DatagramKind.at(frame, index);
    if (!DatagramKind.isData(type) && type != HeaderFlyweight.HDR_TYPE_SETUP) {
      return null;
    }
    int sessionId = LifeFrame.intAt(frame, index + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
    return streams.get(Hashing.compoundKey(sessionId, streamIdOf(frame)));
  }

  private static int streamIdOf(ByteBuffer frame) {
    return LifeFrame.intAt(frame, frame.position() + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
  }

  @Override
  public int send(ByteBuffer frame, InetSocketAddress receiver) {
    return gate.sent(super.send(gate.seal(frame), receiver));
  }

  /**
   * Reads the next datagram for this socket's streams. In a multicast group, every sender also
   * receives the status messages for other senders, and skips them here.
   */
  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {
    return socket.isReady() ? socket.onRead(receiveForDriver(buffer)) : null;
  }

  /** A connected socket reports a firewall's rejection to the next reader. */
  private InetSocketAddress read(ByteBuffer buffer) {
    try {
      return super.receive(buffer);
    } catch (Exception e) { // Aeron throws checked exceptions without declaring them
      if (connectAddress == null || !(e instanceof SocketException)) {
        throw e;
      }
      warnings.onSendFailed(connectAddress, e);
      return null;
    }
  }

  private InetSocketAddress receiveForDriver(ByteBuffer buffer) {
    report = buffer;
    InetSocketAddress source = read(buffer);
    for (int i = 1; source != null && !isForDriver(buffer, source); i++) {
      if (i >= (isReadingBatch ? MAX_BATCH : maxBatch())) {
        buffer.position(0); // the driver drops an empty datagram
        return source;
      }
      source = read(buffer);
    }
    return source;
  }

  /**
   * Handles a status message, and then reads a batch of queued datagrams. Many streams may share
   * this socket, and the driver itself reads only one datagram in each duty cycle.
   */
  @Override
  public void onStatusMessage(
      StatusMessageFlyweight message,
      UnsafeBuffer buffer,
      int length,
      InetSocketAddress source,
      DriverConductorProxy conductor) {
    this.conductor = conductor;
    onReport(message, buffer, length, source);
    readBatch(buffer);
  }

  /**
   * Handles a NAK, and then reads a batch of queued datagrams. After a pause, thousands of repeated
   * NAKs may be queued ahead of the status messages.
   */
  @Override
  public void onNakMessage(
      NakFlyweight message, UnsafeBuffer buffer, int length, InetSocketAddress source) {
    retransmit(message, buffer, length, source);
    if (conductor != null) {
      readBatch(buffer);
    }
  }

  private void retransmit(
      NakFlyweight nak, UnsafeBuffer buffer, int length, InetSocketAddress source) {
    OutboundStream stream = streams.get(Hashing.compoundKey(nak.sessionId(), nak.streamId()));
    if (stream != null) {
      stream.burst.onLoss(clock.nanoTime());
    }
    isRetransmitting = true;
    try {
      super.onNakMessage(nak, buffer, length, source); // the driver has no retransmit delay
    } finally {
      isRetransmitting = false;
    }
  }

  private void readBatch(UnsafeBuffer buffer) {
    for (int i = 1; i < maxBatch(); i++) {
      isReadingBatch = true;
      InetSocketAddress next = receive(report);
      isReadingBatch = false;
      if (next == null) {
        break;
      }
      int length = report.position();
      if (isValidFrame(buffer, length)) {
        int type = FrameDescriptor.frameType(buffer, 0);
        if (type == HeaderFlyweight.HDR_TYPE_SM) {
          nextReport.wrap(buffer);
          onReport(nextReport, buffer, length, next);
        } else if (type == HeaderFlyweight.HDR_TYPE_NAK) {
          nextNak.wrap(buffer);
          retransmit(nextNak, buffer, length, next);
        }
      }
    }
  }

  private int maxBatch() {
    return MAX_BATCH + REPORTS_OF_STREAM * streams.size();
  }

  private void onReport(
      StatusMessageFlyweight message, UnsafeBuffer buffer, int length, InetSocketAddress source) {
    if (streams.containsKey(Hashing.compoundKey(message.sessionId(), message.streamId()))) {
      signals.onHeard(message.sessionId(), message.streamId(), message.flags());
    }
    destinations.onStatusMessage(
        source, (message.flags() & Segments.ACCEPTED_FLAG) != 0, clock.nanoTime());
    boolean hasDeclined =
        destinations.onDemand(
            source, (message.flags() & DeclinedStreams.FLAG) != 0, clock.nanoTime());
    if (!hasDeclined || (message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) == 0) {
      super.onStatusMessage(message, buffer, length, source, conductor);
    }
  }

  private boolean isForDriver(ByteBuffer datagram, InetSocketAddress source) {
    int type = DatagramKind.of(datagram);
    if (!DatagramKind.isForSenders(type) || datagram.position() < LifeFrame.LENGTH) {
      return !DatagramKind.isForReceivers(type) && gate.reject(Reason.DATAGRAM, source);
    }
    OutboundStream stream = streams.get(LifeFrame.stream(datagram));
    // Drop datagrams for other senders before verifying signatures, because there are many of them.
    if (gate.hasKeys() && stream == null) {
      return false;
    }
    if (!gate.opens(datagram, source) || !gate.isWellFormed(datagram, source)) {
      return false;
    }
    if (!isReceiver(gate.signer())) {
      return gate.reject(Reason.SPEAKER, source);
    }
    if (type != LifeFrame.QUESTION) {
      return true;
    }
    if (stream != null && stream.hasSent()) {
      long join = stream.joinPosition(clock.nanoTime());
      send(answer.answer(datagram, OutboundStream.termId(join), OutboundStream.termOffset(join)));
    }
    return false;
  }

  private boolean isReceiver(KnownClient signer) {
    return signer == null || signer.isNamed(clientName);
  }

  private final class BurstingStream implements Burst.Stream {
    private final NetworkPublication publication;

    BurstingStream(NetworkPublication publication) {
      this.publication = publication;
    }

    @Override
    public void offerNext() {
      bytesSent.getAndAddRelease(Bursts.serve(publication, clock.nanoTime()));
    }

    @Override
    public boolean send(Burst burst) {
      KnownClient client = client();
      if (!isForNobody(client)) {
        bursts.segments.begin(burst.longest() + (gate.hasKeys() ? DatagramSeal.LENGTH : 0));
        for (int i = 0; i < burst.count(); i++) {
          bursts.segments.add(gate.seal(burst.datagram(i), client));
        }
        if (!destinations.send(bursts.segments, clock.nanoTime())) {
          burst.onFullSocket(clock.nanoTime());
          return false;
        }
      }
      begunBursts--;
      return true;
    }
  }
}
