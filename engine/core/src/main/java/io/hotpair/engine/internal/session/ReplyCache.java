package io.hotpair.engine.internal.session;

import io.hotpair.engine.service.ReplicatedService;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The last answers of one session, so that an operation offered again gets its first answer again.
 * Bounded: a client never has more operations unanswered than the window, so an answer that is
 * pushed out was received; and long answers push out older ones before the window does, so that no
 * client fills the memory of its nodes. In place of an answer that is too long for a client there
 * is a text that says so. It begins small, as most clients offer little. Apply thread only;
 * allocates only until its buffers suffice.
 */
public final class ReplyCache {
  /** What a client is told in place of an answer that has left the cache. */
  public static final String EVICTED = "the answer is no longer kept: later ones took its room";

  /** How much a session keeps of its answers, but for the last one, which is always kept. */
  static final int MAX_BYTES = 16 << 20;

  private static final int FIRST_CAPACITY = 64;

  private final int window;
  private int mask;
  private long[] clientSequences;
  private long[] sequences;
  private int[] lengths;
  private boolean[] isRefusal;
  private UnsafeBuffer[] answers;
  private final AnswerBuffers buffers = new AnswerBuffers();
  private long oldest = 1;
  private long bytes;

  /** Keeps a window of answers, a power of two. */
  public ReplyCache(int window) {
    if (!BitUtil.isPowerOfTwo(window)) {
      throw new IllegalArgumentException("the session window must be a power of two: " + window);
    }
    this.window = window;
    makeRoom(Math.min(window, FIRST_CAPACITY));
  }

  private void makeRoom(int capacity) {
    mask = capacity - 1;
    clientSequences = new long[capacity];
    sequences = new long[capacity];
    lengths = new int[capacity];
    isRefusal = new boolean[capacity];
    answers = new UnsafeBuffer[capacity];
  }

  /** Twice the room, in which everything keeps a place of its own. */
  private void grow() {
    final long[] oldClientSequences = clientSequences;
    final long[] oldSequences = sequences;
    final int[] oldLengths = lengths;
    final boolean[] wasRefusal = isRefusal;
    final UnsafeBuffer[] oldAnswers = answers;
    makeRoom(2 * oldAnswers.length);
    for (int i = 0; i < oldAnswers.length; i++) {
      int index = (int) oldClientSequences[i] & mask;
      if (oldClientSequences[i] != 0) {
        clientSequences[index] = oldClientSequences[i];
        sequences[index] = oldSequences[i];
        lengths[index] = oldLengths[i];
        isRefusal[index] = wasRefusal[i];
        answers[index] = oldAnswers[i];
      }
    }
  }

  private boolean isTakenByAnother(long clientSequence) {
    long there = clientSequences[(int) clientSequence & mask];
    return there != 0 && there != clientSequence;
  }

  /** Keeps the answer at index 0 of a buffer, in place of the one that is a window older. */
  public void put(long clientSequence, long sequence, DirectBuffer buffer, int length) {
    if (length <= ReplicatedService.MAX_ANSWER_LENGTH) {
      keep(clientSequence, sequence, buffer, length, false);
    } else {
      // This text is replicated state, so it must be the same in every release.
      String why =
          "the answer has "
              + length
              + " bytes, a client can be given "
              + ReplicatedService.MAX_ANSWER_LENGTH;
      byte[] text = why.getBytes(StandardCharsets.UTF_8);
      keep(clientSequence, sequence, new UnsafeBuffer(text), text.length, true);
    }
  }

  /** Keeps an answer, or the reason why there is none. */
  void keep(
      long clientSequence, long sequence, DirectBuffer buffer, int length, boolean isRefused) {
    while (answers.length < window && isTakenByAnother(clientSequence)) {
      grow();
    }
    int index = (int) clientSequence & mask;
    UnsafeBuffer entry = buffers.exchange(answers[index], length);
    answers[index] = entry;
    entry.putBytes(0, buffer, 0, length);
    bytes += length - lengths[index];
    lengths[index] = length;
    isRefusal[index] = isRefused;
    sequences[index] = sequence;
    clientSequences[index] = clientSequence;
    if (bytes > MAX_BYTES) {
      forgetBefore(clientSequence);
    }
  }

  private void forgetBefore(long clientSequence) {
    oldest = Math.max(oldest, clientSequence - window + 1);
    while (bytes > MAX_BYTES && oldest < clientSequence) {
      int index = (int) oldest & mask;
      if (clientSequences[index] == oldest) {
        bytes -= lengths[index];
        lengths[index] = 0;
        clientSequences[index] = 0;
        buffers.giveBack(answers[index]);
        answers[index] = null;
      }
      oldest++;
    }
  }

  /** Whether the answer to an operation is still there. */
  public boolean contains(long clientSequence) {
    return clientSequence > 0 && clientSequences[(int) clientSequence & mask] == clientSequence;
  }

  /**
   * Whether what is there is not the service's answer, but the reason, in UTF-8, why the client
   * cannot be given it.
   */
  public boolean isRefusal(long clientSequence) {
    return isRefusal[(int) clientSequence & mask];
  }

  /** Sequence of the record that carried an operation whose answer is there. */
  public long sequence(long clientSequence) {
    return sequences[(int) clientSequence & mask];
  }

  /** Buffer that holds an answer that is there, at index 0. */
  public DirectBuffer buffer(long clientSequence) {
    return answers[(int) clientSequence & mask];
  }

  /** Length of an answer that is there. */
  public int length(long clientSequence) {
    return lengths[(int) clientSequence & mask];
  }

  /** Client sequences of the answers that are there, in ascending order. */
  long[] keptSorted() {
    return LongStream.of(clientSequences).filter(kept -> kept > 0).sorted().toArray();
  }
}
