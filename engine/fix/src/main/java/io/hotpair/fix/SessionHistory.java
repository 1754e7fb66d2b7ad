package io.hotpair.fix;

import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What a gateway learns about a session's past from the answer to a Logon. The reports are those of
 * {@link Receipts}.
 *
 * @param lowLogons how many Logons just before this one were refused for a low MsgSeqNum
 * @param kept the messages that precede the numbering's first
 */
record SessionHistory(
    Numbering numbering,
    long quietAfter,
    long quietBefore,
    long firstUnconfirmed,
    long lastReport,
    long lowLogons,
    KeptMessages kept) {
  /** What a gateway must assume before service version 5. */
  static final SessionHistory UNKNOWN =
      new SessionHistory(Numbering.NEVER_RESET, 0, 0, 1, Long.MAX_VALUE, 0, KeptMessages.NONE);

  static final int LENGTH = 9 * Long.BYTES;

  /** Only a session that has been through a {@link Recovery} has the further fields. */
  private static final int RECOVERED_LENGTH = LENGTH + Long.BYTES + KeptMessages.LENGTH;

  /** Returns whether a range of outputs from before the Logon is known to hold no report. */
  boolean hasNoReportIn(long from, long to) {
    return from > lastReport || (from > quietAfter && to < quietBefore);
  }

  /** Returns the length. */
  int write(MutableDirectBuffer buffer, int offset) {
    LongStream.Builder out = LongStream.builder();
    out.add(numbering.logon()).add(numbering.firstCarried()).add(numbering.carried());
    out.add(numbering.lastSent()).add(quietAfter).add(quietBefore);
    out.add(firstUnconfirmed).add(lastReport).add(lowLogons);
    if (numbering.first() > 1 || kept.exist()) {
      kept.write(out.add(numbering.first()));
    }
    long[] values = out.build().toArray();
    for (int i = 0; i < values.length; i++) {
      buffer.putLong(offset + i * Long.BYTES, values[i]);
    }
    return values.length * Long.BYTES;
  }

  static SessionHistory read(DirectBuffer buffer, int offset, int length) {
    LongSupplier in =
        IntStream.range(0, length / Long.BYTES)
                .mapToLong(i -> buffer.getLong(offset + i * Long.BYTES))
                .iterator()
            ::nextLong;
    long[] values = new long[LENGTH / Long.BYTES];
    Arrays.setAll(values, i -> in.getAsLong());
    boolean isRecovered = length >= RECOVERED_LENGTH;
    return new SessionHistory(
        new Numbering(values[0], values[1], values[2], values[3], isRecovered ? in.getAsLong() : 1),
        values[4],
        values[5],
        values[6],
        values[7],
        values[8],
        isRecovered ? KeptMessages.read(in) : KeptMessages.NONE);
  }
}
