package io.hotpair.fix;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What a gateway learns about a session's past from the answer to a Logon. The reports are those of
 * {@link Receipts}.
 *
 * @param lowLogons how many Logons just before this one were refused for a low MsgSeqNum
 */
record SessionHistory(
    Numbering numbering,
    long quietAfter,
    long quietBefore,
    long firstUnconfirmed,
    long lastReport,
    long lowLogons) {
  /** What a gateway must assume before service version 5. */
  static final SessionHistory UNKNOWN =
      new SessionHistory(Numbering.NEVER_RESET, 0, 0, 1, Long.MAX_VALUE, 0);

  static final int LENGTH = 9 * Long.BYTES;

  /** Returns whether a range of outputs from before the Logon is known to hold no report. */
  boolean hasNoReportIn(long from, long to) {
    return from > lastReport || (from > quietAfter && to < quietBefore);
  }

  void write(MutableDirectBuffer buffer, int offset) {
    long[] values = {
      numbering.logon(),
      numbering.firstCarried(),
      numbering.carried(),
      numbering.lastSent(),
      quietAfter,
      quietBefore,
      firstUnconfirmed,
      lastReport,
      lowLogons
    };
    for (int i = 0; i < values.length; i++) {
      buffer.putLong(offset + i * Long.BYTES, values[i]);
    }
  }

  static SessionHistory read(DirectBuffer buffer, int offset) {
    long[] values = new long[LENGTH / Long.BYTES];
    Arrays.setAll(values, i -> buffer.getLong(offset + i * Long.BYTES));
    return new SessionHistory(
        new Numbering(values[0], values[1], values[2], values[3]),
        values[4],
        values[5],
        values[6],
        values[7],
        values[8]);
  }
}
