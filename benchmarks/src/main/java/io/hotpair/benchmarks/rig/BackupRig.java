package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BackupProcesses;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.lab.harness.ChildProcess;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures latency with and without {@code hotpair backup --follow} on the primary's host. It also
 * reports how much the backup has copied, because a starved backup would appear to cost nothing.
 *
 * @param backedUp the system that runs with the backup
 */
public record BackupRig(LoadOptions options, long rate, BenchSystem backedUp) implements Rig {
  private static final long TIMEOUT_S = 300;

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    try (Trial trial = new Trial(system, options, YieldingIdleStrategy.INSTANCE)) {
      BackupProcesses pair = (BackupProcesses) trial.system();
      Path primary = pair.directoryOf(pair.leader());
      ChildProcess backup = null;
      if (system.equals(backedUp)) {
        backup = pair.startBackup(pair.leader(), "--follow", "--every=1s");
        RunningSystem.await(
            "the first backup",
            TIMEOUT_S,
            () -> LastBackup.read(primary).isPresent(),
            backup::requireAlive);
      }
      trial.warmUp(rate);
      Measurement measured = trial.measure(options.measured(rate));
      Map<String, Double> figures = measured.figures();
      if (backup != null) {
        backup.requireAlive();
        long copied = LastBackup.read(primary).orElseThrow().sequence();
        figures.put("backed up %", 100.0 * copied / pair.lastSequence());
      }
      String label = String.format(Locale.ROOT, "%,d/s", rate);
      findings.add(
          new RunResult(system.name(), label, run, figures, measured.curve(), measured.series()));
    }
  }
}
