package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.junit.jupiter.api.Test;

class SteadyInvokerTest {
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();

  private SteadyInvoker invokerOf(Callable<Integer> duty) {
    Agent agent =
        new Agent() {
          @Override
          public int doWork() throws Exception {
            return duty.call();
          }

          @Override
          public String roleName() {
            return "test";
          }
        };
    AgentInvoker owner = new AgentInvoker(errors::add, null, agent);
    owner.start();
    return new SteadyInvoker(owner, errors::add);
  }

  @Test
  void shouldKeepRunningAfterAnInterruptInsideADutyCycle() {
    AtomicInteger cycles = new AtomicInteger();
    SteadyInvoker invoker =
        invokerOf(() -> {
          Thread.currentThread().interrupt();
          if (cycles.incrementAndGet() == 2) {
            throw new ClosedByInterruptException();
          }
          return 0;
        });
    for (int i = 0; i < 3; i++) {
      invoker.invoke();
    }

    assertTrue(Thread.interrupted());
    assertEquals(3, cycles.get());
    assertEquals(1, errors.size());
  }

  @Test
  void shouldLetOneThreadInAtATime() throws InterruptedException {
    AtomicInteger entered = new AtomicInteger();
    Semaphore exits = new Semaphore(0);
    SteadyInvoker invoker =
        invokerOf(() -> {
          entered.incrementAndGet();
          exits.acquire();
          return 0;
        });
    List<Thread> threads = List.of(new Thread(invoker::invoke), new Thread(invoker::invoke));
    threads.forEach(Thread::start);
    Await.await(
        "both threads wait",
        () ->
            threads.stream().noneMatch(each -> each.getState() == Thread.State.RUNNABLE)
                && entered.get() > 0);
    int atOnce = entered.get();
    exits.release(2);
    for (Thread thread : threads) {
      thread.join();
    }

    assertEquals(1, atOnce);
  }
}
