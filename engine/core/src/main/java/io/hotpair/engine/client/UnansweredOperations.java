package io.hotpair.engine.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The operations that have no answer yet, kept to be sent again. Bounded by the session's window:
 * the nodes keep as many answers, so the oldest operation here always finds its answer there. One
 * thread; allocates only while its entries grow.
 */
final class UnansweredOperations {
  private final Entry[] entries;
  private long oldest = 1;
  private long next = 1;

  /** An operation, and its answer where that came before an older one's. Used again and again. */
  private static final class Entry {
    private final ExpandableArrayBuffer operation = new ExpandableArrayBuffer(0);
    private int length;
    private long position;
    private boolean isAnswered;
    private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer(0);
    private int answerLength;
    private long answerSequence;
    private int answerNodeId;
    private boolean isRefused;
  }

  UnansweredOperations(int window) {
    entries = new Entry[window];
  }

  private Entry entry(long clientSequence) {
    int index = (int) clientSequence & (entries.length - 1);
    if (entries[index]
        == null) { // all at once are 0.7 MB, also for each of a crowd that offers little
      entries[index] = new Entry();
    }
    return entries[index];
  }

  /**
   * Client sequence of the oldest operation without an answer, or of the next one if there is none.
   */
  long oldest() {
    return oldest;
  }

  /** Client sequence that the next operation gets. */
  long next() {
    return next;
  }

  boolean isEmpty() {
    return oldest == next;
  }

  boolean isFull() {
    return next - oldest >= entries.length;
  }

  /** Where the oldest one was first sent, or what is given if there is none. */
  long oldestPosition(long otherwise) {
    return isEmpty() ? otherwise : entry(oldest).position;
  }

  void add(DirectBuffer buffer, int offset, int length, long position) {
    Entry entry = entry(next);
    entry.operation.putBytes(0, buffer, offset, length);
    entry.length = length;
    entry.position = position;
    entry.isAnswered = false;
    next++;
  }

  /** Whether an operation has been offered and has no answer yet. */
  boolean isOpen(long clientSequence) {
    return clientSequence >= oldest && clientSequence < next && !isAnswered(clientSequence);
  }

  /** The oldest operation was answered, and its answer handed over. */
  void onOldestAnswered() {
    oldest++;
  }

  /** Keeps an answer that came before that of an older operation. */
  void keep(
      long clientSequence,
      long sequence,
      int nodeId,
      DirectBuffer buffer,
      int offset,
      int length,
      boolean isRefused) {
    Entry entry = entry(clientSequence);
    entry.answer.putBytes(0, buffer, offset, length);
    entry.answerLength = length;
    entry.answerSequence = sequence;
    entry.answerNodeId = nodeId;
    entry.isRefused = isRefused;
    entry.isAnswered = true;
  }

  /**
   * Hands over the answer that was kept for the oldest operation; returns whether there was one.
   */
  boolean handOverKept(AnswerListener listener) {
    if (isEmpty() || !isAnswered(oldest)) {
      return false;
    }
    Entry entry = entry(oldest);
    handOver(
        listener,
        oldest++,
        entry.answerSequence,
        entry.answerNodeId,
        entry.answer,
        0,
        entry.answerLength,
        entry.isRefused);
    return true;
  }

  /** Hands an answer over, or the reason, in UTF-8, why there is none. */
  static void handOver(
      AnswerListener listener,
      long clientSequence,
      long sequence,
      int nodeId,
      DirectBuffer buffer,
      int offset,
      int length,
      boolean isRefused) {
    if (isRefused) {
      String reason = buffer.getStringWithoutLengthUtf8(offset, length);
      listener.onNoAnswer(clientSequence, sequence, nodeId, reason);
    } else {
      listener.onAnswer(clientSequence, sequence, nodeId, buffer, offset, length);
    }
  }

  boolean isAnswered(long clientSequence) {
    return entry(clientSequence).isAnswered;
  }

  DirectBuffer buffer(long clientSequence) {
    return entry(clientSequence).operation;
  }

  int length(long clientSequence) {
    return entry(clientSequence).length;
  }
}
