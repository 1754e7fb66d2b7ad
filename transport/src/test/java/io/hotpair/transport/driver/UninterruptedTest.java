package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.agrona.ErrorHandler;
import org.junit.jupiter.api.Test;

class UninterruptedTest {
  private final List<Thread> threads = new ArrayList<>();

  @Test
  void shouldReportErrorsOnTheCallersThread() {
    ErrorHandler handler =
        new MediaDriverContext()
            .errorHandler(error -> threads.add(Thread.currentThread()))
            .errorHandler;

    Uninterrupted.call(() -> {
      handler.onError(new IllegalStateException());
      return 0;
    });

    assertEquals(List.of(Thread.currentThread()), threads);
  }

  @Test
  void shouldStayOnTheThreadThatRunsTheErrorHandler() {
    Uninterrupted.onCallersThread(error -> threads.add(Uninterrupted.call(Thread::currentThread)))
        .onError(new IllegalStateException());

    assertEquals(List.of(Thread.currentThread()), threads);
    assertEquals("hotpair-open", Uninterrupted.call(Thread::currentThread).getName());
  }
}
