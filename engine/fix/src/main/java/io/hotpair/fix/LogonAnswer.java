package io.hotpair.fix;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The pair's answer to a Logon.
 *
 * @param owner whose outputs are the session's messages.
 * @param connection by which the pair knows this connection from an earlier one: the number of the
 *     message that answers the Logon. Where it is refused while another connection is logged on,
 *     that of the other one.
 * @param next the number that the counterparty's next message must have.
 * @param refusal why another connection stays the one that is logged on; empty if it does not.
 */
record LogonAnswer(long owner, long connection, long next, String refusal) {
  private static final int LENGTH = 3 * Long.BYTES;

  /** One that is about the connection that asks. */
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
   * Reads one.
   *
   * @throws IOException if it is none, with the reason.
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
