package io.hotpair.engine.client;

import io.hotpair.engine.internal.client.SendAgainPolicy;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * What a client has sent and has no answer to. Sends operations in their order, and in their order
 * again when {@link SendAgainPolicy} says so; hands the first answer to each over, in their order.
 * Bounded by the session's window: the nodes keep as many answers, so the oldest operation here
 * always finds its answer there. It knows no network and no clock. One thread; allocates only while
 * its entries grow.
 */
final class Outbox {
  private static final int SEND_AGAIN_LIMIT = 256;

  private final Entry[] entries;
  private final SendAgainPolicy policy;
  private final long reach;
  private final Sender sender;
  private final AnswerListener listener;
  private long sentAgain;

  /** Client sequence of the oldest operation without an answer; the next one if there is none. */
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
    private long sequence;
    private int nodeId;
    private boolean isRefused;
  }

  /** What is sent may be ahead of the oldest operation without an answer by {@code reach} bytes. */
  Outbox(int window, long reach, long sendAgainAfterNs, Sender sender, AnswerListener listener) {
    entries = new Entry[window];
    policy = new SendAgainPolicy(sendAgainAfterNs);
    this.reach = reach;
    this.sender = sender;
    this.listener = listener;
  }

  /**
   * Made when first needed: all at once are 0.7 MB, also for each of a crowd that offers little.
   */
  private Entry entry(long clientSequence) {
    int index = (int) clientSequence & (entries.length - 1);
    if (entries[index] == null) {
      entries[index] = new Entry();
    }
    return entries[index];
  }

  /**
   * Continues the numbers of a name's earlier sessions; this outbox must be new. The operations
   * from {@code first} to {@code lastApplied} count as unanswered and are offered again without
   * their bytes, to which the nodes respond with the cached answers.
   */
  void continueAfter(long first, long lastApplied, long nowNs) {
    oldest = first;
    next = lastApplied + 1;
    for (long at = oldest; at < next; at++) {
      entry(at).position = sender.position();
    }
    policy.begin(oldest, next, nowNs);
  }

  /** Sends the next operation: its client sequence, or {@link HotpairClient#BACK_PRESSURED}. */
  long offer(DirectBuffer buffer, int offset, int length, long nowNs) {
    long position = sender.position();
    long ahead = isEmpty() ? 0 : position - entry(oldest).position;
    boolean hasRoom = size() < entries.length && ahead <= reach && !policy.isUnderWay(oldest);
    if (!hasRoom || !sender.send(next, buffer, offset, length)) {
      return HotpairClient.BACK_PRESSURED;
    }
    if (isEmpty()) {
      policy.onProgress(nowNs);
    }
    Entry entry = entry(next);
    entry.operation.putBytes(0, buffer, offset, length);
    entry.length = length;
    entry.position = position;
    entry.isAnswered = false;
    return next++;
  }

  /** Sends again what is due, as much as there is room for. */
  void onTime(long nowNs) {
    policy.onTime(oldest, next, nowNs);
    long from = policy.from(oldest);
    long end = Math.min(policy.end(), from + SEND_AGAIN_LIMIT);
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
   * Takes an answer, or the reason, in UTF-8, why there is none. One that is early is kept until
   * those before it are there. Returns false if the operation was answered before.
   */
  boolean onAnswer(
      int nodeId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length,
      boolean isRefused,
      long nowNs) {
    if (clientSequence < oldest || clientSequence >= next || entry(clientSequence).isAnswered) {
      return false;
    }
    if (clientSequence != oldest) {
      Entry early = entry(clientSequence);
      early.answer.putBytes(0, payload, offset, length);
      early.answerLength = length;
      early.sequence = sequence;
      early.nodeId = nodeId;
      early.isRefused = isRefused;
      early.isAnswered = true;
      return true;
    }
    policy.onProgress(nowNs);
    handOver(sequence, nodeId, payload, offset, length, isRefused);
    while (!isEmpty() && entry(oldest).isAnswered) {
      Entry kept = entry(oldest);
      handOver(kept.sequence, kept.nodeId, kept.answer, 0, kept.answerLength, kept.isRefused);
    }
    return true;
  }

  /** The oldest operation leaves before the listener hears of it, which may offer the next one. */
  private void handOver(
      long sequence, int nodeId, DirectBuffer buffer, int offset, int length, boolean isRefused) {
    long clientSequence = oldest++;
    if (isRefused) {
      String reason = buffer.getStringWithoutLengthUtf8(offset, length);
      listener.onNoAnswer(clientSequence, sequence, nodeId, reason);
    } else {
      listener.onAnswer(clientSequence, sequence, nodeId, buffer, offset, length);
    }
  }

  boolean isEmpty() {
    return oldest == next;
  }

  /** Operations from the oldest without an answer on. */
  long size() {
    return next - oldest;
  }

  /** Client sequence up to which everything is answered. */
  long answered() {
    return oldest - 1;
  }

  /** How many were sent again. */
  long sentAgain() {
    return sentAgain;
  }

  /** Puts an operation on the wire. */
  interface Sender {
    /** False if there is no room now; then nothing has happened. */
    boolean send(long clientSequence, DirectBuffer buffer, int offset, int length);

    /** Bytes that are on the wire. */
    long position();
  }
}
