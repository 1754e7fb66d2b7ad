package io.hotpair.fix;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The cluster's answer to a Logon.
 *
 * @param owner the owner id to which the session's outgoing messages are published
 * @param connection the connection id, which is the output number of the Logon response. With a
 *     refusal, it is the MsgSeqNum for the Logout.
 * @param next the MsgSeqNum expected in the counterparty's next message
 * @param refusal the reason if the Logon is refused without an output, otherwise empty
 * @param history {@link SessionHistory#UNKNOWN} unless both the service and the gateway support
 *     resets
 */
record LogonAnswer(long owner, long connection, long next, String refusal, SessionHistory history) {
  /** Precedes a history. No refusal starts with this byte. */
  private static final byte HISTORY = 0;

  private static final int LENGTH = 3 * Long.BYTES;

  /** Creates an answer that makes the requesting connection the session's current connection. */
  LogonAnswer(long owner, long connection, long next) {
    this(owner, connection, next, "");
  }

  LogonAnswer(long owner, long connection, long next, String refusal) {
    this(owner, connection, next, refusal, SessionHistory.UNKNOWN);
  }

  /** Returns whether service version 5 or a later one has answered. */
  boolean hasHistory() {
    return !history.equals(SessionHistory.UNKNOWN);
  }

  int write(MutableDirectBuffer buffer) {
    buffer.putLong(0, owner);
    buffer.putLong(Long.BYTES, connection);
    buffer.putLong(2 * Long.BYTES, next);
    if (hasHistory()) {
      buffer.putByte(LENGTH, HISTORY);
      return LENGTH + 1 + history.write(buffer, LENGTH + 1);
    }
    return LENGTH + buffer.putStringWithoutLengthAscii(LENGTH, refusal);
  }

  /**
   * Decodes an answer.
   *
   * @throws IOException if the bytes are not an answer to a Logon; the message gives the reason
   */
  static LogonAnswer read(DirectBuffer buffer, int offset, int length) throws IOException {
    if (length == 0) {
      throw new IOException("the cluster cannot answer yet");
    }
    long owner = length < LENGTH ? 0 : buffer.getLong(offset);
    if (owner < FixSessions.FIRST_OWNER || owner >= 2 * FixSessions.FIRST_OWNER) {
      throw new IOException(
          "the cluster's nodes do not run the FIX service: start them as io.hotpair.fix.FixNode");
    }
    boolean hasHistory =
        length > LENGTH + SessionHistory.LENGTH && buffer.getByte(offset + LENGTH) == HISTORY;
    return new LogonAnswer(
        owner,
        buffer.getLong(offset + Long.BYTES),
        buffer.getLong(offset + 2 * Long.BYTES),
        hasHistory ? "" : buffer.getStringWithoutLengthAscii(offset + LENGTH, length - LENGTH),
        hasHistory
            ? SessionHistory.read(buffer, offset + LENGTH + 1, length - LENGTH - 1)
            : SessionHistory.UNKNOWN);
  }
}
