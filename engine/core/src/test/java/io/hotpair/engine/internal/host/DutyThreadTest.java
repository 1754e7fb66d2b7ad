package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.testing.Await;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DutyThreadTest {
  private final DutyThread thread =
      new DutyThread(
          new SleepingMillisIdleStrategy(1), error -> {}, PinnedAgent.ANY_CORE, () -> {});

  @AfterEach
  void close() {
    thread.close();
  }

  /** An agent that counts its duty cycles, or throws the given exception. */
  private static final class Counting implements Agent {
    private final RuntimeException failure;
    private final CountDownLatch turns = new CountDownLatch(3);
    private int closed;

    Counting(RuntimeException failure) {
      this.failure = failure;
    }

    @Override
    public int doWork() {
      turns.countDown();
      if (failure != null) {
        throw failure;
      }
      return 0;
    }

    @Override
    public void onClose() {
      closed++;
    }

    @Override
    public String roleName() {
      return "counting";
    }
  }

  @Test
  void shouldRemoveAnAgentAfterAnErrorHasEndedTheThread() {
    Counting failing = new Counting(new IllegalStateException("a trouble"));
    thread.add(
        failing,
        error -> {
          throw new OutOfMemoryError("even for the report");
        });
    Await.await("its turn", () -> failing.turns.getCount() < 3);
    thread.remove(failing);
    assertEquals(1, failing.closed);
  }

  @Test
  void shouldKeepRunningOtherAgentsWhenOneFailsOrEnds() throws InterruptedException {
    Counting ended = new Counting(new AgentTerminationException());
    Counting failing = new Counting(new IllegalStateException("a trouble"));
    Counting sound = new Counting(null);
    CountDownLatch told = new CountDownLatch(1);
    thread.add(ended, error -> {});
    thread.add(failing, error -> told.countDown());
    thread.add(sound, error -> {});
    assertEquals(true, told.await(20, TimeUnit.SECONDS));
    sound.turns.await();
    assertEquals(2, ended.turns.getCount(), "it had one turn");
    assertEquals(1, ended.closed);
    thread.remove(ended);
    thread.remove(sound);
    assertEquals(1, ended.closed);
    assertEquals(1, sound.closed);
  }

  @Test
  void shouldWorkOnItsOwnThreadAndPassErrorsOn() {
    assertNotEquals(Thread.currentThread(), thread.call(Thread::currentThread));
    RuntimeException trouble = new IllegalArgumentException("a trouble");
    assertSame(
        trouble,
        assertThrows(
            RuntimeException.class,
            () ->
                thread.call(() -> {
                  throw trouble;
                })));
  }

  @Test
  void shouldNotBlockCallersAfterItHasEnded() {
    Counting agent = new Counting(null);
    thread.add(agent, error -> {});
    thread.close();
    assertEquals(1, agent.closed);
    thread.remove(agent);
    assertEquals(1, agent.closed);
    assertSame(Thread.currentThread(), thread.call(Thread::currentThread));
  }
}
