package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.rig.SteadyRig.Contender;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.ChildProcess;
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

/**
 * Lets several running systems have the machine in turn. The waiting ones are stopped with SIGSTOP,
 * because idle threads may spin. Each of them runs briefly every few seconds, to keep its sessions
 * open. Not thread-safe.
 */
final class Turns implements AutoCloseable {
  /** Well below the 10 s after which the systems end a silent client's session. */
  private static final long MAX_STOP_NS = TimeUnit.SECONDS.toNanos(7);

  /** A system that has been stopped for this long runs before a turn, so as not to disturb it. */
  private static final long EARLY_STOP_NS = TimeUnit.SECONDS.toNanos(2);

  /** A stream times out after 500 ms, and its last status message can be 150 ms old at a stop. */
  private static final long BRIEF_STOP_NS = TimeUnit.MILLISECONDS.toNanos(330);

  /** Long enough to reconnect the streams that have timed out, and to send a keep-alive. */
  private static final long WAKING_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private static final long CHECK_MS = 100;
  private static final long RECOVERY_TIMEOUT_S = 60;

  private final ExecutorService worker = Executors.newSingleThreadExecutor();
  private final List<Contender> all = new ArrayList<>();
  private final Map<Contender, Long> stoppedNs = new LinkedHashMap<>();

  /** Starts a system while the others wait. */
  Contender join(Callable<Contender> start) {
    Contender contender = await(worker.submit(start), List.of());
    all.add(contender);
    stop(contender);
    return contender;
  }

  /** Lets one system reconnect, and then run for as long as the work takes. */
  void give(Contender contender, Runnable work) {
    stoppedNs.remove(contender);
    keepAlive(EARLY_STOP_NS, List.of());
    run(contender, WAKING_NS, work);
  }

  /**
   * Like {@link #give}, for turns so short that no stream times out between them. After a longer
   * stop, all nodes wake together, or the waking of one would be a long stop for the next.
   */
  void giveBriefly(Contender contender, Runnable work) {
    keepAlive(BRIEF_STOP_NS, List.of());
    stoppedNs.remove(contender);
    run(contender, 0, work);
  }

  private void run(Contender contender, long wakingNs, Runnable work) {
    resume(contender);
    await(
        worker.submit(() -> {
          poll(List.of(contender), wakingNs);
          RunningSystem.await(
              "the return of all nodes after a pause",
              RECOVERY_TIMEOUT_S,
              contender.system()::isFullyRedundant,
              contender::poll);
          work.run();
        }),
        contender.system().watchdogs());
    stop(contender);
  }

  private <T> T await(Future<T> work, List<ChildProcess> runningWatchdogs) {
    while (!Tasks.isDoneWithin(work, CHECK_MS)) {
      keepAlive(MAX_STOP_NS, runningWatchdogs);
    }
    return Tasks.result(work);
  }

  /**
   * Runs all waiting systems briefly, if one of them has been stopped for the given time. Their
   * watchdogs and the given ones are stopped meanwhile, because another system's spinning threads
   * can keep a node from its core for longer than the failure-detection timeout.
   */
  private void keepAlive(long afterNs, List<ChildProcess> runningWatchdogs) {
    long startNs = System.nanoTime();
    if (stoppedNs.values().stream().anyMatch(sinceNs -> startNs - sinceNs > afterNs)) {
      List<Contender> waiting = List.copyOf(stoppedNs.keySet());
      Signals.stop(runningWatchdogs);
      waiting.forEach(contender -> Signals.resume(nodesOf(contender)));
      poll(waiting, WAKING_NS);
      waiting.forEach(this::stop);
      Signals.resume(runningWatchdogs);
    }
  }

  private static void poll(List<Contender> contenders, long forNs) {
    for (long startNs = System.nanoTime(); System.nanoTime() - startNs < forNs; ) {
      contenders.forEach(Contender::poll);
      Tasks.pause(1);
    }
  }

  private static List<ChildProcess> nodesOf(Contender contender) {
    List<ChildProcess> nodes = new ArrayList<>(contender.system().processes());
    nodes.removeAll(contender.system().watchdogs());
    return nodes;
  }

  /** A watchdog is the first process, so it stops first. */
  private void stop(Contender contender) {
    Signals.stop(contender.system().processes());
    stoppedNs.put(contender, System.nanoTime());
  }

  /** A watchdog resumes last, so that it never runs beside a node that is still stopped. */
  private static void resume(Contender contender) {
    List<ChildProcess> processes = nodesOf(contender);
    processes.addAll(contender.system().watchdogs());
    Signals.resume(processes);
  }

  /** Closes all systems. */
  @Override
  public void close() {
    worker.shutdownNow();
    all.forEach(Turns::resume); // a stopped process would not handle SIGTERM
    CloseHelper.closeAll(all);
  }
}
