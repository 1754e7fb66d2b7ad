package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.BackupRig;
import io.hotpair.benchmarks.rig.LargeStateRig;
import io.hotpair.benchmarks.system.BackupSystem;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The benchmarks of backup and restore. */
final class BackupCommands {
  private BackupCommands() {}

  @Command(
      name = "backup",
      description =
          "Measures how a running backup affects latency. It alternates between two setups:"
              + " in one, 'hotpair backup --follow' runs on the primary's host, and in the other "
              + "no backup runs.")
  static final class Latency extends RigCommand.AtOneRate {
    @Override
    public void run() {
      BenchSystem with = new BackupSystem(load.hotpair().variant("with backup", Map.of()), 0);
      BenchSystem without = new BackupSystem(load.hotpair().variant("without", Map.of()), 0);
      measure(List.of(with, without), new BackupRig(load.options(2), rate, with));
    }
  }

  @Command(
      name = "state",
      description =
          "Measures the time and memory of a snapshot, a backup, a restore and the return of an"
              + " emptied node, with a large state and under load. It needs about 3.5 times the"
              + " state in memory, and 3 times on disk.")
  static final class LargeState extends RigCommand {
    private static final long MAX_MIB = 1 << 20;
    private static final long MIN_HEAP_MIB = 256;
    private static final double HEAP_PER_STATE = 2.5;

    @Option(
        names = "--state",
        paramLabel = "MIB",
        description = "Size of the state in MiB. Default: ${DEFAULT-VALUE}.",
        defaultValue = "400")
    private long stateMib;

    @Option(
        names = "--heap",
        paramLabel = "MIB",
        description = "Heap of each node in MiB. Default: 2.5 times the state, and at least 256.")
    private Long heapMib;

    @Option(
        names = "--rate",
        paramLabel = "RATE",
        description = "Operations per second. Default: ${DEFAULT-VALUE}.",
        defaultValue = "1000")
    private long rate;

    @Override
    public void run() {
      if (stateMib < 1 || stateMib > MAX_MIB || (heapMib != null && heapMib < stateMib)) {
        throw new IllegalArgumentException(
            "--state must be from 1 to " + MAX_MIB + ", and --heap must not be less");
      }
      long heap =
          heapMib != null ? heapMib : Math.max(MIN_HEAP_MIB, Math.round(HEAP_PER_STATE * stateMib));
      HotpairSystem hotpair = load.hotpair().patient().variant("state", LargeStateRig.SETTINGS);
      measure(
          List.of(new BackupSystem(hotpair, heap)),
          new LargeStateRig(load.options(1), stateMib, rate));
    }
  }
}
