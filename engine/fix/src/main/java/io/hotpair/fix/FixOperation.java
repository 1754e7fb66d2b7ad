package io.hotpair.fix;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the operations that the gateway offers to the cluster. An operation consists of the
 * marker {@code FIX}, the kind, the session's owner id, the connection id and a text. No order book
 * operation starts with that marker.
 *
 * <p>For a FIX message, the text is the body from MsgType up to the checksum, as produced by {@link
 * MessageFilter} or {@link LogonRequest}.
 */
final class FixOperation {
  /** The offset of the text. */
  static final int TEXT = 4 + 2 * Long.BYTES;

  private static final int MARK = 'F' << 16 | 'I' << 8 | 'X';
  private static final int OWNER = 4;
  private static final int CONNECTION = OWNER + Long.BYTES;

  /** The type of a gateway operation. */
  enum Kind {
    /** A Logon. The answer is a {@link LogonAnswer}. */
    LOGON,
    /** A Logon for a drop-copy session, which receives copies of all execution reports. */
    DROP_COPY_LOGON,
    MESSAGE,
    /** The first fields of a message that exceeds the maximum operation length. */
    TOO_LONG,
    /** The gateway has sent nothing for the counterparty's heartbeat interval. */
    HEARTBEAT_DUE,
    /** A TestRequest is due, because the counterparty is silent or has reports to confirm. */
    TEST_DUE,
    /** The gateway ends the session with a Logout. The text is the reason. */
    GONE,
    /** The connection has closed. Supported since service version 3. */
    CLOSED,

    /** A message with the wrong TargetCompID. Supported since service version 5. */
    MISADDRESSED,

    /**
     * A Logon with ResetSeqNumFlag on an open connection. The answer is a {@link LogonAnswer}.
     * Supported since service version 5.
     */
    RESET;

    private static final Kind[] ALL = values();
  }

  private FixOperation() {}

  /**
   * Writes the header of an operation, which is everything except the text.
   *
   * @param owner the session's owner id. A Logon instead passes its {@link SessionPolicy}.
   * @param connection the {@link LogonAnswer#connection} id. A Logon has no such id yet, and
   *     instead passes the end of the trading day, in seconds after midnight UTC. From service
   *     version 6, the {@link TradingDays} in its text take precedence.
   */
  static void begin(MutableDirectBuffer buffer, Kind kind, long owner, long connection) {
    for (int i = 0; i < 3; i++) {
      buffer.putByte(i, (byte) (MARK >> (16 - 8 * i)));
    }
    buffer.putByte(3, (byte) kind.ordinal());
    buffer.putLong(OWNER, owner);
    buffer.putLong(CONNECTION, connection);
  }

  /**
   * Returns whether the bytes are a gateway operation.
   *
   * @param last the last kind that the active service version supports
   */
  static boolean isGatewayOperation(DirectBuffer buffer, int offset, int length, Kind last) {
    return length >= TEXT
        && buffer.getByte(offset) == (byte) (MARK >> 16)
        && buffer.getByte(offset + 1) == (byte) (MARK >> 8)
        && buffer.getByte(offset + 2) == (byte) MARK
        && buffer.getByte(offset + 3) >= 0
        && buffer.getByte(offset + 3) <= last.ordinal();
  }

  static Kind kind(DirectBuffer buffer, int offset) {
    return Kind.ALL[buffer.getByte(offset + 3)];
  }

  static long owner(DirectBuffer buffer, int offset) {
    return buffer.getLong(offset + OWNER);
  }

  static long connection(DirectBuffer buffer, int offset) {
    return buffer.getLong(offset + CONNECTION);
  }
}
