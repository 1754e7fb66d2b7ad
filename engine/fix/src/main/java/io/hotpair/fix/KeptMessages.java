package io.hotpair.fix;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A session's messages from before a loss of history. They keep their MsgSeqNums, so that the
 * counterparty requests only those that it lacks.
 *
 * @param nextOutput the first output after the loss, or 0 for {@link #NONE}
 */
record KeptMessages(Numbering numbering, long nextOutput) {
  /** No history was lost since the last reset. */
  static final KeptMessages NONE = new KeptMessages(Numbering.NEVER_RESET, 0);

  static final int LENGTH = 6 * Long.BYTES;

  /** The counterparty may have received any of them after a reset that is lost too. */
  static KeptMessages before(long nextOutput, Numbering old) {
    return new KeptMessages(
        new Numbering(old.logon(), old.firstCarried(), old.carried(), nextOutput - 1, old.first()),
        nextOutput);
  }

  boolean exist() {
    return nextOutput > 0;
  }

  /** Returns the last MsgSeqNum, or 0 if there is none. */
  long last() {
    return exist() ? numbering.messageOf(nextOutput) - 1 : 0;
  }

  void write(LongConsumer out) {
    out.accept(numbering.logon());
    out.accept(numbering.firstCarried());
    out.accept(numbering.carried());
    out.accept(numbering.lastSent());
    out.accept(numbering.first());
    out.accept(nextOutput);
  }

  static KeptMessages read(LongSupplier in) {
    return new KeptMessages(
        new Numbering(
            in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong(), in.getAsLong()),
        in.getAsLong());
  }
}
