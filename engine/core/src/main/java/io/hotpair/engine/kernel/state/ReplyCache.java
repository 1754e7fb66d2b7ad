package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.ReplicatedService;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Caches a session's latest answers, so that a retransmitted operation gets its original answer.
 *
 * <p>The cache holds one session window of answers. A client never has more unanswered operations
 * than that, so the client has already received any answer that leaves the window. If the answers
 * are long, the oldest are evicted sooner, and {@link ReplyBudget} bounds all caches together. An
 * answer that cannot be sent is replaced by an error text.
 *
 * <p>The cache starts small, because most clients send few operations. It stops allocating once its
 * buffers are large enough. Used only on the apply thread.
 */
public final class ReplyCache {
  /** The text that a client receives instead of an evicted answer. */
  public static final String EVICTED = "the answer is no longer kept: later ones took its room";

  /**
   * The maximum total size of a session's cached answers, in bytes. The latest answer is kept even
   * if it exceeds this limit.
   */
  static final int MAX_BYTES = 16 << 20;

  /** What an entry adds to {@link #size} besides its answer. Empty answers take memory too. */
  static final int ENTRY_BYTES = 64;

  private static final int FIRST_CAPACITY = 64;

  /** Answers up to this length share one array, which is faster than a buffer for each. */
  public static final int SHORT = 64;

  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

  private final int window;
  private int mask;
  private long[] clientSequences;
  private long[] sequences;
  private int[] lengths;
  private boolean[] isRefusal;
  private byte[] shortAnswers;

  /** The longer answers. An element is null if its answer is short. */
  private UnsafeBuffer[] answers;

  private long oldest = 1;
  private long newest;
  private int count;
  private long bytes;

  /** Creates a cache that holds {@code window} answers. The window must be a power of two. */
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
    shortAnswers = new byte[capacity * SHORT];
  }

  /** Rehashes the entries, which must all have different slots at the new capacity. */
  private void resize(int capacity) {
    final long[] oldClientSequences = clientSequences;
    final long[] oldSequences = sequences;
    final int[] oldLengths = lengths;
    final boolean[] wasRefusal = isRefusal;
    final UnsafeBuffer[] oldAnswers = answers;
    final byte[] oldShortAnswers = shortAnswers;
    makeRoom(capacity);
    for (int i = 0; i < oldAnswers.length; i++) {
      int index = (int) oldClientSequences[i] & mask;
      if (oldClientSequences[i] != 0) {
        clientSequences[index] = oldClientSequences[i];
        sequences[index] = oldSequences[i];
        lengths[index] = oldLengths[i];
        isRefusal[index] = wasRefusal[i];
        answers[index] = oldAnswers[i];
        System.arraycopy(oldShortAnswers, i * SHORT, shortAnswers, index * SHORT, SHORT);
      }
    }
  }

  private boolean collides(long clientSequence) {
    long there = clientSequences[(int) clientSequence & mask];
    return there != 0 && there != clientSequence;
  }

  /**
   * Caches an operation's answer, which starts at index 0 of the buffer. This evicts the answer
   * whose client sequence is lower by one session window. The length is negative if the service has
   * returned an impossible one.
   */
  void put(
      long clientSequence, long sequence, DirectBuffer buffer, int length, AnswerBuffers buffers) {
    if (length >= 0 && length <= ReplicatedService.MAX_ANSWER_LENGTH) {
      keep(clientSequence, sequence, buffer, length, false, buffers);
    } else {
      // These texts are replicated state, so they must be the same in every release.
      String why =
          length < 0
              ? "the service returned an invalid length for the answer"
              : "the answer has "
                  + length
                  + " bytes, a client can be given "
                  + ReplicatedService.MAX_ANSWER_LENGTH;
      byte[] text = why.getBytes(StandardCharsets.UTF_8);
      keep(clientSequence, sequence, new UnsafeBuffer(text), text.length, true, buffers);
    }
  }

  /** Caches an answer, or the reason why there is none. */
  void keep(
      long clientSequence,
      long sequence,
      DirectBuffer buffer,
      int length,
      boolean isRefused,
      AnswerBuffers buffers) {
    while (answers.length < window && collides(clientSequence)) {
      resize(2 * answers.length);
    }
    int index = (int) clientSequence & mask;
    if (length <= SHORT) {
      releaseBuffer(index, buffers);
      buffer.getBytes(0, shortAnswers, index * SHORT, length);
    } else {
      answers[index] = buffers.exchange(answers[index], length);
      answers[index].putBytes(0, buffer, 0, length);
    }
    bytes += length - lengths[index];
    lengths[index] = length;
    isRefusal[index] = isRefused;
    sequences[index] = sequence;
    count += clientSequences[index] == 0 ? 1 : 0;
    clientSequences[index] = clientSequence;
    newest = clientSequence;
    oldest = Math.max(oldest, clientSequence - window + 1);
    while (bytes > MAX_BYTES && oldest < newest) {
      evictOldest(buffers);
    }
  }

  /** Evicts the oldest answers, or all of them, until {@link #size} is at most the given size. */
  void trimTo(long size, AnswerBuffers buffers) {
    while (size() > size && oldest < newest) {
      evictOldest(buffers);
    }
    if (size() > size) {
      for (int i = 0; i < answers.length; i++) {
        evict(i, buffers);
      }
    }
    // With a large window, the empty slots could take more memory than the answers.
    int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(FIRST_CAPACITY, 4 * count));
    if (capacity < answers.length && isWithinLast(capacity)) {
      resize(capacity);
    }
  }

  /** Only gaps in the client sequences can spread the entries further than their count. */
  private boolean isWithinLast(int operations) {
    return LongStream.of(clientSequences).allMatch(kept -> kept == 0 || kept > newest - operations);
  }

  private void evictOldest(AnswerBuffers buffers) {
    if (contains(oldest)) {
      evict((int) oldest & mask, buffers);
    }
    oldest++;
  }

  private void evict(int index, AnswerBuffers buffers) {
    if (clientSequences[index] != 0) {
      count--;
      bytes -= lengths[index];
      lengths[index] = 0;
      clientSequences[index] = 0;
      releaseBuffer(index, buffers);
    }
  }

  private void releaseBuffer(int index, AnswerBuffers buffers) {
    if (answers[index] != null) {
      buffers.release(answers[index]);
      answers[index] = null;
    }
  }

  /** Returns the bytes that this cache takes of the {@link ReplyBudget}. */
  long size() {
    return bytes + (long) count * ENTRY_BYTES;
  }

  /** Returns the record sequence of the latest answer. The cache must not be empty. */
  long lastSequence() {
    return sequence(newest);
  }

  /** Returns whether an operation's answer is still cached. */
  public boolean contains(long clientSequence) {
    return clientSequence > 0 && clientSequences[(int) clientSequence & mask] == clientSequence;
  }

  /** Returns whether a cached entry holds a UTF-8 error text instead of the service's answer. */
  public boolean isRefusal(long clientSequence) {
    return isRefusal[(int) clientSequence & mask];
  }

  /** Returns the record sequence of an operation whose answer is cached. */
  public long sequence(long clientSequence) {
    return sequences[(int) clientSequence & mask];
  }

  /** Returns the buffer that holds a cached answer at index 0, until the next call. */
  public DirectBuffer buffer(long clientSequence) {
    int index = (int) clientSequence & mask;
    if (answers[index] != null) {
      return answers[index];
    }
    view.wrap(shortAnswers, index * SHORT, SHORT);
    return view;
  }

  /** Returns the length of a cached answer. */
  public int length(long clientSequence) {
    return lengths[(int) clientSequence & mask];
  }

  /** Returns the client sequences of all cached answers, in ascending order. */
  long[] keptSorted() {
    return LongStream.of(clientSequences).filter(kept -> kept > 0).sorted().toArray();
  }
}
