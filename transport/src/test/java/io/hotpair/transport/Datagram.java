package io.hotpair.transport;

import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.hotpair.transport.channel.StreamKind;
import io.hotpair.transport.frame.ClusterId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;

/** Builds Aeron datagrams of one ingress stream, in the state in which a socket has read them. */
public final class Datagram {
  static final int SESSION_ID = 7;
  public static final int STREAM_ID = StreamKind.INGRESS.streamId();
  public static final int INITIAL_TERM_ID =
      Integer.MAX_VALUE; // so that the second term id wraps around
  public static final int TERM_LENGTH = 64 << 10;
  public static final int MTU = 1408;

  private final ByteBuffer bytes = ByteBuffer.allocateDirect(4096).order(ByteOrder.LITTLE_ENDIAN);
  private final long position;
  private int length;

  private Datagram(long position) {
    this.position = position;
  }

  /** Begins a datagram of data at a stream position. */
  public static Datagram at(long position) {
    return new Datagram(position);
  }

  public static Datagram setup() {
    Datagram setup = new Datagram(0);
    setup
        .asSetup()
        .sessionId(SESSION_ID)
        .streamId(STREAM_ID)
        .initialTermId(INITIAL_TERM_ID)
        .activeTermId(INITIAL_TERM_ID)
        .termLength(TERM_LENGTH)
        .mtuLength(MTU)
        .headerType(HeaderFlyweight.HDR_TYPE_SETUP)
        .frameLength(SetupFlyweight.HEADER_LENGTH);
    return setup.withLength(SetupFlyweight.HEADER_LENGTH);
  }

  /** A single frame of a type, with all other fields zero. */
  public static Datagram ofType(int type, int length) {
    return new Datagram(0).withInt(0, length).withInt(4, type << 16).withLength(length);
  }

  public Datagram data(int frameLength) {
    return frame(HeaderFlyweight.HDR_TYPE_DATA, frameLength, BitUtil.align(frameLength, 32));
  }

  public Datagram padding(int frameLength) {
    return frame(HeaderFlyweight.HDR_TYPE_PAD, frameLength, 32);
  }

  public Datagram heartbeat() {
    return frame(HeaderFlyweight.HDR_TYPE_DATA, 0, 32);
  }

  public Datagram withInt(int index, int value) {
    bytes.putInt(index, value);
    return this;
  }

  public Datagram withLength(int value) {
    length = value;
    return this;
  }

  public SetupFlyweight asSetup() {
    return new SetupFlyweight(bytes);
  }

  public ByteBuffer received() {
    return bytes.duplicate().position(length);
  }

  public ByteBuffer toSend() {
    return received().flip();
  }

  private Datagram frame(int type, int frameLength, int sentLength) {
    bytes.putInt(length, frameLength).put(length + 5, (byte) 0xC0).put(length + 6, (byte) type);
    bytes.putInt(length + 8, (int) (position % TERM_LENGTH) + length);
    bytes.putInt(length + 12, SESSION_ID).putInt(length + 16, STREAM_ID);
    bytes.putInt(length + 20, INITIAL_TERM_ID + (int) (position / TERM_LENGTH));
    bytes.putLong(length + 24, ClusterId.common().get());
    length += sentLength;
    return this;
  }
}
