package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.ReplicatedService;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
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
 * <p>The cache grows by one small page at a time, because most clients send few operations, and
 * because a thousand caches must not pause the node when they grow together. It stops allocating
 * once its buffers are large enough. Used only on the apply thread.
 */
public final class ReplyCache {
  /** The text that a client receives instead of an evicted answer. */
  public static final String EVICTED = "the answer is no longer kept: later ones took its room";

  /** What an entry adds to {@link #size} besides its answer. Empty answers take memory too. */
  static final int ENTRY_BYTES = 64;

  private static final int PAGE_SHIFT = 6;
  private static final int PAGE_SLOTS = 1 << PAGE_SHIFT;

  /** Answers up to this length share one array, which is faster than a buffer for each. */
  public static final int SHORT = 64;

  /** Consecutive slots of the window. A slot is empty if its client sequence is 0. */
  private static final class Page {
    final long[] clientSequences;
    final long[] sequences;
    final int[] lengths;
    final boolean[] isRefusal;
    final byte[] shortAnswers;

    /** The longer answers. An element is null if its answer is short. */
    final UnsafeBuffer[] answers;

    int count;

    Page(int slots) {
      clientSequences = new long[slots];
      sequences = new long[slots];
      lengths = new int[slots];
      isRefusal = new boolean[slots];
      answers = new UnsafeBuffer[slots];
      shortAnswers = new byte[slots * SHORT];
    }
  }

  private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
  private final int window;
  private final int slotMask;

  /** An element is null until one of its slots is used. */
  private final Page[] pages;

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
    slotMask = Math.min(window, PAGE_SLOTS) - 1;
    pages = new Page[Math.max(1, window >> PAGE_SHIFT)];
  }

  /**
   * Returns a cache for another window, with the latest answers. This one must not be used again.
   */
  ReplyCache withWindow(int other) {
    if (other == window) {
      return this;
    }
    ReplyCache copy = new ReplyCache(other);
    AnswerBuffers buffers = new AnswerBuffers();
    for (long kept : keptSorted()) {
      if (kept > newest - other) {
        copy.keep(kept, sequence(kept), buffer(kept), length(kept), isRefusal(kept), buffers);
      }
    }
    return copy;
  }

  private int pageOf(long clientSequence) {
    return (int) (clientSequence >> PAGE_SHIFT) & (pages.length - 1);
  }

  private int slotOf(long clientSequence) {
    return (int) clientSequence & slotMask;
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
    assert clientSequence > newest : "answers are cached in order";
    assert length >= 0 && length <= ReplicatedService.MAX_ANSWER_LENGTH
        : "a cached answer can be sent";
    Page page = pages[pageOf(clientSequence)];
    if (page == null) {
      page = new Page(slotMask + 1);
      pages[pageOf(clientSequence)] = page;
    }
    int slot = slotOf(clientSequence);
    if (length <= SHORT) {
      releaseBuffer(page, slot, buffers);
      buffer.getBytes(0, page.shortAnswers, slot * SHORT, length);
    } else {
      page.answers[slot] = buffers.exchange(page.answers[slot], length);
      page.answers[slot].putBytes(0, buffer, 0, length);
    }
    bytes += length - page.lengths[slot];
    page.lengths[slot] = length;
    page.isRefusal[slot] = isRefused;
    page.sequences[slot] = sequence;
    if (page.clientSequences[slot] == 0) {
      page.count++;
      count++;
    }
    page.clientSequences[slot] = clientSequence;
    newest = clientSequence;
    oldest = Math.max(oldest, clientSequence - window + 1);
    while (oldest < newest && buffers.cacheBytes().isExceededBy(bytes)) {
      evictOldest(buffers);
    }
  }

  /** Evicts the oldest answers, or all of them, until {@link #size} is at most the given size. */
  void trimTo(long size, AnswerBuffers buffers) {
    while (size() > size && oldest < newest) {
      evictOldest(buffers);
    }
    boolean isEmptied = size() > size;
    for (int i = 0; i < pages.length; i++) {
      for (int slot = 0; isEmptied && pages[i] != null && slot <= slotMask; slot++) {
        evict(pages[i], slot, buffers);
      }
      // With a large window, the empty slots could take more memory than the answers.
      if (pages[i] != null && pages[i].count == 0) {
        pages[i] = null;
      }
    }
  }

  private void evictOldest(AnswerBuffers buffers) {
    if (contains(oldest)) {
      evict(pages[pageOf(oldest)], slotOf(oldest), buffers);
    }
    oldest++;
  }

  private void evict(Page page, int slot, AnswerBuffers buffers) {
    if (page.clientSequences[slot] != 0) {
      page.count--;
      count--;
      bytes -= page.lengths[slot];
      page.lengths[slot] = 0;
      page.clientSequences[slot] = 0;
      assert count >= 0 && bytes >= 0 && page.count >= 0 : "an answer is evicted once";
      releaseBuffer(page, slot, buffers);
    }
  }

  private static void releaseBuffer(Page page, int slot, AnswerBuffers buffers) {
    if (page.answers[slot] != null) {
      buffers.release(page.answers[slot]);
      page.answers[slot] = null;
    }
  }

  /** Returns the bytes that this cache takes of the {@link ReplyBudget}. */
  long size() {
    return bytes + (long) count * ENTRY_BYTES;
  }

  /** Returns the client sequence of the latest answer, or 0. */
  long newest() {
    return newest;
  }

  /** Returns the record sequence of the latest answer. The cache must not be empty. */
  long lastSequence() {
    return sequence(newest);
  }

  /** Returns whether an operation's answer is still cached. */
  public boolean contains(long clientSequence) {
    Page page = pages[pageOf(clientSequence)];
    return clientSequence > 0
        && page != null
        && page.clientSequences[slotOf(clientSequence)] == clientSequence;
  }

  /** Returns whether a cached entry holds a UTF-8 error text instead of the service's answer. */
  public boolean isRefusal(long clientSequence) {
    return contains(clientSequence)
        && pages[pageOf(clientSequence)].isRefusal[slotOf(clientSequence)];
  }

  /** Returns the record sequence of an operation whose answer is cached. */
  public long sequence(long clientSequence) {
    return pages[pageOf(clientSequence)].sequences[slotOf(clientSequence)];
  }

  /** Returns the buffer that holds a cached answer at index 0, until the next call. */
  public DirectBuffer buffer(long clientSequence) {
    assert contains(clientSequence) : "the slot may hold another answer";
    Page page = pages[pageOf(clientSequence)];
    int slot = slotOf(clientSequence);
    if (page.answers[slot] != null) {
      return page.answers[slot];
    }
    view.wrap(page.shortAnswers, slot * SHORT, SHORT);
    return view;
  }

  /** Returns the length of a cached answer. */
  public int length(long clientSequence) {
    return pages[pageOf(clientSequence)].lengths[slotOf(clientSequence)];
  }

  /** Returns the client sequences of all cached answers, in ascending order. */
  long[] keptSorted() {
    return Arrays.stream(pages)
        .filter(Objects::nonNull)
        .flatMapToLong(page -> LongStream.of(page.clientSequences))
        .filter(kept -> kept > 0)
        .sorted()
        .toArray();
  }
}
