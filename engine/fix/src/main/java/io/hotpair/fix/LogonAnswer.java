package io.hotpair.fix;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The cluster's answer to a Logon.
 *
 * @param owner the owner id to which the session's outgoing messages are published
 * @param connection the connection id, which is the MsgSeqNum of the Logon response. If the Logon
 *     is refused while another connection is logged on, this is the id of that other connection.
 * @param next the MsgSeqNum expected in the counterparty's next message
 * @param refusal the reason if the Logon is refused while another connection stays logged on,
 *     otherwise empty
 */
record LogonAnswer(long owner, long connection, long next, String refusal) {
  private static final int LENGTH = 3 * Long.BYTES;

  /** Creates an answer that makes the requesting connection the session's current connection. */
  LogonAnswer(long owner, long connection, long next) {
    this(owner, connection, next, "");
  }

  int write(MutableDirectBuffer buffer) {
    buffer.putLong(0, owner);
    buffer.putLong(Long.BYTES, connection);
    buffer.putLong(2 * Long.BYTES, next);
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
    return new LogonAnswer(
        owner,
        buffer.getLong(offset + Long.BYTES),
        buffer.getLong(offset + 2 * Long.BYTES),
        buffer.getStringWithoutLengthAscii(offset + LENGTH, length - LENGTH));
  }
}
