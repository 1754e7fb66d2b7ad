package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.report.Summary;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.HostsResult;
import io.hotpair.benchmarks.result.HostsResult.Check;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.rig.HistogramSink;
import io.hotpair.benchmarks.rig.ResultCollector;
import io.hotpair.benchmarks.rig.Rig;
import io.hotpair.benchmarks.system.BenchSystem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Runs the rigs, and sends all results to the launcher after each run, so that a failure loses
 * none.
 */
final class Progress implements HistogramSink {
  private final Job job;
  private final Consumer<Message> launcher;
  private final Map<String, BenchResult> parts = new LinkedHashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> troubles = new LinkedHashSet<>();
  private final List<Job.Part> unfinished;

  /** The histograms of the current attempt, which is discarded if the machine stalls. */
  private final List<Message> histograms = new CopyOnWriteArrayList<>();

  private int started;
  private String workload = "";
  private List<HostFacts> hosts = List.of();
  private List<Check> checks = List.of();

  Progress(Job job, Consumer<Message> launcher) {
    this.job = job;
    this.launcher = launcher;
    unfinished = new ArrayList<>(job.parts());
  }

  void begin(
      String newWorkload,
      List<HostFacts> newHosts,
      List<Check> newChecks,
      List<String> firstWarnings) {
    workload = newWorkload;
    hosts = newHosts;
    checks = newChecks;
    warnings.addAll(firstWarnings);
  }

  void measure(Job.Part part, Rig rig, List<BenchSystem> systems, ResultCollector findings) {
    Rig attempt =
        (system, run, into) -> {
          histograms.clear();
          into.attempt(
              system.name() + ", " + part + ", run " + run, () -> rig.run(system, run, into));
        };
    Rig publishing =
        new Rig() {
          @Override
          public void run(BenchSystem system, int run, ResultCollector into) {
            int all = job.parts().size() * job.runs() * systems.size();
            into.note(
                "Run "
                    + ++started
                    + " of "
                    + all
                    + ": "
                    + part
                    + ", "
                    + Summary.titleOf(system.name()));
            attempt.runAll(List.of(system), run, into);
            histograms.forEach(launcher);
            store(part, systems, into);
            publish();
          }

          @Override
          public void runAll(List<BenchSystem> order, int run, ResultCollector into) {
            order.forEach(system -> run(system, run, into));
          }
        };
    findings.gather(publishing, systems, job.runs());
    if (findings.troubles().isEmpty()) {
      unfinished.remove(part);
    }
    publish();
  }

  private void store(Job.Part part, List<BenchSystem> systems, ResultCollector findings) {
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    for (BenchSystem system : systems) {
      settings.put(system.name(), system.settings());
      settings.get(system.name()).remove("cores"); // the hosts' descriptions have them
    }
    Machine client = hosts.get(Role.CLIENT.ordinal()).machine();
    parts.put(
        part.toString(),
        BenchResult.of(job.command(), client, settings, List.copyOf(findings.results())));
    troubles.addAll(findings.troubles());
    warnings.addAll(findings.troubles());
    warnings.addAll(Warnings.aboutRuns(findings.results(), job.warmUpSeconds()));
  }

  private void publish() {
    List<String> names = unfinished.stream().map(Job.Part::toString).toList();
    launcher.accept(
        new Message.Results(
            new HostsResult(
                job.command(), workload, hosts, checks, List.copyOf(warnings), parts, names)));
  }

  @Override
  public void add(String system, String load, Histogram latencies, double seconds) {
    long endMs = System.currentTimeMillis();
    long startMs = endMs - (long) (seconds * TimeUnit.SECONDS.toMillis(1));
    histograms.add(HistogramLogs.encode(system, load, startMs, endMs, latencies));
  }

  /** Returns the errors of the runs that have ended early. */
  Set<String> troubles() {
    return troubles;
  }
}
