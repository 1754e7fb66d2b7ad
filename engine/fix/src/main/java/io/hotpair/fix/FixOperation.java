package io.hotpair.fix;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What the gateway offers to the pair: three letters that no operation of the order book begins
 * with, what it is, the session, its connection, and text. The text of a message runs from MsgType
 * up to the checksum, after {@link MessageFilter} or {@link LogonRequest}.
 */
final class FixOperation {
  /** Where the text begins. */
  static final int TEXT = 4 + 2 * Long.BYTES;

  private static final int MARK = 'F' << 16 | 'I' << 8 | 'X';
  private static final int OWNER = 4;
  private static final int CONNECTION = OWNER + Long.BYTES;

  /** What an operation of the gateway is. */
  enum Kind {
    /** A Logon; answered with {@link LogonAnswer}. */
    LOGON,
    /** A Logon of a session that gets copies of all executions. */
    DROP_COPY_LOGON,
    MESSAGE,
    /** The first fields of a message that is longer than an operation may be. */
    TOO_LONG,
    /** Nothing was sent for as long as the counterparty asked for. */
    HEARTBEAT_DUE,
    /** The counterparty has said nothing for too long. */
    TEST_DUE,
    /** Messages that were asked for are no longer kept; the text says which. */
    GONE,
    /** The connection is over; from version 3 of the rules on. */
    CLOSED;

    private static final Kind[] ALL = values();
  }

  private FixOperation() {}

  /**
   * Writes all but the text.
   *
   * @param connection see {@link LogonAnswer#connection}; of a Logon, which has none yet, at which
   *     second after midnight UTC the session's trading days end.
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
   * Whether an operation is the gateway's.
   *
   * @param last kind that the rules in force know.
   */
  static boolean isOne(DirectBuffer buffer, int offset, int length, Kind last) {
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
