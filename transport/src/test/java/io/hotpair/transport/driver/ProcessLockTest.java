package io.hotpair.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessLockTest {
  private static final int THREADS = 4;
  private static final int ROUNDS = 200;

  @TempDir private Path directory;

  @Test
  void shouldLeaveWhatThisProcessHolds() throws Exception {
    Path file = directory.resolve("held.lock");
    ProcessLock held = ProcessLock.hold(file);
    ProcessLock.removeIfFree(file, () -> fail("it is held"));
    assertTrue(Files.exists(file));
    held.close();
    assertFalse(Files.exists(file));
  }

  @Test
  void shouldRemoveALeftOverOnceThoughSeveralThreadsFindIt() throws Exception {
    Path file = directory.resolve("left.lock");
    AtomicInteger removals = new AtomicInteger();
    CyclicBarrier together = new CyclicBarrier(THREADS);
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      for (int round = 1; round <= ROUNDS; round++) {
        Files.createFile(file);
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
          all.add(
              threads.submit(() -> {
                together.await();
                ProcessLock.removeIfFree(file, removals::incrementAndGet);
                return null;
              }));
        }
        for (Future<?> one : all) {
          one.get();
        }
        assertEquals(round, removals.get());
        assertFalse(Files.exists(file));
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
