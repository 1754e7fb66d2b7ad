package io.hotpair.fuzz;

import com.code_intelligence.jazzer.api.Jazzer;
import com.sun.management.ThreadMXBean;
import io.hotpair.engine.internal.client.ClientTargets;
import io.hotpair.engine.internal.host.KeyTargets;
import io.hotpair.engine.internal.liveness.LivenessTargets;
import io.hotpair.engine.internal.snapshot.SnapshotTargets;
import io.hotpair.engine.internal.storage.ReplicaTargets;
import io.hotpair.engine.internal.watchdog.WatchdogTargets;
import io.hotpair.fix.FixTargets;
import io.hotpair.gateway.GatewayTargets;
import io.hotpair.transport.TransportTargets;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The class that Jazzer runs, in a JVM that {@link DecoderFuzzIT} starts.
 *
 * <p>All targets share one JVM, because starting Jazzer takes seconds. The first two bytes of an
 * input select the target. They are a hash of its name, so a corpus stays valid when targets are
 * added.
 */
public final class Fuzzer {
  static final String SEED_LIST = "seeds.txt";
  static final String SUMMARY = "summary.txt";

  /** Inputs have a few KiB. The largest buffer that a format may ask for has 32 MiB. */
  private static final long MAX_ALLOCATED_BYTES = 64 << 20;

  private static final long SUMMARY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static final Map<Short, Tally> tallies = new LinkedHashMap<>();
  private static Path results;
  private static long summaryDueNs;

  private static final class Tally {
    final Target target;
    long accepted;
    long rejected;
    long findings;

    Tally(Target target) {
      this.target = target;
    }
  }

  private Fuzzer() {}

  /**
   * Returns all targets. The targets for package-private decoders are declared in those decoders'
   * packages.
   */
  private static List<Target> targets() throws IOException {
    return Stream.of(
            TransportTargets.all(),
            MessageTargets.all(),
            LivenessTargets.all(),
            JournalTargets.all(),
            BackupTargets.all(),
            SnapshotTargets.all(),
            WatchdogTargets.all(),
            ReplicaTargets.all(),
            ClientTargets.all(),
            KeyTargets.all(),
            TextTargets.all(),
            SampleTargets.all(),
            FixTargets.all(),
            GatewayTargets.all())
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Checks the seeds and writes them out for Jazzer.
   *
   * @param arguments the directory for results, and a pattern for the names of the targets to run.
   */
  public static void fuzzerInitialize(String[] arguments) throws Exception {
    results = Path.of(arguments[0]);
    List<String> seedFiles = new ArrayList<>();
    for (Target target : targets()) {
      if (!target.name().matches(arguments[1])) {
        continue;
      }
      short selector = (short) target.name().hashCode();
      if (tallies.put(selector, new Tally(target)) != null) {
        throw new AssertionError("rename " + target.name() + ": another target has the same hash");
      }
      for (byte[] seed : target.seeds()) {
        if (!target.decoder().accepts(seed)) {
          throw new AssertionError(
              target.name() + " rejects its seed " + target.seeds().indexOf(seed));
        }
        ByteBuffer input = ByteBuffer.allocate(Short.BYTES + seed.length);
        input.putShort(selector).put(seed);
        seedFiles.add(Target.write("seed-" + seedFiles.size(), input.array()).toString());
      }
    }
    Files.writeString(Path.of(SEED_LIST), String.join(",", seedFiles));
    summaryDueNs = System.nanoTime();
  }

  /** Runs one input. Jazzer reports what this method throws, saves the input, and continues. */
  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    if (System.nanoTime() - summaryDueNs >= 0) {
      writeSummary();
    }
    Tally tally =
        input.length < Short.BYTES ? null : tallies.get(ByteBuffer.wrap(input).getShort());
    if (tally == null) {
      return;
    }
    try {
      boolean isAccepted = run(tally.target, Arrays.copyOfRange(input, Short.BYTES, input.length));
      // Targets share code. Without coverage of its own, a target could drop out of the corpus.
      Jazzer.maximize(isAccepted ? 1 : 0, 0, 1, 2, tally.target.name().hashCode());
      if (isAccepted) {
        tally.accepted++;
      } else {
        tally.rejected++;
      }
    } catch (Exception | Error e) {
      tally.findings++;
      throw e;
    }
  }

  private static boolean run(Target target, byte[] input) throws Exception {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    boolean isAccepted = target.decoder().accepts(input);
    long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
    if (allocated > MAX_ALLOCATED_BYTES) {
      throw new AssertionError(target.name() + " allocated " + (allocated >> 20) + " MiB");
    }
    return isAccepted;
  }

  /** Called by Jazzer after the last input. */
  public static void fuzzerTearDown() throws IOException {
    writeSummary();
  }

  private static void writeSummary() throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(row("target", "executions", "accepted", "rejected", "findings"));
    for (Tally each : tallies.values()) {
      long executions = each.accepted + each.rejected + each.findings;
      lines.add(row(each.target.name(), executions, each.accepted, each.rejected, each.findings));
    }
    Files.write(results.resolve(SUMMARY), lines);
    summaryDueNs = System.nanoTime() + SUMMARY_INTERVAL_NS;
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%-24s %12s %12s %12s %9s", cells);
  }
}
