package io.hotpair.engine.internal.wiring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardedCallbacksTest {
  private EventLog log;
  private IsolatedFaults faults;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "node 0");
    faults = new IsolatedFaults(log);
  }

  @AfterEach
  void close() {
    log.close();
  }

  private List<String> noticeKeys() {
    log.close(); // publishes what was raised
    return log.notices().current().stream().map(Notice::key).toList();
  }

  @Test
  void shouldUseTheLastReadingWhileTheClockThrows() {
    Iterator<Long> readings = List.of(42L).iterator();
    GuardedClock clock = new GuardedClock(readings::next, faults);
    assertEquals(42, clock.nanoTime());
    assertEquals(42, clock.nanoTime());
    assertEquals(List.of("callback.clock"), noticeKeys());
  }

  @Test
  void shouldStopOnlyForAJournalFailureInABackgroundTask() throws Exception {
    Agent exhausted = faults.isolated(new Failing(new OutOfMemoryError("heap")));
    assertEquals(0, exhausted.doWork());
    assertEquals(0, faults.isolated(new Failing(new IllegalStateException())).doWork());
    Agent unsynced = faults.isolated(new Failing(new JournalException("fsync")));
    assertThrows(JournalException.class, unsynced::doWork);
    assertEquals(List.of("task.failing"), noticeKeys());
  }

  @Test
  void shouldRepeatAnEssentialTaskOnlyAfterALackOfMemory() throws Exception {
    assertEquals(0, faults.essential(new Failing(new OutOfMemoryError("heap"))).doWork());
    Agent broken = faults.essential(new Failing(new IllegalStateException()));
    assertThrows(IllegalStateException.class, broken::doWork);
  }

  private record Failing(Throwable failure) implements Agent {
    @Override
    public int doWork() {
      LangUtil.rethrowUnchecked(failure);
      return 1;
    }

    @Override
    public String roleName() {
      return "failing";
    }
  }
}
