package io.hotpair.testing;

import org.agrona.DirectBuffer;

/** Counts a client's answers, and keeps the number at the start of the last one. */
public final class AnswerCounter implements StrictListener {
  private long count;
  private long last;

  @Override
  public void onAnswer(long number, long sequence, int node, DirectBuffer in, int at, int length) {
    count++;
    last = length < Long.BYTES ? 0 : in.getLong(at);
  }

  public long count() {
    return count;
  }

  public long last() {
    return last;
  }
}
