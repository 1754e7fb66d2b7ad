package io.hotpair.fix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds whole messages in what a connection brings. What is garbled is skipped up to the next
 * beginning of a message, as FIX wants it: the gap in the numbers shows it.
 */
final class FixFrames {
  /** Longest body; a message that says more is garbled. */
  static final int MAX_BODY_LENGTH = 1 << 14;

  private static final byte[] BEGIN = "8=FIX.4.4\0019=".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TYPE = "35=".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] CHECKSUM = "10=".getBytes(StandardCharsets.US_ASCII);
  private static final int MOST_DIGITS = 8;
  private static final int TRAILER_LENGTH = "10=000\001".length();
  private static final byte SOH = 1;

  private final byte[] bytes = new byte[4 * MAX_BODY_LENGTH];
  private final ByteBuffer unread = ByteBuffer.wrap(bytes);
  private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
  private int start;
  private int bodyOffset;
  private int bodyLength;
  private boolean hasSkippedBytes;

  /** Takes what has come, if there is room; -1 at the end of the stream. */
  int read(ReadableByteChannel channel) throws IOException {
    if (bodyLength == 0 && start > 0) {
      unread.flip().position(start);
      unread.compact();
      start = 0;
    }
    return unread.hasRemaining() ? channel.read(unread) : 0;
  }

  /** Whether a whole message is there. It stays the next one until it is taken. */
  boolean hasNext() {
    int end = unread.position();
    while (bodyLength == 0 && end - start >= BEGIN.length) {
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

  /** Whether anything garbled has arrived so far. */
  boolean hasSkippedBytes() {
    return hasSkippedBytes;
  }

  private boolean isAt(int offset, byte[] text) {
    return Arrays.equals(bytes, offset, offset + text.length, text, 0, text.length);
  }

  /** 0: garbled; 1: more must come; -1: found. */
  private int find(int end) {
    int at = start + BEGIN.length;
    int length = 0;
    for (int digits = 0; at < end && bytes[at] != SOH; at++, digits++) {
      if (bytes[at] < '0' || bytes[at] > '9' || digits == MOST_DIGITS) {
        return 0;
      }
      length = 10 * length + bytes[at] - '0';
    }
    if (length > MAX_BODY_LENGTH) {
      return 0;
    }
    int body = at + 1;
    if (body + length + TRAILER_LENGTH > end) {
      return 1;
    }
    int trailer = body + length;
    if (length < "35=0\001".length() || !isFramed(body, trailer)) {
      return 0;
    }
    if (!hasChecksum(trailer)) {
      // Skip all of it: to sum the same bytes again for each header nested in it takes too long.
      start = trailer;
      return 0;
    }
    bodyOffset = body;
    bodyLength = length;
    return -1;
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

  /** Goes on behind the message. */
  void take() {
    start = bodyOffset + bodyLength + TRAILER_LENGTH;
    bodyLength = 0;
  }

  UnsafeBuffer buffer() {
    return buffer;
  }

  /** Where the message's fields begin, with MsgType. */
  int offset() {
    return bodyOffset;
  }

  /** Length of the fields, up to the checksum. */
  int length() {
    return bodyLength;
  }
}
