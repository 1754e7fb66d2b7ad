package io.hotpair.engine.drill.proof;

import io.hotpair.engine.harness.load.LoadObserver;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * All that the client saw: when each operation was sent and answered, by whom, and with which
 * bytes. The load thread writes; others may read what {@link #answered} has counted.
 */
public final class AnswerLog implements LoadObserver {
  private static final long NONE = Long.MIN_VALUE;

  private final long[] sentAtNs;
  private final long[] answeredAtNs;
  private final long[] answerAt;
  private final int[] answerLength;
  private final byte[] answeredBy;
  private final long[] recordOf;
  private final AnswerStore store = new AnswerStore();
  private final AtomicLong answered = new AtomicLong();
  private long repeated;
  private long outOfOrder;
  private int last;

  /** Makes room for so many operations. */
  public AnswerLog(int count) {
    sentAtNs = new long[count + 1];
    answeredAtNs = new long[count + 1];
    answerAt = new long[count + 1];
    answerLength = new int[count + 1];
    answeredBy = new byte[count + 1];
    recordOf = new long[count + 1];
    // Writing touches the pages now, not while the load runs.
    Arrays.fill(sentAtNs, NONE);
    Arrays.fill(answeredAtNs, NONE);
  }

  @Override
  public void onOffered(long clientSequence, long atNs) {
    sentAtNs[(int) clientSequence] = atNs;
  }

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    int index = (int) clientSequence;
    if (answeredAtNs[index] != NONE) {
      repeated++;
      return;
    }
    outOfOrder += index < last ? 1 : 0;
    last = Math.max(last, index);
    answerAt[index] = store.add(buffer, offset, length);
    answerLength[index] = length;
    answeredBy[index] = (byte) nodeId;
    answeredAtNs[index] = atNs;
    answered.lazySet(answered.get() + 1);
  }

  /** Takes note of the record that carries an operation, once the journals are read. */
  void recorded(long clientSequence, long sequence) {
    if (clientSequence > 0 && clientSequence <= capacity()) {
      recordOf[(int) clientSequence] = sequence;
    }
  }

  /** Sequence of the record that carries an operation; 0 if none is known to. */
  long recordOf(long clientSequence) {
    return recordOf[(int) clientSequence];
  }

  /** Takes note that one operation more than is known may have been sent. */
  public void offerMayBeMissing() {
    for (int i = capacity() - 1; i > 0; i--) {
      if (sentAtNs[i] != NONE) {
        sentAtNs[i + 1] = sentAtNs[i];
        return;
      }
    }
  }

  /** How many operations are known to have been sent. */
  long offered() {
    return Arrays.stream(sentAtNs).filter(atNs -> atNs != NONE).count();
  }

  /** Greatest client sequence that there is room for. */
  public int capacity() {
    return sentAtNs.length - 1;
  }

  public boolean isOffered(long clientSequence) {
    return clientSequence > 0
        && clientSequence <= capacity()
        && sentAtNs[(int) clientSequence] != NONE;
  }

  public boolean isAnswered(long clientSequence) {
    return clientSequence > 0
        && clientSequence <= capacity()
        && answeredAtNs[(int) clientSequence] != NONE;
  }

  long sentAtNs(long clientSequence) {
    return sentAtNs[(int) clientSequence];
  }

  public long answeredAtNs(long clientSequence) {
    return answeredAtNs[(int) clientSequence];
  }

  int answeredBy(long clientSequence) {
    return answeredBy[(int) clientSequence];
  }

  /** The bytes of an answer that has come. */
  DirectBuffer answer(long clientSequence) {
    return store.get(answerAt[(int) clientSequence], answerLength[(int) clientSequence]);
  }

  /** Whether the client got exactly these bytes. */
  boolean isAnswer(long clientSequence, DirectBuffer buffer, int length) {
    return isAnswered(clientSequence)
        && answer(clientSequence).equals(new UnsafeBuffer(buffer, 0, length));
  }

  /** Answers that came after that of a later operation. */
  long outOfOrder() {
    return outOfOrder;
  }

  /** Answers delivered to the application once more. */
  long repeated() {
    return repeated;
  }

  /** Operations that have an answer; what came before can be read by any thread. */
  public long answered() {
    return answered.get();
  }

  /** When the last answer came, or {@link Long#MIN_VALUE} if there is none yet. Any thread. */
  public long lastAnswerNs() {
    int count = (int) Math.min(answered(), capacity());
    return count == 0 ? NONE : answeredAtNs[count];
  }

  /** The longest time without an answer that overlaps a span. Any thread. */
  public AnswerGap longestGap(long fromNs, long toNs) {
    long count = Math.min(answered(), capacity());
    AnswerGap longest = AnswerGap.NONE;
    long lastNs = NONE;
    for (int i = 1; i <= count; i++) {
      long atNs = answeredAtNs[i];
      if (atNs == NONE || atNs <= lastNs) {
        continue;
      }
      boolean isOverlapping = lastNs != NONE && lastNs <= toNs && atNs >= fromNs;
      if (isOverlapping && atNs - lastNs > longest.lengthNs()) {
        longest = new AnswerGap(lastNs, atNs, answeredBy[i]);
      }
      lastNs = atNs;
    }
    return longest;
  }
}
