package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.HostsResult;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.report.ReportPage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Renders a benchmark on several hosts as one HTML page, with the conclusions first. */
public final class HostsReport {
  private static final String METHOD =
      "With several runs, a value is their median, with their range. Operations are sent at a fixed rate,"
          + " and latency counts from the time at which each was due. The client's clock times everything.";
  private static final String RATIO =
      "The systems ran in turn. A ratio is the median over the pairs of runs. It is marked unless the pairs pass a"
          + " sign test at 5%. Only Hotpair's journal is searched for lost operations. Our client of Aeron Cluster"
          + " never resends an operation that was in flight during a failover, although an application could.";
  private static final String TIMELINE =
      "Each point is the longest wait of the operations"
          + " that were due within 20 ms. An operation that was not resent counts until answers resume.";

  /** The settings that matter most. The details have all others. */
  private static final Set<String> SETUP =
      Set.of(
          Setting.CHANNEL.key(),
          Setting.THREADS.key(),
          Setting.IDLE.key(),
          Setting.DURABILITY.key(),
          Setting.MTU.key(),
          "version",
          "idle strategy",
          "threads",
          "channels",
          "mtu",
          "file sync level");

  private HostsReport() {}

  public static String of(HostsResult result) {
    boolean isComparison =
        result.parts().values().stream().anyMatch(part -> part.settings().size() > 1);
    ReportPage page =
        new ReportPage(
            isComparison ? "Hotpair and Aeron Cluster" : "Hotpair",
            "Measured at "
                + result.hosts().get(0).machine().time()
                + ", with "
                + result.workload()
                + ".");
    if (!result.unfinished().isEmpty()) {
      page.alert(
          "This report is incomplete. Runs are missing for: "
              + String.join(", ", result.unfinished())
              + ".");
    }
    if (!result.warnings().isEmpty()) {
      page.alert("Read the warnings below the results before you rely on them.");
    }
    page.heading("Conclusion");
    page.text(String.join(" ", Summary.conclusion(result)));
    page.heading("Results");
    page.table(Summary.of(result).rows());
    page.text(isComparison ? METHOD + " " + RATIO : METHOD);
    page.heading("Warnings");
    page.list(result.warnings().isEmpty() ? List.of("None.") : result.warnings());
    addPlots(page, result);
    page.heading("Setups");
    page.list(setups(result));
    page.heading("Hosts");
    page.table(hosts(result.hosts()).rows());
    addDetails(page, result);
    return page.html();
  }

  private static void addPlots(ReportPage page, HostsResult result) {
    result
        .parts()
        .forEach((part, results) -> {
          if (part.equals("latency")) {
            page.heading("Latency");
            Plots.percentiles(results).forEach(page::plot);
          } else if (!part.equals("saturation")) {
            page.heading("Failover after a " + part);
            page.text(timeouts(results) + TIMELINE);
            page.plot(Plots.timeline(results));
          }
        });
  }

  /** A failover's length depends mostly on the timeouts, so they stand beside its plot. */
  private static String timeouts(BenchResult result) {
    StringBuilder text = new StringBuilder();
    for (Map<String, String> settings : result.settings().values()) {
      String floor = settings.get(Setting.PATIENCE_FLOOR_US.key());
      text.append(
          floor == null
              ? "Aeron Cluster's timeouts: "
                  + settings.get("time-outs")
                  + ". The default of --peer-timeout-ms is the best that we found on our machine. "
              : "Hotpair's failure-detection timeout is at least " + floor + " µs. ");
    }
    return text.toString();
  }

  private static List<String> setups(HostsResult result) {
    return result.parts().values().stream()
        .flatMap(part -> part.settings().entrySet().stream())
        .map(system ->
            system.getValue().entrySet().stream()
                .filter(setting -> SETUP.contains(setting.getKey()))
                .map(setting -> setting.getKey() + " = " + setting.getValue())
                .collect(Collectors.joining("; ", Summary.titleOf(system.getKey()) + ": ", "")))
        .distinct()
        .toList();
  }

  private static Table hosts(List<HostFacts> hosts) {
    Table table = new Table("Role");
    for (HostFacts host : hosts) {
      BiConsumer<String, Object> put =
          (fact, value) ->
              table.put(
                  List.of(fact),
                  host.role(),
                  value.toString().isEmpty() ? "none" : value.toString());
      Machine machine = host.machine();
      put.accept("Host", host.name());
      put.accept("Address", host.address());
      put.accept("Interface", host.network());
      put.accept("Processor", machine.processor() + (host.isVirtual() ? ", virtual" : ""));
      put.accept("Cores", machine.cores());
      put.accept(
          "Cores used",
          host.cores().stream().map(String::valueOf).collect(Collectors.joining(", ")));
      put.accept("Isolated cores", host.isolatedCores());
      put.accept("Frequency governor", String.join(", ", host.governors()));
      put.accept("Memory", String.format(Locale.ROOT, "%,d MiB", machine.memoryMb()));
      put.accept("Kernel", machine.system());
      put.accept("Clock source", host.clockSource());
      put.accept("Java", machine.jvm());
      put.accept("Load average", Table.number(machine.load1()));
    }
    return table;
  }

  private static void addDetails(ReportPage page, HostsResult result) {
    page.heading("Details");
    page.lines("./hotpair " + result.command());
    result
        .parts()
        .forEach((part, results) ->
            page.details("All results and settings: " + part, HtmlReport.figures(results)));
    page.details(
        "The checks of hotpair doctor",
        result.checks().stream()
            .map(check -> check.level() + " " + check)
            .collect(Collectors.joining("\n")));
  }
}
