package io.hotpair.engine.internal.threads;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotpair.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActivityTest {
  private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);

  @Test
  void shouldWakeEveryBlockedThreadEachTime() {
    Activity activity = new Activity(0, FOREVER_NS);
    for (int round = 0; round < 3; round++) {
      List<Thread> threads =
          Stream.generate(() -> new Thread(() -> activity.sleep(1))).limit(2).toList();
      threads.forEach(Thread::start);
      Await.BUSY.until(
          () -> "the threads block",
          Thread::yield,
          () -> threads.stream().allMatch(it -> activity.equals(LockSupport.getBlocker(it))));

      activity.onWork();

      for (Thread thread : threads) {
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> thread.join());
      }
    }
  }

  @Test
  void shouldPollAfterRecentWork() {
    assertTimeoutPreemptively(
        Duration.ofMinutes(1), () -> new Activity(FOREVER_NS, FOREVER_NS).sleep(1));
  }

  @Test
  void shouldNeitherBlockNorSleepLongAfterItsEnd() {
    Activity activity = new Activity(0, FOREVER_NS);
    activity.end();
    assertTimeoutPreemptively(Duration.ofMinutes(1), () -> activity.sleep(FOREVER_NS));
  }

  @Test
  void shouldEndABlockForTimedWork() {
    assertTimeoutPreemptively(Duration.ofMinutes(1), () -> new Activity(0, 1).sleep(FOREVER_NS));
  }
}
