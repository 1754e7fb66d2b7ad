package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.result.HostsResult.Check;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.process.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Runs {@code hotpair doctor} on all hosts at once, with the settings of the cluster to measure.
 */
record Doctors(RemoteHosts hosts) {
  private static final String WAIT_S = "30";
  private static final long TIMEOUT_S = 180;

  /** Returns the findings of all hosts. */
  List<Check> check(HotpairSystem system) {
    try (Scratch scratch = Scratch.create(hosts, RemoteHosts.MIRROR, "doctor")) {
      Site site = system.site(scratch);
      ProcessFleet fleet = scratch.newFleet((name, isFirst) -> command(site, name));
      site.processes().forEach(fleet::start);
      if (hasClientHost()) {
        fleet.start(Testbed.CLIENT);
      }
      RunningSystem.await(
          "the end of hotpair doctor",
          TIMEOUT_S,
          () -> fleet.all().stream().noneMatch(ChildProcess::isAlive),
          () -> {});
      return fleet.all().stream().flatMap(this::findings).toList();
    }
  }

  /** A host runs only one doctor, so the watchdog's also stands for a client beside it. */
  private boolean hasClientHost() {
    return !hosts.address(Testbed.CLIENT).equals(hosts.address(Site.WATCHDOG));
  }

  private List<String> command(Site site, String name) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "doctor", "--config", site.configOf(name).toString(), "--json", "--wait", WAIT_S));
    if (hasClientHost()) {
      arguments.addAll(List.of("--client", hosts.address(Testbed.CLIENT)));
    }
    return site.testbed().command(name, arguments);
  }

  private Stream<Check> findings(ChildProcess doctor) {
    String host = hosts.job().host(Role.of(doctor.name())).name();
    String line = doctor.lastLine();
    if (!line.startsWith("{")) {
      throw new CommandException("hotpair doctor failed on " + host + ": " + line);
    }
    return MessageLines.fromJson(line, JsonNode.class)
        .path("checks")
        .valueStream()
        .map(each ->
            new Check(
                host,
                each.path("level").asString(),
                each.path("check").asString(),
                each.path("text").asString()));
  }

  static List<Check> failuresIn(List<Check> checks) {
    return checks.stream().filter(check -> check.level().equals("FAIL")).toList();
  }
}
