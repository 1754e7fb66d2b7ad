package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.HostsResult.Check;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.Cores;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Finds what may have spoiled a result. Each warning gives the cause, and its effect or remedy. */
final class Warnings {
  private static final double MAX_LOAD = 0.5;
  private static final double MAX_LATE_PERCENT = 1;

  /** The sign test needs this many pairs of runs. */
  private static final int MIN_RUNS = 6;

  /** The doctor's warnings that matter in production only. */
  private static final Set<String> HARMLESS = Set.of("key", "clock");

  private Warnings() {}

  static List<String> aboutHosts(List<HostFacts> hosts) {
    List<String> warnings = new ArrayList<>();
    long kernels = hosts.stream().map(HostFacts::kernelId).distinct().count();
    long addresses = hosts.stream().map(HostFacts::address).distinct().count();
    if (kernels < addresses) {
      warnings.add(
          "Some of the hosts are one machine, so the results say little about a real network.");
    }
    if (addresses < hosts.size()) {
      warnings.add(
          "The client shares a host, and its network interface, with the "
              + hosts.get(Role.THIRD.ordinal()).role()
              + ". Name a fourth host.");
    }
    HostFacts client = hosts.get(Role.CLIENT.ordinal());
    if (!client.isolatedCores().isEmpty()
        && !Collections.disjoint(client.cores(), Cores.parse(client.isolatedCores()).numbers())) {
      warnings.add(
          "The kernel does not spread the client's threads over isolated cores. Give it other cores.");
    }
    if (hosts.stream().map(host -> host.machine().jvm()).distinct().count() > 1) {
      warnings.add("The hosts run different JDKs. Select one with --java-home.");
    }
    BiConsumer<Predicate<HostFacts>, String> warn =
        (isAffected, text) -> {
          List<String> names =
              hosts.stream().filter(isAffected).map(HostFacts::name).distinct().toList();
          if (!names.isEmpty()) {
            warnings.add(String.join(", ", names) + ": " + text);
          }
        };
    warn.accept(
        host -> host.hotpairProcesses() > 0,
        "Another Hotpair process is running. It and the benchmark compete for the host. Use idle hosts.");
    warn.accept(
        host -> host.machine().load1() > MAX_LOAD,
        "The load average was above "
            + MAX_LOAD
            + " at the start. Other work raises the tail latency.");
    warn.accept(
        HostFacts::isVirtual,
        "A hypervisor can take the cores away, which raises the tail latency.");
    warn.accept(
        host -> host.governors().stream().anyMatch(governor -> !governor.equals("performance")),
        "The cores change their frequency. Select the governor 'performance'.");
    warn.accept(
        host -> Set.of("hpet", "acpi_pm", "xen").contains(host.clockSource()),
        "The clock source is slow to read. Select 'tsc'.");
    return warnings;
  }

  /** Returns one warning for each check, because most apply to several hosts or paths. */
  static List<String> aboutChecks(List<Check> checks) {
    Map<String, List<Check>> byName =
        checks.stream()
            .filter(check -> check.level().equals("WARN") && !HARMLESS.contains(check.check()))
            .collect(Collectors.groupingBy(Check::check, LinkedHashMap::new, Collectors.toList()));
    return byName.values().stream()
        .map(same ->
            same.get(0)
                + (same.get(0).text().contains(" hotpair.") ? " Use --set." : "")
                + (same.size() > 1
                    ? " The report's details have " + (same.size() - 1) + " more like this."
                    : ""))
        .toList();
  }

  static List<String> aboutSetups(Setups setups) {
    List<String> warnings = new ArrayList<>();
    if (!setups.canHotpairSpin()) {
      warnings.add(
          "Hotpair has too few cores for its best setup. Give each of its nodes at least "
              + (setups.hotpairThreads() + 1)
              + " cores.");
    }
    if (setups.job().isComparison() && !setups.canPeerSpin()) {
      warnings.add(
          "Aeron Cluster's threads share cores, which favors Hotpair. Give each of its nodes at least "
              + (setups.peerThreads().count() + 1)
              + " cores.");
    }
    Job job = setups.job();
    if (job.host(Role.CLIENT).cores().count() == 1) {
      warnings.add("The client shares its only core with its JVM's compiler. Give it two cores.");
    }
    if (job.runs() < MIN_RUNS) {
      warnings.add("With fewer than " + MIN_RUNS + " runs, a result may be chance. Raise --runs.");
    }
    return warnings;
  }

  static List<String> aboutRuns(List<RunResult> runs, double maxWarmUpSeconds) {
    Set<String> warnings = new LinkedHashSet<>();
    for (RunResult run : runs) {
      String name = run.system() + ", " + run.label() + ": ";
      ToDoubleFunction<String> figure = key -> run.figures().getOrDefault(key, 0.0);
      if (figure.applyAsDouble(RunResult.COMPILERS) > RunResult.QUIET_COMPILERS
          || (figure.applyAsDouble("warm-up s") >= maxWarmUpSeconds && !run.curve().isEmpty())) {
        warnings.add(run.system() + ": The JIT compilers had not finished. Raise --warm-up.");
      }
      if (figure.applyAsDouble("late %") > MAX_LATE_PERCENT) {
        warnings.add(
            name
                + "The system did not keep up with the rate, so the latency is that of a backlog.");
      }
      if (figure.applyAsDouble(RunResult.STALLED) > 0) {
        warnings.add(name + "The client's host stalled, which the latency includes.");
      }
      if (figure.applyAsDouble(RunResult.SNAPSHOT_RAN) > 0) {
        warnings.add(
            run.system() + ": A node took a snapshot during a run, as it would in production.");
      }
    }
    return List.copyOf(warnings);
  }
}
