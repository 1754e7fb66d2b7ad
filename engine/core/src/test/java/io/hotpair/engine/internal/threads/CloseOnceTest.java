package io.hotpair.engine.internal.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CloseOnceTest {
  private final AtomicInteger releases = new AtomicInteger();
  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
  private final RuntimeException failure = new IllegalStateException("fsync failed");

  private void release() {
    mayEnd.join();
    releases.incrementAndGet();
  }

  private void failingRelease() {
    release();
    throw failure;
  }

  @Test
  void shouldReleaseOnceAndLetEveryCallerWaitEvenIfInterrupted() throws Exception {
    CloseOnce closer = new CloseOnce(this::release);
    List<FutureTask<String>> callers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      FutureTask<String> caller =
          new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            closer.close();
            return releases.get() + " release, interrupted " + Thread.interrupted();
          });
      callers.add(caller);
      Thread thread = new Thread(caller);
      thread.start();
      while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
    }
    mayEnd.complete(null);
    for (FutureTask<String> caller : callers) {
      assertEquals("1 release, interrupted true", caller.get());
    }
  }

  @Test
  void shouldThrowAFailureFromTheFirstCallOnly() {
    mayEnd.complete(null);
    CloseOnce closer = new CloseOnce(this::failingRelease);
    assertSame(failure, assertThrows(IllegalStateException.class, closer::close));
    closer.close();
    assertEquals(1, releases.get());
  }

  @Test
  void shouldNotWaitInACallbackAndStillReportAFailure() {
    CompletableFuture<Throwable> reported = new CompletableFuture<>();
    CloseOnce closer = new CloseOnce(this::failingRelease, reported::complete);
    CallbackThreads.runMarked(closer::close);
    assertEquals(0, releases.get());
    mayEnd.complete(null);
    assertSame(failure, reported.join());
  }

  @Test
  void shouldNotWaitForItselfWhenTheReleaseClosesAgain() {
    AtomicReference<CloseOnce> closer = new AtomicReference<>();
    closer.set(
        new CloseOnce(() -> {
          closer.get().close();
          releases.incrementAndGet();
        }));
    closer.get().close();
    assertEquals(1, releases.get());
  }

  @Test
  void shouldReleaseOnlyAfterTheCallInProgressHasReturned() {
    UseGuard guard = new UseGuard();
    CloseOnce closer =
        new CloseOnce(() -> {
          guard.awaitIdle();
          releases.incrementAndGet();
        });
    assertTrue(guard.enter());
    guard.shut();
    closer.closeWithin(1);
    assertFalse(guard.enter());
    assertTrue(guard.isEnteredByCaller());
    assertEquals(0, releases.get());
    guard.exit();
    closer.close();
    assertEquals(1, releases.get());
  }
}
