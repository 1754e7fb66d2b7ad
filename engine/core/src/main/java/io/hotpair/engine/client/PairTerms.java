package io.hotpair.engine.client;

import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * What the pair's nodes tell a client of their settings, which hold whatever its own say.
 *
 * @param window operations that it may have unanswered.
 * @param maxOperationLength longest operation in bytes.
 * @param keepAliveIntervalNs how often it says that it is there, so that it keeps its session.
 * @param secondAnswerNs after which a node gives an answer that another one gave, unless this
 *     client says that it has it; 0 if all answer at once.
 * @param rules the version of Hotpair's rules in force; 0 if the node does not report it.
 */
record PairTerms(
    int window, int maxOperationLength, long keepAliveIntervalNs, long secondAnswerNs, int rules) {
  /** How many of its signs of life may be lost before its session is. */
  private static final int KEEP_ALIVES = 4;

  private static final long LONGEST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Until a node has told them. */
  static final PairTerms UNKNOWN = new PairTerms(1, 0, LONGEST_INTERVAL_NS, 0, 0);

  /** Reads them; nodes of the first releases do not send the last three. */
  static PairTerms read(DirectBuffer buffer, int offset, int length) {
    long timeoutMs =
        length < 3 * Integer.BYTES ? Integer.MAX_VALUE : buffer.getInt(offset + 2 * Integer.BYTES);
    long secondAnswerUs =
        length < 4 * Integer.BYTES ? 0 : buffer.getInt(offset + 3 * Integer.BYTES);
    return new PairTerms(
        buffer.getInt(offset),
        buffer.getInt(offset + Integer.BYTES),
        Math.min(LONGEST_INTERVAL_NS, TimeUnit.MILLISECONDS.toNanos(timeoutMs) / KEEP_ALIVES),
        TimeUnit.MICROSECONDS.toNanos(secondAnswerUs),
        length < 5 * Integer.BYTES ? 0 : buffer.getInt(offset + 4 * Integer.BYTES));
  }
}
