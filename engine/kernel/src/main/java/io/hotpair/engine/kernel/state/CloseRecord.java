package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.CloseReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The payload of a SESSION_CLOSE record. It is empty if the client has closed the session, and
 * before rules version 8. Otherwise it is one byte with the primary's reason.
 */
public final class CloseRecord {
  private static final byte TIMEOUT = 1;
  private static final byte HISTORY_LOST = 2;

  private CloseRecord() {}

  public static DirectBuffer encode(CloseReason reason) {
    return new UnsafeBuffer(
        switch (reason) {
          case CLIENT -> new byte[0];
          case TIMEOUT -> new byte[] {TIMEOUT};
          case HISTORY_LOST -> new byte[] {HISTORY_LOST};
          case REPLACED, SERVICE ->
              throw new IllegalArgumentException(reason + " follows from the replicated state");
        });
  }

  public static CloseReason decode(DirectBuffer buffer, int offset, int length) {
    if (length == 0) {
      return CloseReason.CLIENT;
    }
    return buffer.getByte(offset) == HISTORY_LOST ? CloseReason.HISTORY_LOST : CloseReason.TIMEOUT;
  }
}
