package io.hotpair.engine.kernel.state;

import io.hotpair.journal.sbe.SessionOpenedDecoder;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * The session window in a record. The setting can change while a session is open, but the client
 * keeps its window, so a replay must not take the window from the settings.
 */
public final class WindowField {
  /** Stands for a window that a record does not state. */
  public static final int ABSENT = 0;

  private static final int MAX_WINDOW = 1 << 20;

  private WindowField() {}

  /** Returns the window after the channel of a SESSION_OPEN record, or {@link #ABSENT}. */
  public static int ofOpening(DirectBuffer buffer, int offset, int length) {
    int at = offset + SessionOpenedDecoder.BLOCK_LENGTH;
    at += Integer.BYTES + buffer.getInt(at, ByteOrder.LITTLE_ENDIAN);
    return offset + length - at == Integer.BYTES
        ? of(buffer.getInt(at, ByteOrder.LITTLE_ENDIAN))
        : ABSENT;
  }

  /** Returns a stored number if it is a valid window, and otherwise {@link #ABSENT}. */
  static int of(long stored) {
    return stored <= MAX_WINDOW && BitUtil.isPowerOfTwo(stored) ? (int) stored : ABSENT;
  }
}
