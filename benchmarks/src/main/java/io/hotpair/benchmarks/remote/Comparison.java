package io.hotpair.benchmarks.remote;

import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.HostsResult.Check;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.benchmarks.rig.FailoverRig;
import io.hotpair.benchmarks.rig.LatencyRig;
import io.hotpair.benchmarks.rig.LoadOptions;
import io.hotpair.benchmarks.rig.ResultCollector;
import io.hotpair.benchmarks.rig.Rig;
import io.hotpair.benchmarks.rig.SaturationRig;
import io.hotpair.benchmarks.system.AeronClusterSystem;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.Hosts;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.FreePorts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs on the client's host. It checks the hosts, and then runs the rigs on them. */
final class Comparison implements Runnable {
  private static final long SEED = 1;
  private static final int IN_FLIGHT = 4096;
  private static final int PORT_ATTEMPTS = 50;

  private final Job job;
  private final Setups setups;
  private final Calls calls;
  private final RemoteProcesses processes;
  private final PrintStream out;
  private final Consumer<Message> launcher;
  private final Progress progress;
  private final List<String> warnings = new ArrayList<>();
  private List<HostFacts> facts = List.of();
  private List<Check> checks = List.of();

  Comparison(
      Job job,
      Calls calls,
      RemoteProcesses processes,
      PrintStream out,
      Consumer<Message> launcher) {
    this.job = job;
    this.calls = calls;
    this.processes = processes;
    this.out = out;
    this.launcher = launcher;
    setups = new Setups(job);
    progress = new Progress(job, launcher);
  }

  @Override
  public void run() {
    List<String> troubles = new ArrayList<>();
    try {
      measureAll();
    } catch (RuntimeException e) {
      troubles.add(OneLineErrors.describe(e));
    }
    troubles.addAll(progress.troubles());
    launcher.accept(new Message.Ended(String.join("; ", troubles)));
  }

  private void measureAll() {
    facts =
        Stream.of(Role.values())
            .map(role ->
                calls.call(
                    role, new Request.Describe(job.host(role), job.titleOf(role)), HostFacts.class))
            .toList();
    RemoteHosts hosts = new RemoteHosts(job, addresses(), portBase(), calls, processes);
    HotpairSystem hotpair = checkHosts(new Doctors(hosts));
    warnings.addAll(Warnings.aboutHosts(facts));
    warnings.addAll(Warnings.aboutSetups(setups));
    warnings.addAll(Warnings.aboutChecks(checks));
    warnings.forEach(warning -> print("warning: " + warning));

    LoadOptions load = load(hosts);
    String workload =
        load.headline()
            .map(day -> "the sample order book with a subscriber, and " + day)
            .orElseGet(() ->
                "the service "
                    + setups.service()
                    + (job.input().isEmpty() ? "" : " and " + Path.of(job.input()).getFileName()));
    progress.begin(workload, facts, checks, warnings);
    for (Job.Part part : job.parts()) {
      measure(part, hotpair, load);
    }
  }

  private List<String> addresses() {
    List<String> addresses = facts.stream().map(HostFacts::address).toList();
    for (int i = 0; i < addresses.size(); i++) {
      int first = addresses.indexOf(addresses.get(i));
      if (first != i && first != Role.THIRD.ordinal()) {
        throw new CommandException(
            facts.get(first).name()
                + " and "
                + facts.get(i).name()
                + " both have the address "
                + addresses.get(i)
                + ". Name different hosts, or give each host's --address");
      }
    }
    return addresses;
  }

  private int portBase() {
    String given = job.settings().get(Setting.PORT_BASE.key());
    for (int attempt = 0; attempt < (given == null ? PORT_ATTEMPTS : 1); attempt++) {
      int base = given == null ? FreePorts.findBase() : Integer.parseInt(given);
      Request isFree = new Request.ArePortsFree(base);
      if (Stream.of(Role.values()).allMatch(role -> calls.call(role, isFree, Boolean.class))) {
        return base;
      }
    }
    throw new CommandException(
        "the ports are in use on a host. Choose 100 free ports with --set hotpair.port.base=PORT");
  }

  /** Returns the first setup that passes the checks. */
  private HotpairSystem checkHosts(Doctors doctors) {
    print("Running hotpair doctor on all hosts.");
    HotpairSystem hotpair = setups.hotpair("multicast");
    checks = doctors.check(hotpair);
    List<Check> failures = Doctors.failuresIn(checks);
    if (!failures.isEmpty() && !job.settings().containsKey(Setting.CHANNEL.key())) {
      print("Trying unicast, because a check failed with multicast: " + failures.get(0));
      warnings.add(
          "Hotpair used unicast, because the check '"
              + failures.get(0).check()
              + "' failed with multicast on "
              + failures.get(0).host()
              + ".");
      hotpair = setups.hotpair("unicast");
      checks = doctors.check(hotpair);
      failures = Doctors.failuresIn(checks);
    }
    if (!failures.isEmpty()) {
      failures.forEach(failure -> print("FAIL " + failure));
      throw new CommandException(
          "the hosts failed the checks above. In this benchmark, --dir sets hotpair.dir, and --set"
              + " changes other settings");
    }
    return hotpair;
  }

  private LoadOptions load(Hosts hosts) {
    Optional<Path> input = Optional.of(job.input()).filter(name -> !name.isEmpty()).map(Path::of);
    Optional<TradingDay> headline = Optional.empty();
    Optional<Supplier<OperationSource>> own = Optional.empty();
    if (job.isComparison()) {
      headline = input.map(TradingDay::read).or(() -> Optional.of(TradingDay.generate(SEED)));
    } else {
      own = Optional.of(() -> setups.service().open(input, SEED, Long.MAX_VALUE));
    }
    return new LoadOptions(
        Workload.ORDERS,
        headline,
        SEED,
        1,
        job.runs(),
        job.warmUpSeconds(),
        job.seconds(),
        RemoteHosts.MIRROR,
        own,
        hosts,
        progress);
  }

  private void measure(Job.Part part, HotpairSystem hotpair, LoadOptions load) {
    Rig rig =
        switch (part) {
          case LATENCY -> new LatencyRig(load, job.rates(), false);
          case SATURATION -> new SaturationRig(load, List.of(1), IN_FLIGHT);
          case KILL -> failover(load, FailoverRig.Fault.KILL);
          case HANG -> failover(load, FailoverRig.Fault.STOP);
        };
    boolean isFailover = rig instanceof FailoverRig;
    List<BenchSystem> systems = new ArrayList<>(List.of(hotpair));
    if (job.isComparison()) {
      // Under a heavy load, a short timeout would cause elections.
      systems.add(
          setups.peer(isFailover ? job.peerTimeoutMs() : AeronClusterSystem.DEFAULT_TIMEOUT));
    }
    progress.measure(part, rig, systems, new ResultCollector(out, false));
  }

  /**
   * Each fault gets new processes. Under load, a restarted node of Aeron Cluster may catch up
   * forever if operations arrive more often than once per round trip.
   */
  private Rig failover(LoadOptions load, FailoverRig.Fault fault) {
    return FailoverRig.withoutRejoin(load, job.rates().get(0), fault);
  }

  private void print(String line) {
    out.println(Terminal.wrap(line));
  }
}
