package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.Limit;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds a client's unanswered operations. The outbox sends operations in order, and resends them in
 * order when the {@link RetransmitPolicy} requires it. It delivers the first answer to each
 * operation, also in order.
 *
 * <p>The session window limits the number of operations in the outbox. The nodes cache the same
 * number of answers, so they can always answer a resent operation.
 *
 * <p>This class uses neither the network nor a clock, and allocates only while its buffers grow. A
 * free slot returns a large buffer to a bounded pool. Not thread-safe.
 */
final class Outbox {

  /** A session that has needed one in this many slots keeps them all, in the order of their use. */
  private static final int BUSY_FRACTION = 8;

  private final Entry[] entries;
  private final Deque<Entry> spare = new ArrayDeque<>();
  private final RetransmitPolicy policy;
  private final long reach;
  private final SendLimit limit;
  private final Limit resentPerPoll;
  private final Sender sender;
  private final SessionListener listener;
  private final AnswerBuffers buffers = new AnswerBuffers();
  private long sentAgain;
  private int entryCount;

  /**
   * The client sequence of the oldest unanswered operation. It equals {@link #next} if all are
   * answered.
   */
  private long oldest = 1;

  private long next = 1;

  /** A reusable slot for an operation. It also holds the answer, if that arrives out of order. */
  private static final class Entry {
    private UnsafeBuffer operation;
    private int length;
    private long position;
    private boolean isAnswered;
    private UnsafeBuffer answer;
    private int answerLength;
    private long sequence;
    private int nodeId;
    private Reply.Kind kind;
  }

  /** {@code reach} limits how many bytes may be sent after the oldest unanswered operation. */
  Outbox(
      int window,
      long reach,
      SendLimit limit,
      long sendAgainAfterNs,
      Limit resentPerPoll,
      Sender sender,
      SessionListener listener) {
    entries = new Entry[window];
    policy = new RetransmitPolicy(sendAgainAfterNs);
    this.reach = reach;
    this.resentPerPoll = resentPerPoll;
    this.limit = limit;
    this.sender = sender;
    this.listener = listener;
  }

  /**
   * Returns the slot for an operation. Slots are reused, because a full set takes 0.7 MB, and most
   * sessions of a gateway have only one operation in flight.
   */
  private Entry entry(long clientSequence) {
    int index = (int) clientSequence & (entries.length - 1);
    if (entries[index] == null) {
      entries[index] = spare.isEmpty() ? newEntry() : spare.pop();
    }
    return entries[index];
  }

  private Entry newEntry() {
    entryCount++;
    Entry entry = new Entry();
    entry.operation = buffers.exchange(null, 0);
    return entry;
  }

  /**
   * Continues the client sequences of earlier sessions with the same session name. Call this method
   * only on a new outbox. The operations from {@code first} to {@code lastApplied} count as
   * unanswered, and are resent without a payload. The nodes respond with the cached answers.
   */
  void continueAfter(long first, long lastApplied, long nowNs) {
    assert next == 1 : "operations were offered before the name was open";
    oldest = first;
    next = lastApplied + 1;
    for (long at = oldest; at < next; at++) {
      entry(at).position = sender.position();
    }
    policy.begin(oldest, next, nowNs);
  }

  /**
   * Sends the next operation, and returns its client sequence or {@link
   * ClientSession#BACK_PRESSURED}.
   */
  long offer(DirectBuffer buffer, int offset, int length, long nowNs) {
    long position = sender.position();
    long ahead = isEmpty() ? 0 : position - entry(oldest).position;
    boolean hasRoom =
        size() < entries.length
            && ahead <= reach
            && !policy.isUnderWay(oldest)
            && limit.allows(position, reach, isEmpty(), nowNs);
    if (!hasRoom || !sender.send(next, buffer, offset, length)) {
      return ClientSession.BACK_PRESSURED;
    }
    if (isEmpty()) {
      policy.onProgress(nowNs);
    }
    limit.onSent(position, length, reach, nowNs);
    Entry entry = entry(next);
    entry.operation = buffers.exchange(entry.operation, length);
    entry.operation.putBytes(0, buffer, offset, length);
    entry.length = length;
    entry.position = position;
    return next++;
  }

  /** Restarts the wait for answers, because they may be among the unread messages. */
  void onNotReading(long nowNs) {
    policy.onProgress(nowNs);
  }

  /** Resends overdue operations, as far as the send buffer has space. */
  void onTime(long nowNs) {
    policy.onTime(oldest, next, nowNs);
    long from = policy.from(oldest);
    long end = from + resentPerPoll.cap(policy.end() - from);
    assert end <= next : "a resend of an operation that was never offered";
    for (long at = from; at < end; at++) {
      Entry entry = entry(at);
      if (!entry.isAnswered) {
        if (!sender.send(at, entry.operation, 0, entry.length)) {
          return;
        }
        sentAgain++;
      }
      policy.onSentBefore(at + 1);
    }
  }

  /**
   * Handles an answer, or the report that an answer is unavailable. An answer that arrives out of
   * order is kept until the earlier answers have arrived.
   *
   * @return false if the operation was already answered.
   */
  boolean onAnswer(Reply reply, long nowNs) {
    long clientSequence = reply.number;
    if (clientSequence < oldest || clientSequence >= next || entry(clientSequence).isAnswered) {
      return false;
    }
    if (clientSequence != oldest) {
      Entry early = entry(clientSequence);
      early.answer = buffers.exchange(early.answer, reply.length);
      early.answer.putBytes(0, reply.buffer, reply.offset, reply.length);
      early.answerLength = reply.length;
      early.sequence = reply.sequence;
      early.nodeId = reply.nodeId;
      early.kind = reply.kind;
      early.isAnswered = true;
      return true;
    }
    policy.onProgress(nowNs);
    deliver(reply.sequence, reply.nodeId, reply.buffer, reply.offset, reply.length, reply.kind);
    while (!isEmpty() && entry(oldest).isAnswered) {
      Entry kept = entry(oldest);
      UnsafeBuffer answer = kept.answer;
      kept.answer = null; // the listener may offer an operation that gets this slot
      deliver(kept.sequence, kept.nodeId, answer, 0, kept.answerLength, kept.kind);
      buffers.release(answer);
    }
    return true;
  }

  /**
   * Removes the oldest operation, and then passes its answer to the listener. The order matters,
   * because the listener may offer another operation.
   */
  private void deliver(
      long sequence, int nodeId, DirectBuffer buffer, int offset, int length, Reply.Kind kind) {
    assert oldest < next : "an answer without an operation";
    long clientSequence = oldest++;
    Entry done = entry(clientSequence);
    limit.onAnswered(done.position, done.length);
    done.operation = buffers.exchange(done.operation, 0);
    done.isAnswered = false;
    if (entryCount < entries.length / BUSY_FRACTION) {
      entries[(int) clientSequence & (entries.length - 1)] = null;
      spare.push(done);
    }
    if (kind == Reply.Kind.SKIPPED) {
      listener.onSkipped(clientSequence, sequence, nodeId);
    } else if (kind == Reply.Kind.NO_ANSWER) {
      String reason = buffer.getStringWithoutLengthUtf8(offset, length);
      listener.onNoAnswer(clientSequence, sequence, nodeId, reason);
    } else {
      listener.onAnswer(clientSequence, sequence, nodeId, buffer, offset, length);
    }
  }

  boolean isEmpty() {
    return oldest == next;
  }

  /** Returns the number of operations from the oldest unanswered operation to the newest. */
  long size() {
    return next - oldest;
  }

  /** Returns the client sequence up to which all operations are answered. */
  long answered() {
    return oldest - 1;
  }

  long sentAgain() {
    return sentAgain;
  }

  /** Sends operations to the network. */
  interface Sender {
    /**
     * Sends an operation. Returns false, without any effect, if there is no space at the moment.
     */
    boolean send(long clientSequence, DirectBuffer buffer, int offset, int length);

    /** Returns the total number of bytes sent so far. */
    long position();
  }
}
