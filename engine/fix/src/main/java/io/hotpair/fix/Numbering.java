package io.hotpair.fix;

/**
 * Maps a session's output numbers, which never restart, to the MsgSeqNums since its last reset.
 * Message 1 is the Logon response. The unconfirmed outputs from before the reset are carried over
 * as the next messages, and all later outputs follow them (F1).
 *
 * @param logon the output that is message 1
 * @param firstCarried the output that is message 2, if any output is carried over
 * @param carried the number of outputs that are carried over
 * @param lastSent the last output that a gateway may have sent before the reset
 */
record Numbering(long logon, long firstCarried, long carried, long lastSent) {
  /** Each output's number is its MsgSeqNum. */
  static final Numbering NEVER_RESET = new Numbering(1, 0, 0, 0);

  boolean isReset() {
    return logon > 1;
  }

  long outputOf(long message) {
    if (isCarried(message)) {
      return firstCarried + message - 2;
    }
    return message == 1 ? logon : logon + message - 1 - carried;
  }

  long messageOf(long output) {
    if (output < logon) {
      return output - firstCarried + 2;
    }
    return output == logon ? 1 : output - logon + 1 + carried;
  }

  boolean isCarried(long message) {
    return message > 1 && message <= lastCarriedMessage();
  }

  long lastCarriedMessage() {
    return 1 + carried;
  }
}
