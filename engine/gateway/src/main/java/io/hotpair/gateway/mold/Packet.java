package io.hotpair.gateway.mold;

import io.hotpair.gateway.access.FeedSession;
import java.nio.ByteBuffer;

/** Builds a MoldUDP64 packet: a header, and then each message after its length. Not thread-safe. */
final class Packet {
  static final int NUMBER_OFFSET = FeedSession.LENGTH;
  static final int COUNT_OFFSET = NUMBER_OFFSET + Long.BYTES;
  static final int HEADER_LENGTH = COUNT_OFFSET + Short.BYTES;

  /** The payload of the longest UDP datagram over IPv4. */
  private static final int MAX_LENGTH = 65_507;

  static final int MAX_MESSAGE_LENGTH = MAX_LENGTH - HEADER_LENGTH - Short.BYTES;

  private final ByteBuffer bytes = ByteBuffer.allocateDirect(MAX_LENGTH);
  private final int sharedLength;
  private int count;

  Packet(int sharedLength) {
    this.sharedLength = sharedLength;
  }

  void begin(FeedSession session, long number) {
    session.putInto(bytes.clear());
    bytes.putLong(number).putShort((short) 0);
    count = 0;
  }

  /** A long message fits only an empty packet, and then leaves no room for another. */
  boolean hasRoomFor(int length) {
    return count == 0 || bytes.position() + Short.BYTES + length <= sharedLength;
  }

  void add(byte[] from, int offset, int length) {
    bytes.putShort((short) length).put(from, offset, length);
    count++;
  }

  int count() {
    return count;
  }

  /** Returns the datagram. Without messages, it is a heartbeat. */
  ByteBuffer finish() {
    return bytes.putShort(COUNT_OFFSET, (short) count).flip();
  }
}
