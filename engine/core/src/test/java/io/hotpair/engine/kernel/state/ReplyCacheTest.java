package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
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
  private final AnswerBuffers buffers = new AnswerBuffers();
  private final ReplyCache cache = new ReplyCache(WINDOW);

  private void put(long clientSequence, int length) {
    answer.putLong(0, clientSequence);
    cache.put(clientSequence, 2 * clientSequence, answer, length, buffers);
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
    cache.trimTo(10 * (ReplyCache.ENTRY_BYTES + Long.BYTES), buffers);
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

  @Test
  void shouldKeepTheNewestAnswerEvenIfItExceedsTheLimit() {
    Capacity bytes = Capacity.REPLY_CACHE_BYTES;
    AnswerBuffers few = new AnswerBuffers(Capacities.PRODUCTION.with(bytes, 64).get(bytes));
    cache.put(1, 2, answer, 65, few);
    assertTrue(cache.contains(1));
  }
}
