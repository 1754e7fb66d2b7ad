package io.hotpair.fix;

/**
 * Maps a session's output numbers, which never restart, to the MsgSeqNums since its last reset or
 * {@link Recovery}. The first message is the Logon response. The unconfirmed outputs from before it
 * are carried over as the next messages, and all later outputs follow them (F1).
 *
 * @param logon the output that is the first message
 * @param firstCarried the output that is the second message, if any output is carried over
 * @param carried the number of outputs that are carried over
 * @param lastSent the last output that a gateway may have sent under another MsgSeqNum
 * @param first the MsgSeqNum of the first message, which is 1 after a reset
 */
record Numbering(long logon, long firstCarried, long carried, long lastSent, long first) {
  /** Each output's number is its MsgSeqNum. */
  static final Numbering NEVER_RESET = new Numbering(1, 0, 0, 0);

  Numbering(long logon, long firstCarried, long carried, long lastSent) {
    this(logon, firstCarried, carried, lastSent, 1);
  }

  Numbering startingAt(long message) {
    return new Numbering(logon, firstCarried, carried, lastSent, message);
  }

  boolean isReset() {
    return logon > 1 || first > 1;
  }

  long outputOf(long message) {
    if (isCarried(message)) {
      return firstCarried + message - first - 1;
    }
    return message == first ? logon : logon + message - first - carried;
  }

  long messageOf(long output) {
    if (output < logon) {
      return output - firstCarried + first + 1;
    }
    return output == logon ? first : output - logon + first + carried;
  }

  boolean isCarried(long message) {
    return message > first && message <= lastCarriedMessage();
  }

  long lastCarriedMessage() {
    return first + carried;
  }
}
