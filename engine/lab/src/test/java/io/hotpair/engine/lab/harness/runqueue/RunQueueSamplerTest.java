package io.hotpair.engine.lab.harness.runqueue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunQueueSamplerTest {
  private static final long PID = 7;

  @TempDir private Path proc;

  private void thread(long pid, int id, String name, String schedule) throws IOException {
    Path task = proc.resolve(pid + "/task/" + id);
    Files.createDirectories(task);
    Files.writeString(task.resolve("comm"), name + "\n");
    Files.writeString(task.resolve("schedstat"), schedule + "\n");
  }

  /** Takes one sample, changes the files, and takes a second sample. */
  private RunQueueLatency sample(Change change) throws IOException, InterruptedException {
    Semaphore looks = new Semaphore(0);
    Semaphore asked = new Semaphore(0);
    try (RunQueueSampler sampler =
        RunQueueSampler.start(
            proc,
            () -> List.of(PID),
            () -> {
              asked.release();
              looks.acquireUninterruptibly();
              return true;
            })) {
      looks.release();
      asked.acquire(2); // The first sample is complete, and the second has not started.
      change.run();
      looks.release();
      asked.acquire();
      looks.release(1_000_000);
      return sampler.stop();
    }
  }

  @Test
  void shouldReportHowLongTheBusyThreadOfAnotherProcessWaited()
      throws IOException, InterruptedException {
    thread(PID, 1, "duty", "90000000000 1000 5");
    thread(PID, 2, "C2 CompilerThre", "99000000000 1000 5");
    thread(PID, 3, "background", "10000000 1000 5");
    RunQueueLatency latency =
        sample(() -> {
          thread(PID, 1, "duty", "90000000000 2000001000 6");
          thread(PID, 2, "C2 CompilerThre", "99000000000 9000001000 6");
          thread(PID, 3, "background", "10000000 9000001000 6");
        });
    assertEquals(2_000_000, latency.maxMicros(), 2_000);
    assertTrue(latency.p99Micros() > 0, latency.text());
  }

  @Test
  void shouldReportUnknownWithoutSchedulerStatistics() throws IOException, InterruptedException {
    RunQueueLatency latency = sample(() -> {});
    assertEquals("unknown", latency.text());
  }

  /** A change to make between two samples. */
  @FunctionalInterface
  private interface Change {
    void run() throws IOException;
  }
}
