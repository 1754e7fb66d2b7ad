package io.hotpair.transport.socket;

import static io.aeron.protocol.HeaderFlyweight.VERSION_FIELD_OFFSET;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The datagrams of one burst, laid out for a send with segmentation offload. The kernel cuts at a
 * fixed length, so all datagrams but the last are padded to the longest one's length.
 *
 * <p>A padded datagram has the top bit of its version byte set, and ends with its own length. The
 * padding follows the signature, and is removed before any check. Receivers that cannot remove it
 * get the same datagrams one at a time. Not thread-safe. It does not allocate.
 */
final class Segments {
  /** Marks a status message whose sender removes padding. Aeron does not use this flag. */
  static final byte ACCEPTED_FLAG = 0x02;

  /** The limit of the first kernels that had the offload. */
  static final int MAX_COUNT = 64;

  /** With their headers, the datagrams must fit in the 64 KiB that a receiver merges. */
  static final int MAX_LENGTH = 62 << 10;

  private static final int PADDED = 0x80;

  private final ByteBuffer bytes = ByteBuffer.allocateDirect(MAX_LENGTH);
  private final UnsafeBuffer view = new UnsafeBuffer(bytes);
  private final int[] lengths = new int[MAX_COUNT];
  private int segmentLength;
  private int count;

  /** Starts a burst. Each of its datagrams has this length, or is at least two bytes shorter. */
  void begin(int longest) {
    segmentLength = longest;
    count = 0;
  }

  /** Copies the bytes from a buffer's position to its limit. */
  void add(ByteBuffer datagram) {
    int at = count * segmentLength;
    int length = datagram.remaining();
    view.putBytes(at, datagram, datagram.position(), length);
    lengths[count++] = length;
  }

  int count() {
    return count;
  }

  int segmentLength() {
    return segmentLength;
  }

  /** Returns all datagrams with their padding, from the buffer's position to its limit. */
  ByteBuffer padded() {
    int at = 0;
    for (int i = 0; i < count - 1; i++, at += segmentLength) {
      if (lengths[i] < segmentLength) {
        // The buffer still holds the bytes of other clients.
        view.setMemory(at + lengths[i], segmentLength - lengths[i], (byte) 0);
        view.putShort(at + segmentLength - Short.BYTES, (short) lengths[i], LITTLE_ENDIAN);
        view.putByte(
            at + VERSION_FIELD_OFFSET, (byte) (view.getByte(at + VERSION_FIELD_OFFSET) | PADDED));
      }
    }
    return bytes.limit(at + lengths[count - 1]).position(0);
  }

  /** Returns one datagram without padding, from the buffer's position to its limit. */
  ByteBuffer datagram(int index) {
    int at = index * segmentLength;
    view.putByte(
        at + VERSION_FIELD_OFFSET, (byte) (view.getByte(at + VERSION_FIELD_OFFSET) & ~PADDED));
    return bytes.limit(at + lengths[index]).position(at);
  }

  /** Removes any padding from a received datagram, which ends at the buffer's position. */
  static void removePadding(ByteBuffer datagram) {
    int end = datagram.position();
    // A doctor's datagram has that bit too, but another type.
    if (!DatagramKind.isData(DatagramKind.of(datagram))
        || (datagram.get(VERSION_FIELD_OFFSET) & PADDED) == 0) {
      return;
    }
    int length =
        Byte.toUnsignedInt(datagram.get(end - 2))
            | Byte.toUnsignedInt(datagram.get(end - 1)) << Byte.SIZE;
    if (length < end) { // otherwise the checks reject the version
      datagram.put(VERSION_FIELD_OFFSET, (byte) (datagram.get(VERSION_FIELD_OFFSET) & ~PADDED));
      datagram.position(length);
    }
  }
}
