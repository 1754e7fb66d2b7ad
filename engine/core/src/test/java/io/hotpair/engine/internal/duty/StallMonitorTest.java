package io.hotpair.engine.internal.duty;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.Notice;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.duty.StallMonitor.Job;
import io.hotpair.engine.internal.threads.Pulse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StallMonitorTest {
  private static final int TIMEOUT_CYCLES = 50;
  private static final long TIMEOUT_NS = TIMEOUT_CYCLES * StallMonitor.IDLE_NS;

  private final Pulse pulse = new Pulse();
  private EventLog log;
  private StallMonitor monitor;
  private boolean isStopped;
  private long position;
  private long dutyNs;
  private long taskNs;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    log = EventLog.open(directory.resolve("events.jsonl"), "test");
    monitor = new StallMonitor(TIMEOUT_NS, () -> isStopped, this::onCounters, log);
  }

  private void onCounters(long ofDutyNs, long ofTaskNs) {
    dutyNs = ofDutyNs;
    taskNs = ofTaskNs;
  }

  @AfterEach
  void close() {
    log.close();
  }

  private void pass(int cycles) {
    for (int i = 0; i < cycles; i++) {
      monitor.doWork();
    }
  }

  private List<NoticeCode> codes() {
    return monitor.notices().stream().map(Notice::code).toList();
  }

  @Test
  void shouldReportAStallUntilTheThreadResumes() {
    monitor.watch(Job.APPLYING, pulse, () -> position, () -> " at record 7");
    pulse.beat();
    pass(TIMEOUT_CYCLES);
    assertEquals(List.of(), codes());
    assertEquals(0, dutyNs);

    pass(1);
    List<Notice> first = monitor.notices();
    String start =
        "NODE_STALLED: The thread "
            + Thread.currentThread().getName()
            + " has made no progress for at least 5.0 s at record 7. It is in ";
    assertTrue(first.get(0).text().startsWith(start), first::toString);
    await("the notice is published", () -> log.notices().current().equals(first));

    pass(TIMEOUT_CYCLES);
    assertEquals(first, monitor.notices());
    assertEquals(2 * TIMEOUT_NS, dutyNs);
    assertEquals(0, taskNs);

    pulse.beat();
    pass(1);
    assertEquals(List.of(), codes());
    assertEquals(List.of(), log.notices().current());
    assertEquals(0, dutyNs);
  }

  @Test
  void shouldNotReportOneLongCycleThatAdvances() {
    monitor.watch(Job.APPLYING, pulse, () -> position, () -> "");
    pulse.beat();
    for (position = 1; position < 100; position++) {
      pass(TIMEOUT_CYCLES);
      assertEquals(List.of(), codes());
    }
  }

  @Test
  void shouldReportAListenerOnlyDuringACall() {
    monitor.watch(Job.ROLE_LISTENER, pulse);
    for (int call = 0; call < 2; call++) {
      pass(100 * TIMEOUT_CYCLES);
      assertEquals(List.of(), codes());
      pulse.during(() -> {
        pass(12 * TIMEOUT_CYCLES);
        assertEquals(List.of(), codes());
        pass(1);
        assertEquals(List.of(NoticeCode.TASK_STALLED), codes());
        assertEquals(12 * TIMEOUT_NS, taskNs);
        assertEquals(0, dutyNs);
      });
    }
  }

  @Test
  void shouldEndItsReportsWhenTheReplicaStops() {
    monitor.watch(Job.SEQUENCING, pulse);
    pulse.beat();
    pass(2 * TIMEOUT_CYCLES);
    isStopped = true;

    assertThrows(AgentTerminationException.class, monitor::doWork);
    monitor.onClose();

    assertEquals(List.of(), codes());
    assertEquals(0, dutyNs);
  }

  @Test
  void shouldNotAllocateWhileThreadsRun() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    monitor.watch(Job.APPLYING, pulse);
    int cycles = 100_000;
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < cycles; i++) {
      pulse.beat();
      monitor.doWork();
    }
    assertEquals(0, (threads.getCurrentThreadAllocatedBytes() - before) / cycles);
    assertEquals(List.of(), codes());
  }
}
