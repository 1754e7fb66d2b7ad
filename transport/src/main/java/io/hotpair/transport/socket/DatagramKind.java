package io.hotpair.transport.socket;

import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;

/**
 * Classifies Aeron datagrams by frame type. A socket receives every multicast group that any
 * process on its host has joined on the same port. When nodes and clients share a host, senders
 * therefore get datagrams that are meant for receivers, and vice versa.
 */
public final class DatagramKind {
  private static final int NONE = -1;

  private DatagramKind() {}

  /** Returns the type of a received datagram's first frame, or -1 if the datagram is too short. */
  public static int of(ByteBuffer datagram) {
    return datagram.position() < HeaderFlyweight.MIN_HEADER_LENGTH ? NONE : at(datagram, 0);
  }

  /**
   * Returns the type of the frame at an index. The type is the upper half of the header's second
   * 32-bit word.
   */
  static int at(ByteBuffer datagram, int index) {
    return LifeFrame.intAt(datagram, index + HeaderFlyweight.VERSION_FIELD_OFFSET) >>> Short.SIZE;
  }

  /** Returns whether receivers send this frame type to senders. */
  static boolean isForSenders(int type) {
    return type == HeaderFlyweight.HDR_TYPE_SM
        || type == HeaderFlyweight.HDR_TYPE_NAK
        || type == LifeFrame.QUESTION;
  }

  /** Returns whether senders send this frame type to receivers. */
  static boolean isForReceivers(int type) {
    return isData(type) || type == HeaderFlyweight.HDR_TYPE_SETUP || type == LifeFrame.ANSWER;
  }

  /** Returns whether this frame type is data, padding or a heartbeat. */
  public static boolean isData(int type) {
    return type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD;
  }
}
