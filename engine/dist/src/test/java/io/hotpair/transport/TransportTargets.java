package io.hotpair.transport;

import static io.aeron.logbuffer.FrameDescriptor.BEGIN_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.END_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.UNFRAGMENTED;
import static io.aeron.logbuffer.LogBufferDescriptor.TERM_MIN_LENGTH;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.aeron.logbuffer.TermReader;
import io.aeron.logbuffer.TermRebuilder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.hotpair.fuzz.MessageTargets;
import io.hotpair.fuzz.Target;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.frame.FrameRejections.Reason;
import io.hotpair.transport.frame.Reassembly;
import io.hotpair.transport.keys.DatagramSeal;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.UnheardSenders;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.message.IngressAdapter;
import io.hotpair.transport.message.Recipients;
import io.hotpair.transport.sbe.ConfirmEncoder;
import io.hotpair.transport.socket.DatagramKind;
import io.hotpair.transport.socket.Gate;
import io.hotpair.transport.socket.InboundStream;
import io.hotpair.transport.socket.LifeFrame;
import io.hotpair.transport.socket.RejectedDatagrams;
import io.hotpair.transport.socket.Speakers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicLongPosition;

/** Fuzz targets for datagrams, and for the messages of a client that has its own key. */
public final class TransportTargets {
  private static final InetSocketAddress SOURCE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
  private static final WireKey KEY = new WireKey("", new byte[WireKey.LENGTH]);
  private static final KnownClient CLIENT =
      new KnownClient("desk", List.of(), List.of(new KnownClient.Owners(1, 9)));
  private static final int MTU = 1_408;
  private static final int FRAGMENT_LENGTH = 2 * HEADER_LENGTH;

  private final RejectedDatagrams rejected = new RejectedDatagrams(warning -> {});
  private final Gate withoutKey = gate(null);
  private final Gate withKey = gate(new KeyRing(List.of(KEY)));

  private TransportTargets() {}

  public static List<Target> all() {
    TransportTargets targets = new TransportTargets();
    ByteBuffer sealed = new DatagramSeal().seal(ByteBuffer.wrap(setup()), KEY);
    byte[] signed = Target.copy(new UnsafeBuffer(sealed), 0, sealed.limit());
    List<byte[]> messages = new ArrayList<>(MessageTargets.ingressSeeds());
    // Every seed must be accepted, and a client with its own key cannot confirm.
    messages.removeIf(message -> MessageTargets.templateOf(message) == ConfirmEncoder.TEMPLATE_ID);
    for (byte[] message : messages) {
      new UnsafeBuffer(message)
          .putLong(
              FrameCheck.HEADER_LENGTH,
              KnownClient.idsOf(CLIENT.name()) + 1,
              ByteOrder.LITTLE_ENDIAN);
    }
    return List.of(
        new Target("datagram-seal", input -> targets.open(input, signed), List.of(signed)),
        new Target("datagrams", targets::receive, datagramSeeds()),
        MessageTargets.ofAdapter("ingress-with-key", TransportTargets::deliver, messages));
  }

  private Gate gate(KeyRing keys) {
    return new Gate(keys, new UnheardSenders(keys, warning -> {}), rejected);
  }

  private boolean open(byte[] input, byte[] signed) {
    boolean isAccepted = passes(withKey, received(input));
    if (isAccepted && !Arrays.equals(input, signed)) {
      throw new AssertionError("a changed datagram passed the signature check");
    }
    return isAccepted;
  }

  private boolean passes(Gate gate, ByteBuffer datagram) {
    long before = rejected.counts().total();
    boolean isAccepted = gate.opens(datagram, SOURCE) && gate.isWellFormed(datagram, SOURCE);
    if (rejected.counts().total() - before != (isAccepted ? 0 : 1)) {
      throw new AssertionError("accepted: " + isAccepted + ", but " + rejected.counts());
    }
    return isAccepted;
  }

  /**
   * The input is the datagrams of one stream. They are checked as {@link
   * io.hotpair.transport.socket.ReceiveEndpoint} checks them. Aeron's own code then inserts those
   * of the first term into a term buffer and reads it, because the purpose of the checks is that
   * this code never fails.
   */
  private boolean receive(byte[] input) {
    UnsafeBuffer term = new UnsafeBuffer(new byte[TERM_MIN_LENGTH]);
    SetupFlyweight setup = null;
    InboundStream stream = null;
    boolean isAllAccepted = true;
    for (byte[] bytes : Target.split(input)) {
      ByteBuffer datagram = received(bytes);
      int type = DatagramKind.of(datagram);
      if (!passes(withoutKey, datagram)) {
        isAllAccepted = false;
      } else if (stream == null && type == HeaderFlyweight.HDR_TYPE_SETUP) {
        setup = new SetupFlyweight(new UnsafeBuffer(bytes));
        stream = new InboundStream(setup);
      } else if (stream != null && DatagramKind.isData(type)) {
        if (stream.fits(datagram)) {
          stream.onReceived(datagram);
          insert(new DataHeaderFlyweight(new UnsafeBuffer(bytes)), setup, term);
        } else {
          isAllAccepted = false;
        }
      }
    }
    if (setup != null && setup.termLength() == term.capacity()) {
      read(term, setup.termOffset());
    }
    return isAllAccepted;
  }

  private static void insert(DataHeaderFlyweight data, SetupFlyweight setup, UnsafeBuffer term) {
    if (setup.termLength() == term.capacity()
        && data.termId() == setup.activeTermId()
        && !DataHeaderFlyweight.isHeartbeat(data, data.capacity())) {
      TermRebuilder.insert(term, data.termOffset(), data, data.capacity());
    }
  }

  private static void read(UnsafeBuffer term, int termOffset) {
    FrameRejections rejections = new FrameRejections();
    Reassembly reassembly =
        new Reassembly(
            rejections,
            (buffer, offset, length, header) -> {
              buffer.boundsCheck(offset, length);
              return Action.CONTINUE;
            });
    Header header = new Header(0, Integer.numberOfTrailingZeros(term.capacity()));
    TermReader.read(
        term,
        termOffset,
        reassembly::onFragment,
        Integer.MAX_VALUE,
        header,
        LangUtil::rethrowUnchecked,
        0,
        new AtomicLongPosition());
    if (rejections.count(Reason.LENGTH) > 0) {
      throw new AssertionError("a frame of an impossible length reached the term buffer");
    }
  }

  /** A client's message takes a longer path if it has a key: it is authorized and rewritten. */
  private static void deliver(
      DirectBuffer message, MessageTargets.Receiver receiver, FrameRejections rejections) {
    ClusterId cluster = ClusterId.common();
    DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(new byte[HEADER_LENGTH]));
    frame.reservedValue(cluster.get()).flags(UNFRAGMENTED);
    // Only a media driver can construct an Image. The adapter needs just its session id, here 0.
    Header header = new Header(0, 0, UnsafeApi.allocateInstance(Image.class));
    header.buffer(frame);
    Speakers speakers = new Speakers();
    speakers.assign(0, CLIENT);
    new IngressAdapter(receiver, rejections, cluster, speakers, new Recipients(() -> 0))
        .onFragment(message, 0, message.capacity(), header);
    if (!receiver.followedOwner().stream().allMatch(CLIENT::mayState)) {
      throw new AssertionError("the client subscribed to " + receiver.followedOwner());
    }
  }

  /** A socket leaves the position at the end of the datagram. */
  private static ByteBuffer received(byte[] bytes) {
    return ByteBuffer.wrap(bytes.clone()).position(bytes.length);
  }

  private static List<byte[]> datagramSeeds() {
    DataHeaderFlyweight padding = data(2 * FRAGMENT_LENGTH, HEADER_LENGTH, UNFRAGMENTED);
    padding
        .headerType(HeaderFlyweight.HDR_TYPE_PAD)
        .frameLength(TERM_MIN_LENGTH - 2 * FRAGMENT_LENGTH);
    byte[] first = data(0, FRAGMENT_LENGTH, BEGIN_FRAG_FLAG).byteArray();
    byte[] last = data(FRAGMENT_LENGTH, FRAGMENT_LENGTH, END_FRAG_FLAG).byteArray();
    byte[] both = ByteBuffer.allocate(2 * FRAGMENT_LENGTH).put(first).put(last).array();
    return List.of(
        Target.join(List.of(setup(), last, first, padding.byteArray())),
        Target.join(List.of(setup(), both, last)),
        Target.join(
            List.of(
                frame(HeaderFlyweight.HDR_TYPE_SM, StatusMessageFlyweight.HEADER_LENGTH)
                    .byteArray(),
                frame(HeaderFlyweight.HDR_TYPE_NAK, NakFlyweight.HEADER_LENGTH).byteArray(),
                frame(LifeFrame.QUESTION, LifeFrame.LENGTH).byteArray(),
                frame(LifeFrame.ANSWER, HEADER_LENGTH).byteArray())));
  }

  private static byte[] setup() {
    UnsafeBuffer frame = frame(HeaderFlyweight.HDR_TYPE_SETUP, SetupFlyweight.HEADER_LENGTH);
    return new SetupFlyweight(frame).termLength(TERM_MIN_LENGTH).mtuLength(MTU).byteArray();
  }

  private static DataHeaderFlyweight data(int termOffset, int length, byte flags) {
    DataHeaderFlyweight data =
        new DataHeaderFlyweight(frame(HeaderFlyweight.HDR_TYPE_DATA, length));
    data.termOffset(termOffset).flags(flags);
    return data;
  }

  private static UnsafeBuffer frame(int type, int length) {
    return new HeaderFlyweight(new UnsafeBuffer(new byte[length]))
        .headerType(type)
        .frameLength(length);
  }
}
