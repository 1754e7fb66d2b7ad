package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.rig.SteadyRig.Contender;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.Signals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.NullMarked;

/**
 * Lets several running systems have the machine in turn. The waiting ones are stopped with SIGSTOP,
 * because idle threads may spin. Each of them runs briefly every few seconds, to keep its sessions
 * open. Not thread-safe.
 */
@NullMarked
final class Turns implements AutoCloseable {
  /** Well below the 10 s after which the systems end a silent client's session. */
  private static final long MAX_STOP_NS = TimeUnit.SECONDS.toNanos(7);

  /** A system that has been stopped for this long runs before a turn, so as not to disturb it. */
  private static final long EARLY_STOP_NS = TimeUnit.SECONDS.toNanos(2);

  /** Long enough to reconnect the streams that have timed out, and to send a keep-alive. */
  private static final long WAKING_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private static final long CHECK_MS = 100;
  private static final long RECOVERY_TIMEOUT_S = 60;

  private final ExecutorService worker = Executors.newSingleThreadExecutor();
  private final List<Contender> all = new ArrayList<>();
  private final Map<Contender, Long> stoppedNs = new LinkedHashMap<>();

  /** Starts a system while the others wait. */
  Contender join(Callable<Contender> start) {
    Contender contender = await(worker.submit(start));
    all.add(contender);
    stop(contender);
    return contender;
  }

  /** Lets one system run for as long as the work takes. */
  void give(Contender contender, Runnable work) {
    stoppedNs.remove(contender);
    keepAlive(EARLY_STOP_NS);
    await(
        worker.submit(
            () -> {
              wake(List.of(contender));
              RunningSystem.await(
                  "the return of all nodes after a pause",
                  RECOVERY_TIMEOUT_S,
                  contender.system()::isFullyRedundant,
                  contender::poll);
              work.run();
            }));
    stop(contender);
  }

  private <T> T await(Future<T> work) {
    while (!Tasks.isDoneWithin(work, CHECK_MS)) {
      keepAlive(MAX_STOP_NS);
    }
    return Tasks.result(work);
  }

  /** Runs all waiting systems briefly, if one of them has been stopped for the given time. */
  private void keepAlive(long afterNs) {
    long startNs = System.nanoTime();
    if (stoppedNs.values().stream().anyMatch(sinceNs -> startNs - sinceNs > afterNs)) {
      List<Contender> waiting = List.copyOf(stoppedNs.keySet());
      wake(waiting);
      waiting.forEach(this::stop);
    }
  }

  private static void wake(List<Contender> contenders) {
    contenders.forEach(Turns::resume);
    for (long startNs = System.nanoTime(); System.nanoTime() - startNs < WAKING_NS; ) {
      contenders.forEach(Contender::poll);
      Tasks.pause(1);
    }
  }

  private void stop(Contender contender) {
    Signals.stop(contender.system().processes());
    stoppedNs.put(contender, System.nanoTime());
  }

  private static void resume(Contender contender) {
    Signals.resume(contender.system().processes());
  }

  /** Closes all systems. */
  @Override
  public void close() {
    worker.shutdownNow();
    all.forEach(Turns::resume); // a stopped process would not handle SIGTERM
    CloseHelper.closeAll(all);
  }
}
