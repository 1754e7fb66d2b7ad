package io.hotpair.engine.lab.harness.runqueue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Samples how long the busy threads of this process and other processes wait for a core. A
 * dedicated thread samples once a millisecond for 250 ms, and then rests for 750 ms. Continuous
 * sampling would use 5% of a core, and would increase tail latency by a fifth on a machine with few
 * cores.
 */
public final class RunQueueSampler implements AutoCloseable {
  private static final Path PROC = Path.of("/proc");
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long SPELL_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long REST_NS = 3 * SPELL_NS;

  /**
   * How often the sampler chooses again which threads are busy enough to sample. Choosing takes 1
   * to 2 ms, which may delay other threads.
   */
  private static final long CHOICE_NS = TimeUnit.SECONDS.toNanos(10);

  private final Path proc;
  private final Supplier<List<Long>> pids;
  private final BooleanSupplier isMeasured;
  private final Thread thread = new Thread(this::run, "run-queue");
  private final WaitTimes waits = new WaitTimes();
  private final List<SchedulerStats> accounts = new ArrayList<>();
  private List<Long> chosenOf = List.of();
  private long chosenAtNs;
  private long measuredNs;
  private boolean isKnown;
  private volatile boolean isOver;

  private RunQueueSampler(Path proc, Supplier<List<Long>> pids, BooleanSupplier isMeasured) {
    this.proc = proc;
    this.pids = pids;
    this.isMeasured = isMeasured;
    thread.setDaemon(true);
  }

  /**
   * Selects the threads to sample, and starts the sampler. The sampler's thread calls both
   * suppliers repeatedly.
   *
   * @param pids a supplier of the ids of the other processes to sample
   * @param isMeasured a supplier that returns true while the measurement is in progress
   */
  public static RunQueueSampler start(Supplier<List<Long>> pids, BooleanSupplier isMeasured) {
    return start(PROC, pids, isMeasured);
  }

  static RunQueueSampler start(Path proc, Supplier<List<Long>> pids, BooleanSupplier isMeasured) {
    RunQueueSampler sampler = new RunQueueSampler(proc, pids, isMeasured);
    sampler.choose(System.nanoTime());
    sampler.thread.start();
    return sampler;
  }

  private void run() {
    long beforeNs = System.nanoTime();
    long spellNs = beforeNs;
    boolean wasMeasured = false;
    while (!isOver) {
      long nowNs = System.nanoTime();
      boolean isNow = isMeasured.getAsBoolean();
      if (isNow) {
        choose(nowNs);
        look(nowNs - beforeNs, wasMeasured);
        measuredNs += wasMeasured ? nowNs - beforeNs : 0;
      }
      boolean isSpellOver = nowNs - spellNs >= SPELL_NS;
      wasMeasured = isNow && !isSpellOver;
      beforeNs = nowNs;
      LockSupport.parkNanos(isSpellOver ? REST_NS : LOOK_NS);
      if (isSpellOver) {
        spellNs = System.nanoTime();
      }
    }
    CloseHelper.quietCloseAll(accounts);
  }

  private void choose(long nowNs) {
    List<Long> current = pids.get();
    if (current.equals(chosenOf) && nowNs - chosenAtNs < CHOICE_NS) {
      return;
    }
    chosenOf = List.copyOf(current);
    chosenAtNs = nowNs;
    CloseHelper.quietCloseAll(accounts);
    accounts.clear();
    accounts.addAll(SchedulerStats.ofBusy(proc.resolve("self")));
    current.forEach(
        pid -> accounts.addAll(SchedulerStats.ofBusy(proc.resolve(Long.toString(pid)))));
    isKnown |= !accounts.isEmpty();
  }

  private void look(long betweenNs, boolean isCounted) {
    for (int i = accounts.size() - 1; i >= 0; i--) {
      SchedulerStats account = accounts.get(i);
      long waitedNs = account.waitedNs();
      long turns = account.turns();
      try {
        account.read();
      } catch (IOException e) {
        CloseHelper.quietClose(accounts.remove(i)); // The thread has exited.
        continue;
      }
      if (isCounted) {
        waits.add(account.waitedNs() - waitedNs, account.turns() - turns, betweenNs);
      }
    }
  }

  /**
   * Stops sampling and returns the result. Returns {@link RunQueueLatency#UNKNOWN} if no statistics
   * are available or no time was measured.
   */
  public RunQueueLatency stop() {
    close();
    return isKnown && measuredNs > 0 ? waits.over(measuredNs) : RunQueueLatency.UNKNOWN;
  }

  @Override
  public void close() {
    isOver = true;
    LockSupport.unpark(thread);
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
