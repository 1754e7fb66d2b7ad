package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BackupProcesses;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.LargeStateService;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.SnapshotRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;

/**
 * Measures a snapshot, a backup, a restore and the rejoin of an emptied node, with a large state
 * and under load. The reported memory is the peak anonymous resident memory of the process that
 * does the work. It excludes the page cache.
 */
public record LargeStateRig(LoadOptions options, long stateMib, long rate) implements Rig {
  /**
   * Settings that take snapshots only on request, and prune the journal after the first snapshot.
   */
  public static final Map<String, String> SETTINGS =
      Map.of(
          Setting.SERVICE.key(), LargeStateService.class.getName(),
          Setting.RETENTION.key(), "delete",
          Setting.SNAPSHOT_KEEP.key(), "1",
          Setting.SNAPSHOT_OPERATIONS.key(), "0",
          Setting.SNAPSHOT_BYTES.key(), "0",
          Setting.SNAPSHOT_INTERVAL_S.key(), "0");

  private static final long TIMEOUT_S = 3_600;
  private static final long MAX_LOAD_SECONDS = 5 * TIMEOUT_S;
  private static final long SAMPLE_INTERVAL_NS = 20_000_000;
  private static final double NS_PER_S = 1e9;
  private static final double KIB_PER_MIB = 1024;

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    try (Scratch scratch = options.newScratch(system);
        BackupProcesses pair = (BackupProcesses) system.start(scratch)) {
      beginSecondSegment(pair);
      LoadRunner load =
          new LoadRunner(
              pair.clientSettings(),
              LargeStateService.operations(stateMib << 20, options.seed()),
              LoadPlan.of(rate * MAX_LOAD_SECONDS, rate),
              LoadObserver.NONE);
      new Thread(load, "bench-load").start();
      try {
        Map<String, Double> figures = new Steps(pair, load, findings).measure();
        String label = String.format(Locale.ROOT, "%,d MiB", stateMib);
        findings.add(new RunResult(system.name(), label, run, figures, List.of(), List.of()));
      } finally {
        load.stop();
        RunningSystem.await("the end of the load", TIMEOUT_S, load::isDone, () -> {});
      }
    }
  }

  /**
   * The journal is pruned in whole segments, and a restart begins a new one. Without pruning, an
   * emptied node would replay the short journal instead of receiving the snapshot.
   */
  private static void beginSecondSegment(BackupProcesses pair) {
    int primary = pair.leader();
    int standby = 1 - primary;
    pair.node(standby).close();
    pair.start(standby);
    RunningSystem.await(
        "the restart", TIMEOUT_S, pair::isFullyRedundant, pair.node(standby)::requireAlive);
    pair.move(primary);
    RunningSystem.await("the switchover", TIMEOUT_S, () -> pair.leader() == standby, () -> {});
  }

  /** The steps of one run. */
  private final class Steps {
    private final BackupProcesses pair;
    private final LoadRunner load;
    private final ResultCollector findings;
    private final int primary;
    private final Map<String, Double> figures = new LinkedHashMap<>();

    Steps(BackupProcesses pair, LoadRunner load, ResultCollector findings) {
      this.pair = pair;
      this.load = load;
      this.findings = findings;
      primary = pair.leader();
    }

    Map<String, Double> measure() {
      // A snapshot is taken at the last multiple of the digest interval.
      long count =
          LargeStateService.operationsToFill(stateMib << 20)
              + pair.clientSettings().getLong(Setting.DIGEST_INTERVAL);
      await("the state's growth", () -> load.answered() >= count, () -> {});
      figures.put("serving MiB", anonymousMib(pair.node(primary)));
      snapshot();
      command("backup", pair.startBackup(primary, "--rate=0"));
      command("restore", pair.startRestore());
      IoUtil.delete(pair.backupDirectory().toFile(), false);
      IoUtil.delete(pair.restoredDirectory().toFile(), false);
      rejoinEmptied(1 - primary);
      return figures;
    }

    private void snapshot() {
      SnapshotStore store = new SnapshotStore(pair.directoryOf(primary));
      SnapshotRequest request = SnapshotRequest.of(store);
      request.make();
      step("snapshot", pair.node(primary), request::isDone);
      Optional<String> failure = request.failure();
      if (failure.isPresent()) {
        throw new CommandException("The snapshot failed: " + failure.get());
      }
      figures.put(
          "snapshot file MiB", (double) (store.list().get(0).path().toFile().length() >> 20));
    }

    private void command(String name, ChildProcess process) {
      step(name, process, () -> !process.isAlive());
      if (process.exitCode() != 0) {
        throw new CommandException("The " + name + " failed: " + process.lastLine());
      }
    }

    private void rejoinEmptied(int nodeId) {
      pair.killAndEmpty(nodeId);
      pair.start(nodeId);
      step("rejoin", pair.node(nodeId), pair::isFullyRedundant);
      if (new SnapshotStore(pair.directoryOf(nodeId)).list().isEmpty()) {
        throw new CommandException("The emptied node rejoined without receiving the snapshot.");
      }
    }

    private void step(String name, ChildProcess worker, BooleanSupplier isDone) {
      String memory = name + " peak MiB";
      long startNs = System.nanoTime();
      figures.put(name + " s", 0.0);
      await("the " + name, isDone, () -> figures.merge(memory, anonymousMib(worker), Math::max));
      figures.put(name + " s", (System.nanoTime() - startNs) / NS_PER_S);
      findings.note(String.format(Locale.ROOT, "  %s: %.1f s", name, figures.get(name + " s")));
    }

    private void await(String what, BooleanSupplier condition, Runnable sample) {
      RunningSystem.await(
          what,
          TIMEOUT_S,
          condition,
          () -> {
            pair.processes().forEach(ChildProcess::requireAlive);
            if (load.isDone()) {
              throw new CommandException("The load ended early: " + load.trouble());
            }
            sample.run();
            LockSupport.parkNanos(SAMPLE_INTERVAL_NS);
          });
    }
  }

  private static double anonymousMib(ChildProcess process) {
    try {
      List<String> status = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"));
      return ResourceUse.number(status, "RssAnon:") / KIB_PER_MIB;
    } catch (IOException | CommandException e) {
      return 0; // The process has just exited.
    }
  }
}
