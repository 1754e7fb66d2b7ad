package io.hotpair.engine.kernel.state;

import static io.hotpair.engine.kernel.state.BlockPool.NONE;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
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
 * <p>The cache grows by one block of a {@link BlockPool} at a time, because most clients send few
 * operations. Its owner must {@link #clear} it in the end. Used only on the apply thread.
 */
public final class ReplyCache {
  /** The text that a client receives instead of an evicted answer. */
  public static final String EVICTED = "the answer is no longer kept: later ones took its room";

  /** The text that a client receives instead of the answer to a skipped operation. */
  public static final String SKIPPED =
      "an operator has skipped the operation, so it was NOT applied";

  /** The text that a client receives if the service has returned an impossible length. */
  public static final String INVALID_LENGTH =
      "the service returned an invalid length for the answer";

  // The lengths that stand for those two texts.
  static final int INVALID = -1;
  static final int SKIP = -2;

  /** What an entry adds to {@link #size} besides its answer. Empty answers take memory too. */
  static final int ENTRY_BYTES = 64;

  // A slot, which is empty if its client sequence is 0. A page is a block of consecutive slots.
  private static final int CLIENT_SEQUENCE = 0;
  private static final int SEQUENCE = 8;
  private static final int ADDRESS = 16;
  private static final int LENGTH = 24;
  private static final int IS_REFUSAL = 28;
  private static final int SLOT_LENGTH = 32;
  private static final int PAGE_SLOTS = BlockPool.BLOCK_LENGTH / SLOT_LENGTH;
  private static final int PAGE_SHIFT = Integer.numberOfTrailingZeros(PAGE_SLOTS);

  private final BlockPool pool;
  private final AnswerBytes answers;
  private final int window;
  private final int slotMask;

  /** An element is {@link BlockPool#NONE} until one of its slots is used. */
  private final int[] pages;

  /** The page of the newest answer, or none. With many sessions, {@link #pages} is a cache miss. */
  private int newestPage = NONE;

  private long newestRefusal;
  private long oldest = 1;
  private long newest;
  private long lastSequence;
  private int count;
  private long bytes;

  /** Creates a cache that holds {@code window} answers. The window must be a power of two. */
  ReplyCache(int window, BlockPool pool) {
    if (!BitUtil.isPowerOfTwo(window)) {
      throw new IllegalArgumentException("the session window must be a power of two: " + window);
    }
    this.window = window;
    this.pool = pool;
    answers = new AnswerBytes(pool);
    slotMask = Math.min(window, PAGE_SLOTS) - 1;
    pages = new int[Math.max(1, window >> PAGE_SHIFT)];
  }

  /**
   * Returns a cache for another window, with the latest answers. This one must not be used again.
   */
  ReplyCache withWindow(int other) {
    if (other == window) {
      return this;
    }
    ReplyCache copy = new ReplyCache(other, pool);
    for (long kept : keptSorted()) {
      if (kept > newest - other) {
        copy.add(kept, sequence(kept), buffer(kept), length(kept), isRefusal(kept));
      }
    }
    clear();
    return copy;
  }

  private int indexOf(long clientSequence) {
    return (int) (clientSequence >> PAGE_SHIFT) & (pages.length - 1);
  }

  /** Returns a slot's offset in its page's chunk. A slot's own number serves as well. */
  private int slotIn(int page, long clientSequence) {
    return BlockPool.offset(page) + ((int) clientSequence & slotMask) * SLOT_LENGTH;
  }

  private long getLong(int page, long clientSequence, int field) {
    return pool.chunk(page).getLong(slotIn(page, clientSequence) + field);
  }

  private int getInt(long clientSequence, int field) {
    int page = pages[indexOf(clientSequence)];
    return pool.chunk(page).getInt(slotIn(page, clientSequence) + field);
  }

  /**
   * Caches an operation's answer, which starts at index 0 of the buffer. This evicts the answer
   * whose client sequence is lower by one session window. The length may be {@link #INVALID} or
   * {@link #SKIP}.
   *
   * @param maxBytes the total length of the answers, beyond which the oldest are evicted.
   */
  void put(long clientSequence, long sequence, DirectBuffer buffer, int length, Limit maxBytes) {
    if (length >= 0 && length <= ReplicatedService.MAX_ANSWER_LENGTH) {
      keep(clientSequence, sequence, buffer, length, false, maxBytes);
    } else {
      // These texts are replicated state, so they must be the same in every release.
      String why =
          switch (length) {
            case SKIP -> SKIPPED;
            case INVALID -> INVALID_LENGTH;
            default ->
                "the answer has "
                    + length
                    + " bytes, a client can be given "
                    + ReplicatedService.MAX_ANSWER_LENGTH;
          };
      byte[] text = why.getBytes(StandardCharsets.UTF_8);
      keep(clientSequence, sequence, new UnsafeBuffer(text), text.length, true, maxBytes);
    }
  }

  /** Caches an answer, or the reason why there is none. */
  void keep(
      long clientSequence,
      long sequence,
      DirectBuffer buffer,
      int length,
      boolean isRefused,
      Limit maxBytes) {
    add(clientSequence, sequence, buffer, length, isRefused);
    while (oldest < newest && maxBytes.isExceededBy(bytes)) {
      evictOldest();
    }
  }

  private void add(
      long clientSequence, long sequence, DirectBuffer buffer, int length, boolean isRefused) {
    assert clientSequence > newest : "answers are cached in order";
    assert length >= 0 && length <= ReplicatedService.MAX_ANSWER_LENGTH
        : "a cached answer can be sent";
    if (newestPage == NONE || (clientSequence ^ newest) >= PAGE_SLOTS) {
      int index = indexOf(clientSequence);
      if (pages[index] == NONE) {
        pages[index] = newPage();
      }
      newestPage = pages[index];
    }
    UnsafeBuffer chunk = pool.chunk(newestPage);
    int slot = slotIn(newestPage, clientSequence);
    evict(chunk, slot);
    chunk.putLong(slot + ADDRESS, answers.add(buffer, length));
    chunk.putLong(slot + CLIENT_SEQUENCE, clientSequence);
    chunk.putLong(slot + SEQUENCE, sequence);
    chunk.putInt(slot + LENGTH, length);
    chunk.putInt(slot + IS_REFUSAL, isRefused ? 1 : 0);
    count++;
    bytes += length;
    newest = clientSequence;
    newestRefusal = Math.max(newestRefusal, isRefused ? clientSequence : 0);
    lastSequence = sequence;
    oldest = Math.max(oldest, clientSequence - window + 1);
  }

  private int newPage() {
    int page = pool.take();
    for (int slot = 0; slot <= slotMask; slot++) {
      pool.chunk(page).putLong(slotIn(page, slot) + CLIENT_SEQUENCE, 0);
    }
    return page;
  }

  /** Evicts the oldest answers, or all of them, until {@link #size} is at most the given size. */
  void trimTo(long size) {
    while (size() > size && oldest < newest) {
      evictOldest();
    }
    if (size() > size) {
      clear();
    }
  }

  /** Evicts all answers, and returns all memory to the pool. */
  void clear() {
    for (int index = 0; index < pages.length; index++) {
      int page = pages[index];
      for (int slot = 0; page != NONE && slot <= slotMask; slot++) {
        evict(pool.chunk(page), slotIn(page, slot));
      }
      releaseIfEmpty(index);
    }
    answers.seal();
  }

  private void evictOldest() {
    int index = indexOf(oldest);
    if (contains(oldest)) {
      evict(pool.chunk(pages[index]), slotIn(pages[index], oldest));
    }
    oldest++;
    if ((oldest & slotMask) == 0) {
      releaseIfEmpty(index); // with a large window, empty slots could outweigh the answers
    }
  }

  private void evict(UnsafeBuffer chunk, int slot) {
    if (chunk.getLong(slot + CLIENT_SEQUENCE) != 0) {
      int length = chunk.getInt(slot + LENGTH);
      answers.remove(chunk.getLong(slot + ADDRESS), length);
      chunk.putLong(slot + CLIENT_SEQUENCE, 0);
      count--;
      bytes -= length;
      assert count >= 0 && bytes >= 0 : "an answer is evicted once";
    }
  }

  private void releaseIfEmpty(int index) {
    int page = pages[index];
    boolean isEmpty = page != NONE;
    for (int slot = 0; isEmpty && slot <= slotMask; slot++) {
      isEmpty = getLong(page, slot, CLIENT_SEQUENCE) == 0;
    }
    if (isEmpty) {
      pool.release(page);
      pages[index] = NONE;
      newestPage = NONE;
    }
  }

  /** Returns the bytes that this cache takes of the {@link ReplyBudget}. */
  long size() {
    return bytes + (long) count * ENTRY_BYTES;
  }

  /** Returns the number of blocks that this cache has taken from the pool. */
  int blocks() {
    return answers.blocks() + (int) Arrays.stream(pages).filter(page -> page != NONE).count();
  }

  /** Returns the client sequence of the latest answer, or 0. */
  long newest() {
    return newest;
  }

  /** Returns the record sequence of the latest answer. The cache must not be empty. */
  long lastSequence() {
    return lastSequence;
  }

  /** Returns whether an operation's answer is still cached. */
  public boolean contains(long clientSequence) {
    int page = pages[indexOf(clientSequence)];
    return clientSequence > 0
        && page != NONE
        && getLong(page, clientSequence, CLIENT_SEQUENCE) == clientSequence;
  }

  /** Returns whether a cached entry holds a UTF-8 error text instead of the service's answer. */
  public boolean isRefusal(long clientSequence) {
    return clientSequence <= newestRefusal
        && contains(clientSequence)
        && getInt(clientSequence, IS_REFUSAL) != 0;
  }

  /** Returns whether a cached entry belongs to an operation that an operator has skipped. */
  public boolean isSkip(long clientSequence) {
    return isRefusal(clientSequence)
        && buffer(clientSequence)
            .getStringWithoutLengthUtf8(0, length(clientSequence))
            .equals(SKIPPED);
  }

  /** Returns the record sequence of an operation whose answer is cached. */
  public long sequence(long clientSequence) {
    return getLong(pages[indexOf(clientSequence)], clientSequence, SEQUENCE);
  }

  /** Returns a buffer with a cached answer at index 0, until the next call on any cache. */
  public DirectBuffer buffer(long clientSequence) {
    assert contains(clientSequence) : "the slot may hold another answer";
    long address = getLong(pages[indexOf(clientSequence)], clientSequence, ADDRESS);
    return answers.get(address, length(clientSequence));
  }

  /** Returns the length of a cached answer. */
  public int length(long clientSequence) {
    return getInt(clientSequence, LENGTH);
  }

  /** Returns the client sequences of all cached answers, in ascending order. */
  long[] keptSorted() {
    long[] kept = new long[count];
    int found = 0;
    for (int page : pages) {
      for (int slot = 0; page != NONE && slot <= slotMask; slot++) {
        long clientSequence = getLong(page, slot, CLIENT_SEQUENCE);
        if (clientSequence != 0) {
          kept[found++] = clientSequence;
        }
      }
    }
    Arrays.sort(kept);
    return kept;
  }
}
