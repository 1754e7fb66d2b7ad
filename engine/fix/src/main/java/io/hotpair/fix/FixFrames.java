package io.hotpair.fix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits a connection's byte stream into complete FIX messages. As FIX requires, garbled bytes are
 * skipped up to the start of the next message. The loss then shows as a gap in MsgSeqNum.
 */
final class FixFrames {
  /** The maximum BodyLength. Of a longer message, only this many bytes are read. */
  static final int MAX_BODY_LENGTH = 1 << 14;

  private static final byte[] BEGIN = "8=FIX".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FIX_44 = "8=FIX.4.4\001".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] LENGTH = "\0019=".getBytes(StandardCharsets.US_ASCII);
  private static final int MAX_PREFIX_LENGTH = "8=FIXT.1.1\0019=".length();
  private static final byte[] TYPE = "35=".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] CHECKSUM = "10=".getBytes(StandardCharsets.US_ASCII);
  private static final int MAX_DIGITS = 8;
  private static final int TRAILER_LENGTH = "10=000\001".length();
  private static final byte SOH = 1;

  private final byte[] bytes = new byte[4 * MAX_BODY_LENGTH];
  private final ByteBuffer unread = ByteBuffer.wrap(bytes);
  private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
  private int start;
  private int bodyOffset;
  private int bodyLength;
  private boolean isCut;
  private boolean hasSkippedBytes;

  /**
   * Reads the available bytes if there is room. Returns their count, or -1 at the end of the
   * stream.
   */
  int read(ReadableByteChannel channel) throws IOException {
    if (bodyLength == 0 && start > 0) {
      unread.flip().position(start);
      unread.compact();
      start = 0;
    }
    return unread.hasRemaining() ? channel.read(unread) : 0;
  }

  /** Returns whether a complete message is available. It remains current until {@link #take}. */
  boolean hasNext() {
    int end = unread.position();
    while (bodyLength == 0 && end - start >= MAX_PREFIX_LENGTH) {
      int needed = isAt(start, BEGIN) ? find(end) : 0;
      if (needed > 0) {
        return false;
      }
      if (needed == 0) {
        start++;
        hasSkippedBytes = true;
      }
    }
    return bodyLength > 0;
  }

  /** Returns whether the current message has the right BeginString. */
  boolean isFix44() {
    return isAt(start, FIX_44);
  }

  /** Returns whether any garbled bytes have been skipped so far. */
  boolean hasSkippedBytes() {
    return hasSkippedBytes;
  }

  private boolean isAt(int offset, byte[] text) {
    return Arrays.equals(bytes, offset, offset + text.length, text, 0, text.length);
  }

  /**
   * Looks for a message at the current position. Returns 0 if the bytes are garbled, 1 if more
   * bytes are needed, and -1 if a message was found.
   */
  private int find(int end) {
    int at = start + BEGIN.length + (bytes[start + BEGIN.length] == 'T' ? 1 : 0) + ".4.4".length();
    if (!isAt(at, LENGTH)) {
      return 0;
    }
    at += LENGTH.length;
    int length = 0;
    for (int digits = 0; at < end && bytes[at] != SOH; at++, digits++) {
      if (bytes[at] < '0' || bytes[at] > '9' || digits == MAX_DIGITS) {
        return 0;
      }
      length = 10 * length + bytes[at] - '0';
    }
    int body = at + 1;
    isCut = length > MAX_BODY_LENGTH;
    if (isCut) {
      return findCut(body, end);
    }
    if (body + length + TRAILER_LENGTH > end) {
      return 1;
    }
    int trailer = body + length;
    if (length < "35=0\001".length() || !isFramed(body, trailer)) {
      return 0;
    }
    if (!hasChecksum(trailer)) {
      // Skip the entire frame. Recomputing the checksum for each header nested in it would take too
      // long.
      start = trailer;
      return 0;
    }
    bodyOffset = body;
    bodyLength = length;
    return -1;
  }

  /** Tells a long message from a wrong BodyLength, after which a checksum comes too early. */
  private int findCut(int body, int end) {
    int limit = body + MAX_BODY_LENGTH;
    for (int at = body; at < limit; at++) {
      if (at + CHECKSUM.length > end) {
        return 1;
      }
      if (bytes[at - 1] == SOH && isAt(at, CHECKSUM)) {
        start = at;
        return 0;
      }
    }
    bodyOffset = body;
    bodyLength = MAX_BODY_LENGTH;
    return -1;
  }

  /** Returns whether the current message is only the start of one that is too long. */
  boolean isCut() {
    return isCut;
  }

  private boolean isFramed(int body, int trailer) {
    return isAt(body, TYPE) && bytes[trailer - 1] == SOH && isAt(trailer, CHECKSUM);
  }

  private boolean hasChecksum(int trailer) {
    int sum = 0;
    for (int i = start; i < trailer; i++) {
      sum += bytes[i];
    }
    sum &= 0xff;
    return bytes[trailer + 3] == '0' + sum / 100
        && bytes[trailer + 4] == '0' + sum / 10 % 10
        && bytes[trailer + 5] == '0' + sum % 10
        && bytes[trailer + 6] == SOH;
  }

  /** Advances past the current message. */
  void take() {
    start = bodyOffset + bodyLength + (isCut ? 0 : TRAILER_LENGTH);
    bodyLength = 0;
  }

  UnsafeBuffer buffer() {
    return buffer;
  }

  /** Returns the offset of the current message's body, which starts with MsgType. */
  int offset() {
    return bodyOffset;
  }

  /** Returns the length of the current message's body, excluding the checksum. */
  int length() {
    return bodyLength;
  }
}
