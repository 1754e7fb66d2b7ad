package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records a client's history. For each operation, the log stores the send time, the answer's
 * arrival time, the answering node and the answer's bytes. Only the load thread writes. Other
 * threads may read the entries that {@link #answered} has counted.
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
  private final SenderLog senders = new SenderLog();
  private final AtomicLong answered = new AtomicLong();
  private final IntArrayList journalOrder = new IntArrayList();
  private boolean isOrderStrict;
  private long repeated;
  private long outOfOrder;
  private int last;

  /** Creates a log with capacity for {@code count} operations. */
  public AnswerLog(int count) {
    sentAtNs = new long[count + 1];
    answeredAtNs = new long[count + 1];
    answerAt = new long[count + 1];
    answerLength = new int[count + 1];
    answeredBy = new byte[count + 1];
    recordOf = new long[count + 1];
    // Filling the arrays faults their pages in before the load starts.
    Arrays.fill(sentAtNs, NONE);
    Arrays.fill(answeredAtNs, NONE);
  }

  @Override
  public void onOffered(long clientSequence, long atNs) {
    sentAtNs[(int) clientSequence] = atNs;
  }

  @Override
  public void onSentBy(long number, long sessionId, long clientSequence) {
    senders.put((int) number, sessionId, clientSequence);
  }

  /** Requires the journal to have the operations of all senders in the order of their numbers. */
  public void requireStrictOrder() {
    isOrderStrict = true;
  }

  boolean isOrderStrict() {
    return isOrderStrict;
  }

  /** Returns the numbers of the recorded operations, in the journal's order. */
  IntArrayList journalOrder() {
    return journalOrder;
  }

  SenderLog senders() {
    return senders;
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

  /**
   * Stores the sequence number of the journal record that contains an operation. The reference run
   * calls this method while it reads the journal.
   */
  void recorded(long clientSequence, long sequence) {
    if (clientSequence > 0 && clientSequence <= capacity()) {
      recordOf[(int) clientSequence] = sequence;
      journalOrder.addInt((int) clientSequence);
    }
  }

  /**
   * Returns the sequence number of the record that contains an operation, or 0 if it is unknown.
   */
  long recordOf(long clientSequence) {
    return recordOf[(int) clientSequence];
  }

  /**
   * Marks the operation after the last recorded one as sent too. This is needed for a killed
   * client, which may have sent its last operation without recording it.
   */
  public void offerMayBeMissing() {
    for (int i = capacity() - 1; i > 0; i--) {
      if (sentAtNs[i] != NONE) {
        sentAtNs[i + 1] = sentAtNs[i];
        return;
      }
    }
  }

  /** Returns the number of operations that are known to have been sent. */
  long offered() {
    return Arrays.stream(sentAtNs).filter(atNs -> atNs != NONE).count();
  }

  /** Returns the highest client sequence number that the log can store. */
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

  /** Returns the bytes of an answer. The operation must have been answered. */
  DirectBuffer answer(long clientSequence) {
    return store.get(answerAt[(int) clientSequence], answerLength[(int) clientSequence]);
  }

  /** Returns whether the client received exactly these bytes as the answer. */
  boolean isAnswer(long clientSequence, DirectBuffer buffer, int length) {
    return isAnswered(clientSequence)
        && answer(clientSequence).equals(new UnsafeBuffer(buffer, 0, length));
  }

  /** Returns the number of answers that arrived after the answer to a later operation. */
  long outOfOrder() {
    return outOfOrder;
  }

  /** Returns the number of duplicate answers delivered to the application. */
  long repeated() {
    return repeated;
  }

  /**
   * Returns the number of answered operations. Any thread may call this method. After the call,
   * that thread may safely read the entries of those operations.
   */
  public long answered() {
    return answered.get();
  }

  /**
   * Returns the time of the last answer, or {@link Long#MIN_VALUE} if there is no answer yet.
   * Thread-safe.
   */
  public long lastAnswerNs() {
    int count = (int) Math.min(answered(), capacity());
    return count == 0 ? NONE : answeredAtNs[count];
  }

  /** Returns the longest gap between answers that overlaps the given time range. Thread-safe. */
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
