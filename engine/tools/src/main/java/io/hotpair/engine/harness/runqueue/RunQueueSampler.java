package io.hotpair.engine.harness.runqueue;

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
 * Looks each millisecond of a quarter of the time for how long the busy threads of this process and
 * some others waited for a core. It has a thread of its own. To look all the time takes a twentieth
 * of a core, and makes the tail that it explains a fifth longer where cores are few.
 */
public final class RunQueueSampler implements AutoCloseable {
  private static final Path PROC = Path.of("/proc");
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long SPELL_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long REST_NS = 3 * SPELL_NS;

  /** It takes a millisecond or two, which others may wait for. */
  private static final long CHOICE_NS = TimeUnit.SECONDS.toNanos(10);

  private final Path proc;
  private final Supplier<List<Long>> pids;
  private final BooleanSupplier isMeasured;
  private final Thread thread = new Thread(this::run, "run-queue");
  private final WaitTimes waits = new WaitTimes();
  private final List<ThreadAccount> accounts = new ArrayList<>();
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
   * Starts one, which knows its threads when this returns. Its own thread asks again which other
   * processes there are, and whether the time counts at the moment.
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
      spellNs = isSpellOver ? System.nanoTime() : spellNs;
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
    accounts.addAll(ThreadAccount.ofBusy(proc.resolve("self")));
    current.forEach(pid -> accounts.addAll(ThreadAccount.ofBusy(proc.resolve(Long.toString(pid)))));
    isKnown |= !accounts.isEmpty();
  }

  private void look(long betweenNs, boolean isCounted) {
    for (int i = accounts.size() - 1; i >= 0; i--) {
      ThreadAccount account = accounts.get(i);
      long waitedNs = account.waitedNs();
      long turns = account.turns();
      try {
        account.read();
      } catch (IOException e) {
        CloseHelper.quietClose(accounts.remove(i)); // it has ended
        continue;
      }
      if (isCounted) {
        waits.add(account.waitedNs() - waitedNs, account.turns() - turns, betweenNs);
      }
    }
  }

  /** Ends it, and says what it found, if the system tells and any time counted. */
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
