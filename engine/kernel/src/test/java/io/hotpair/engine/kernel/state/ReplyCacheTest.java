package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The cache holds exactly a session's latest answers, however many operations the session has sent.
 */
class ReplyCacheTest {
  private static final int WINDOW = 1024;
  private final UnsafeBuffer answer =
      new UnsafeBuffer(new byte[(int) Capacity.REPLY_CACHE_BYTES.production() / 16]);
  private final Limit maxBytes = Capacities.PRODUCTION.get(Capacity.REPLY_CACHE_BYTES);
  private final BlockPool pool = new BlockPool();
  private final ReplyCache cache = new ReplyCache(WINDOW, pool);

  private void put(long clientSequence, int length) {
    answer.putLong(0, clientSequence);
    cache.put(clientSequence, 2 * clientSequence, answer, length, maxBytes);
  }

  private void assertKept(long from, long to) {
    for (long i = from; i <= to; i++) {
      assertTrue(cache.contains(i), "answer " + i);
      assertEquals(i, cache.buffer(i).getLong(0));
      assertEquals(2 * i, cache.sequence(i));
    }
    assertFalse(cache.contains(from - 1));
    assertFalse(cache.contains(to + 1));
    assertEquals(to - from + 1, cache.keptSorted().length);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 63, 64, 65, 1_000, WINDOW, WINDOW + 1, 10_000})
  void shouldKeepAsManyAsTheWindow(long count) {
    for (long i = 1; i <= count; i++) {
      put(i, Long.BYTES);
    }
    assertKept(Math.max(1, count - WINDOW + 1), count);
  }

  /** After a restore from a snapshot, the cached answers do not start at client sequence 1. */
  @Test
  void shouldKeepLaterOnesAlone() {
    for (long i = 5_000; i < 5_100; i++) {
      put(i, Long.BYTES);
    }
    assertKept(5_000, 5_099);
  }

  @Test
  void shouldKeepTheLatestWhenTrimmedAndThenGrowAgain() {
    for (long i = 1; i <= 2_000; i++) {
      put(i, Long.BYTES);
    }
    cache.trimTo(10 * (ReplyCache.ENTRY_BYTES + Long.BYTES));
    assertKept(1_991, 2_000);
    for (long i = 2_001; i <= 3_000; i++) {
      put(i, Long.BYTES);
    }
    assertKept(1_991, 3_000);
  }

  @Test
  void shouldForgetOldOnesForLongOnes() {
    for (long i = 5_000; i < 5_100; i++) {
      put(i, Long.BYTES);
    }
    for (long i = 5_100; i < 5_116; i++) {
      put(i, answer.capacity());
    }
    assertKept(5_100, 5_115);
  }

  /** The caches' blocks are mixed in one pool, and are reused for pages and answers alike. */
  @Test
  void shouldKeepEveryByteOfAnswersOfAnyLengthInASharedPool() {
    Random random = new Random(Long.getLong("hotpair.test.seed", 1));
    ReplyCache[] caches = {cache, new ReplyCache(1, pool), new ReplyCache(64, pool)};
    for (int step = 0; step < 20_000; step++) {
      int which = random.nextInt(caches.length);
      ReplyCache chosen = caches[which];
      long number = chosen.newest() + (random.nextInt(200) == 0 ? 1 + random.nextInt(100) : 1);
      byte[] bytes = contentOf(which, number);
      chosen.put(number, step, new UnsafeBuffer(bytes), bytes.length, maxBytes);
      if (random.nextInt(100) == 0) {
        for (long kept : chosen.keptSorted()) {
          byte[] found = new byte[chosen.length(kept)];
          chosen.buffer(kept).getBytes(0, found);
          assertArrayEquals(contentOf(which, kept), found, "answer " + kept);
        }
        chosen.trimTo(random.nextInt(3) * chosen.size() / 2);
        caches[which] = random.nextBoolean() ? chosen : chosen.withWindow(1 << random.nextInt(9));
        assertEquals(Stream.of(caches).mapToInt(ReplyCache::blocks).sum(), pool.usedBlocks());
      }
    }

    Stream.of(caches).forEach(ReplyCache::clear);
    assertEquals(0, pool.usedBlocks());
  }

  private static byte[] contentOf(int cache, long number) {
    SplittableRandom random = new SplittableRandom(3 * number + cache);
    int[] lengths = {0, 1, 8, 254, 1016, random.nextInt(100), random.nextInt(4_000)};
    byte[] bytes = new byte[lengths[random.nextInt(lengths.length)]];
    random.nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60, 65, 1_017, 50_000})
  void shouldTakeNoMoreMemoryThanItsBudgetCounts(int length) {
    for (long i = 1; i <= 3 * WINDOW; i++) {
      put(i, length);
    }
    assertMemoryFollowsSize();

    cache.trimTo(cache.size() / 10);
    assertMemoryFollowsSize();
  }

  private void assertMemoryFollowsSize() {
    long bytes = (long) pool.usedBlocks() * BlockPool.BLOCK_LENGTH;
    assertTrue(bytes <= 1.01 * cache.size() + 4 * BlockPool.BLOCK_LENGTH, bytes + " bytes");
  }

  @Test
  void shouldKeepTheNewestAnswerEvenIfItExceedsTheLimit() {
    Capacity bytes = Capacity.REPLY_CACHE_BYTES;
    Limit few = Capacities.PRODUCTION.with(bytes, 64).get(bytes);
    cache.put(1, 2, answer, 65, few);
    assertTrue(cache.contains(1));
  }
}
