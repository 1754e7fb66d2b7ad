package io.hotpair.transport.task;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest implements Agent {
  private final List<String> events = new ArrayList<>();
  private long second;
  private Throwable failure;
  private final BackgroundTask task =
      new BackgroundTask(
          this,
          e -> e instanceof IllegalStateException,
          this::report,
          () -> SECONDS.toNanos(second));

  @Override
  public int doWork() {
    events.add("run " + second);
    if (failure != null) {
      LangUtil.rethrowUnchecked(failure);
    }
    return 1;
  }

  @Override
  public String roleName() {
    return "task";
  }

  private void report(Throwable error) {
    if (failure instanceof OutOfMemoryError full) {
      throw full;
    }
    events.add("report " + error.getMessage());
  }

  private void runUntil(long end) {
    for (; second < end; second++) {
      task.doWork();
    }
  }

  @Test
  void shouldRestWhileTheHeapIsFullAndThenReport() {
    failure = new OutOfMemoryError("heap");
    runUntil(7);
    failure = null;
    runUntil(10);

    assertEquals(List.of("run 0", "run 4", "report heap", "run 8", "run 9"), events);
  }

  @Test
  void shouldResumeWhenTheOtherTasksDo() {
    second = 3;
    failure = new StackOverflowError("stack");
    runUntil(9);

    assertEquals(List.of("run 3", "report stack", "run 8"), events);
  }

  @Test
  void shouldReportAnExceptionAtOnceUnlessItIsFatal() {
    failure = new IllegalArgumentException("file");
    runUntil(2);
    assertEquals(List.of("run 0", "report file", "run 1", "report file"), events);

    failure = new IllegalStateException();
    assertThrows(IllegalStateException.class, task::doWork);
  }
}
