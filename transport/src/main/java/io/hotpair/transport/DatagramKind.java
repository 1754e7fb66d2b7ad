package io.hotpair.transport;

import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;

/**
 * What a datagram of Aeron is for. A socket hears all groups that anybody on its host has joined on
 * its port: where nodes and clients share a host, senders hear what is for receivers, and receivers
 * what is for senders.
 */
final class DatagramKind {
  private static final int NONE = -1;

  private DatagramKind() {}

  /** The type of a received datagram's first frame, or -1 if it is too short to have one. */
  static int of(ByteBuffer datagram) {
    return datagram.position() < HeaderFlyweight.MIN_HEADER_LENGTH ? NONE : at(datagram, 0);
  }

  /** The type of the frame at an index: the upper half of the header's second word. */
  static int at(ByteBuffer datagram, int index) {
    return LifeFrame.intAt(datagram, index + HeaderFlyweight.VERSION_FIELD_OFFSET) >>> Short.SIZE;
  }

  /** Whether a receiver sends this type to senders. */
  static boolean isForSenders(int type) {
    return type == HeaderFlyweight.HDR_TYPE_SM
        || type == HeaderFlyweight.HDR_TYPE_NAK
        || type == LifeFrame.QUESTION;
  }

  /** Whether a sender sends this type to receivers. */
  static boolean isForReceivers(int type) {
    return isData(type) || type == HeaderFlyweight.HDR_TYPE_SETUP || type == LifeFrame.ANSWER;
  }

  /** Whether this type is part of a stream: data, padding or a heartbeat. */
  static boolean isData(int type) {
    return type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD;
  }
}
