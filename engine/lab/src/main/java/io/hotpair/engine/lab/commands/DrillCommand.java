package io.hotpair.engine.lab.commands;

import io.hotpair.engine.command.OptionChecks;
import io.hotpair.engine.command.ServiceOptions;
import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.lab.drill.Drill;
import io.hotpair.engine.lab.drill.DrillPlan;
import io.hotpair.engine.lab.drill.Fault;
import io.hotpair.engine.lab.drill.KillTarget;
import io.hotpair.engine.lab.drill.RestoreDrill;
import io.hotpair.engine.lab.drill.Screen;
import io.hotpair.engine.lab.drill.SiteDrill;
import io.hotpair.engine.lab.drill.TradingSystem;
import io.hotpair.engine.lab.drill.WarmUpPlan;
import io.hotpair.engine.lab.harness.SystemLayout;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.server.EndSignals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Runs a drill: starts real processes, kills one of them under load, and verifies the result. */
@Command(
    name = "drill",
    description = {
      "Kills a process under load, and verifies that nothing was lost. Starts a watchdog, nodes and"
          + " a client on this machine, warms them up, and sends an order flow. Restarts the killed node from a snapshot, waits"
          + " until the cluster is fully redundant again, then checks the clients' answers against"
          + " the journals.",
      "The exit code is 0 only if all checks pass."
    },
    showDefaultValues = true)
public final class DrillCommand extends Subcommand {
  private static final int RATE = 10_000;
  private static final int SYSTEM_RATE = 1_000;

  /**
   * A restore drill has no warm-up to choose a rate, and a slow service must be able to catch up.
   */
  private static final int RESTORE_RATE = 1_000;

  private static final int MAX_COUNT = 50_000_000;
  private static final int MAX_RATE = 10_000_000;
  private static final int MAX_REPEAT = 1_000;
  private static final int MAX_RESTART_MS = 600_000;
  private static final int FLOW_SECONDS = 12;

  /** About how long a load continues beyond its count if its kill is late. */
  private static final int EXTENSION_SECONDS = 5;

  private static final int WARM_UP_SECONDS = 10;
  private static final int MAX_WARM_UP_SECONDS = 3_600;
  private static final int SECONDS_PER_KILL = 6;
  private static final int SECONDS_PER_SUCCESSION = 20;
  private static final int MAX_CLIENTS = 16;
  private static final int MAX_NODES = 9;
  private static final int MAX_WATCHDOGS = 9;
  private static final String HERE = "127.0.0.1";
  private static final int RESTORE_FLOW_SECONDS = 5;
  private static final int SITES_FLOW_SECONDS = 60;
  private static final List<String> NOT_WITH_RESTORE = List.of("--json", "--netns", "--sites");
  private static final List<String> NOT_WITH_SITES = List.of("--nodes", "--watchdogs", "--channel");
  private static final List<String> ONLY_WITH_KILLS =
      List.of(
          "--system",
          "--kill",
          "--fault",
          "--fault-for",
          "--clients",
          "--warm-up",
          "--at",
          "--restart-after",
          "--repeat",
          "--html",
          "--history");

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions service;
  @Mixin private FlowOptions flow;
  @Mixin private OrderOption order;

  @Option(names = "--verbose", description = "Also print the events of the nodes and the watchdog.")
  private boolean isVerbose;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Seed for generated operations.",
      defaultValue = "1")
  private long seed;

  @Option(
      names = "--rate",
      paramLabel = "RATE",
      description =
          "Operations per second. Default: the highest rate that the machine holds during the"
              + " warm-up, up to 10000, or up to 1000 with --system. With --restore or --sites: 1000.")
  private Long givenRate;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description =
          "Time limit for the nodes' own warm-up, and again for the warm-up load, which sends at most a quarter of the operations. 0 skips"
              + " the warm-up and the choice of a rate. Default: 10, or 0 if both --rate and"
              + " --count are given.")
  private Long warmUpSeconds;

  @Option(
      names = "--count",
      paramLabel = "N",
      description =
          "Number of operations. If the input file has fewer operations, the drill repeats "
              + "the file. Default: enough for 12 s at the drill's rate. With --seed, the"
              + " default does not depend on the rate that the drill chooses.")
  private Long count;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of nodes, or of hosts with --system. Default: as in hotpair.nodes, which has"
              + " two.")
  private Integer nodes;

  @Option(
      names = "--watchdogs",
      paramLabel = "N",
      description = "Number of watchdogs. Default: as in hotpair.watchdogs.")
  private Integer watchdogs;

  @Option(
      names = "--kill",
      paramLabel = "TARGET",
      description =
          "What to kill: 'primary', 'hot', 'succession', 'host', 'observer', 'watchdog', "
              + "'watchdog,primary' or 'none'. 'succession' kills each new primary until no node "
              + "is left, then restarts all nodes. 'watchdog,primary' kills the active watchdog "
              + "and deletes its register, then kills the primary once the standby watchdog is "
              + "active. 'observer' adds an observer to the cluster and kills it. 'host' kills "
              + "all processes of one host of a system. Default: primary, or host with --system.")
  private KillTarget target;

  @Option(
      names = "--fault",
      paramLabel = "ACTION:TARGET",
      description =
          "A fault to inject instead of --kill, as KIND:TARGET. The process faults are "
              + "'kill', 'stop' and 'storm' (repeated kills). Their target is one or more "
              + "processes, as in kill:client or kill:primary+watchdog. The network faults are "
              + "'cut', 'loss', 'delay', 'duplicate', 'reorder', 'unroute' (no route), "
              + "'down' and 'recreate' (one host's interface), 'reject' (a firewall), 'mtu' (large packets are "
              + "lost), 'throttle' and 'flap'. Their target is a link "
              + "(cut:primary-hot), one direction of a link (cut:primary>hot), a host (cut:hot) "
              + "or the whole network (cut:all). Network faults need root.")
  private String fault;

  @Option(
      names = "--fault-for",
      paramLabel = "MS",
      description = "Duration of a stop or a network fault, in milliseconds.",
      defaultValue = "1000")
  private long faultForMs;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of clients. Clients other than the first send generated operations.",
      defaultValue = "1")
  private int clients;

  @Option(
      names = "--at",
      paramLabel = "FRACTION",
      description = "When to kill, as a fraction of the run, or of each repetition with --repeat.",
      defaultValue = "0.5")
  private double at;

  @Option(
      names = "--restart-after",
      paramLabel = "MS",
      description = "Milliseconds from the kill to the restart.",
      defaultValue = "500")
  private long restartAfterMs;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      description = "Number of kills. Each one waits until the cluster is fully redundant again.",
      defaultValue = "1")
  private int repeat;

  @Option(
      names = "--threads",
      paramLabel = "MODE",
      description = "shared or dedicated (hotpair.threads).")
  private String threads;

  @Option(
      names = "--channel",
      paramLabel = "CHANNEL",
      description = "multicast or unicast (hotpair.channel).")
  private String channel;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "An empty directory for journals and logs. Default: a new directory in ./hotpair-drill.")
  private Path directory;

  @Option(names = "--keep", description = "Keep the default directory even if the drill passes.")
  private boolean isKept;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the result to this file as JSON.")
  private Path json;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Plot the latencies, with a close-up of each kill.")
  private Path html;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Write every operation and answer, as JSON lines.")
  private Path history;

  @Option(
      names = "--netns",
      description =
          "Run the watchdog, each node and the client in its own network namespace (needs root).")
  private boolean isNamespaced;

  @Option(
      names = "--restore",
      description =
          "Test backup and restore instead: back up under load and across a failover, delete all"
              + " directories, restore to an earlier sequence, and check the state and two"
              + " subscribers.")
  private boolean isRestoring;

  @Option(
      names = "--sites",
      description =
          "Practise a change of site instead, with four nodes and two watchdogs: switch and back, then lose the active site, promote the other,"
              + " and let the first return. With --netns, the sites are 30 ms apart.")
  private boolean isOfSites;

  @Override
  public Integer call() throws Exception {
    if (isRestoring) {
      refuse("--restore", NOT_WITH_RESTORE);
    }
    if (isRestoring || isOfSites) {
      refuse(isRestoring ? "--restore" : "--sites", ONLY_WITH_KILLS);
    }
    if (isOfSites) {
      refuse("--sites", NOT_WITH_SITES);
    }
    DrillPlan plan = plan();
    EndSignals.handle(Thread.currentThread()::interrupt);
    if (isRestoring) {
      return RestoreDrill.run(plan, out()) ? 0 : 1;
    }
    if (isOfSites) {
      return SiteDrill.run(plan, out()) ? 0 : 1;
    }
    boolean isTerminal = System.getenv("HOTPAIR_TERMINAL") != null;
    return Drill.run(plan, new Screen(out(), isTerminal, isVerbose)).isOk() ? 0 : 1;
  }

  private void refuse(String kind, List<String> others) {
    for (String option : others) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(spec.commandLine(), option + " does not work with " + kind);
      }
    }
  }

  private boolean isOfSystem() {
    return options.systemName().isPresent();
  }

  /** Returns the layout of the built-in trading system, or the layout from a system file. */
  private SystemLayout layout(String name) {
    if (name.equals(TradingSystem.NAME)) {
      return TradingSystem.layout(onHosts(options.settingsOfAll()));
    }
    if (!Files.exists(Path.of(name))) {
      throw new CommandException(
          "--system " + name + ": no such file. The only built-in system is 'trading'");
    }
    if (nodes != null) {
      throw new CommandException(
          "--nodes works only with --system trading, because " + name + " lists its own hosts");
    }
    try {
      return SystemLayout.of(Path.of(name), options.system());
    } catch (IOException e) {
      throw new CommandException("--system " + name + " cannot be read: " + e.getMessage(), e);
    }
  }

  private void checkSystem() {
    if (target != null && !target.isIn(isOfSystem())) {
      String word = target.toString().toLowerCase(Locale.ROOT);
      throw new CommandException(
          isOfSystem()
              ? "--kill "
                  + word
                  + " works only with a single cluster. With --system, use host, watchdog,"
                  + " watchdog,primary or none"
              : "--kill " + word + " needs a system. Add --system trading, or --system FILE");
    }
    if (isOfSystem() && service.isGiven()) {
      throw new CommandException(
          "--service works only with a single cluster. A system file names each component's"
              + " service");
    }
  }

  private DrillPlan plan() {
    checkSystem();
    KillTarget usual = isOfSystem() ? KillTarget.HOST : KillTarget.PRIMARY;
    long defaultRate = isRestoring || isOfSites ? RESTORE_RATE : isOfSystem() ? SYSTEM_RATE : RATE;
    long rate = givenRate != null ? givenRate : defaultRate;
    OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE);
    OptionChecks.require(spec, at > 0 && at < 1, "--at " + at, "above 0 and below 1");
    OptionChecks.requireIn(spec, "--repeat", repeat, 1, MAX_REPEAT);
    OptionChecks.requireIn(spec, "--restart-after", restartAfterMs, 0, MAX_RESTART_MS);
    OptionChecks.requireIn(spec, "--fault-for", faultForMs, 1, MAX_RESTART_MS);
    OptionChecks.requireIn(spec, "--clients", clients, 1, MAX_CLIENTS);
    Optional<Fault> done = Optional.ofNullable(fault).map(Fault::parse);
    KillTarget killed = done.isPresent() ? KillTarget.NONE : target == null ? usual : target;
    Optional<String> why = done.flatMap(Fault::whyUnavailable);
    if (why.isPresent()) {
      throw new CommandException("--fault " + fault + " is not available: " + why.get());
    }
    long operations = count == null ? defaultCount(rate, killed) : count;
    OptionChecks.requireIn(spec, "--count", operations, 1, MAX_COUNT);
    OptionChecks.requireWritable("--json", json);
    OptionChecks.requireWritable("--html", html);
    OptionChecks.requireWritable("--history", history);
    Optional<SystemLayout> system = options.systemName().map(this::layout);
    Settings settings = observed(settings(system), killed).with(Setting.SITES, "");
    ServiceKind carried = system.map(SystemLayout::entry).orElseGet(() -> ServiceKind.of(settings));
    Optional<Path> file = flow.fileFor(carried);
    return new DrillPlan(
        system,
        carried,
        file,
        order.isStrictFor(carried, file, operations + rate * EXTENSION_SECONDS, this::printLine),
        seed,
        rate,
        operations,
        killed,
        at,
        restartAfterMs,
        repeat,
        Optional.ofNullable(directory),
        isKept,
        Optional.ofNullable(json),
        Optional.ofNullable(html),
        Optional.ofNullable(history),
        settings,
        isNamespaced,
        clients,
        done.stream().toList(),
        faultForMs,
        warmUp());
  }

  private WarmUpPlan warmUp() {
    // Together, --rate and --count set the length of the drill, which a warm-up would exceed.
    boolean isLengthGiven = givenRate != null && count != null;
    long seconds = warmUpSeconds != null ? warmUpSeconds : isLengthGiven ? 0 : WARM_UP_SECONDS;
    OptionChecks.requireIn(spec, "--warm-up", seconds, 0, MAX_WARM_UP_SECONDS);
    // The same seed must send the same operations on every machine.
    boolean isSeeded = spec.commandLine().getParseResult().hasMatchedOption("--seed");
    return new WarmUpPlan(seconds, givenRate == null, count != null || isSeeded);
  }

  private long defaultCount(long rate, KillTarget killed) {
    if (isRestoring || isOfSites) {
      return Math.min(MAX_COUNT, rate * (isOfSites ? SITES_FLOW_SECONDS : RESTORE_FLOW_SECONDS));
    }
    int seconds = killed.isInTurn() ? SECONDS_PER_SUCCESSION : SECONDS_PER_KILL;
    return Math.min(MAX_COUNT, rate * Math.max(FLOW_SECONDS, repeat * seconds));
  }

  private Settings settings(Optional<SystemLayout> system) {
    Settings settings =
        system.map(SystemLayout::common).orElseGet(() -> onHosts(service.over(options.settings())));
    if (threads != null) {
      settings = settings.with(Setting.THREADS, threads);
    }
    if (channel != null) {
      settings = settings.with(Setting.CHANNEL, channel);
    }
    int count = watchdogs == null ? WatchdogHosts.of(settings).size() : watchdogs;
    OptionChecks.requireIn(spec, "--watchdogs", count, 1, MAX_WATCHDOGS);
    if (target == KillTarget.WATCHDOG_PRIMARY && count == 1) {
      throw new CommandException(
          "--kill watchdog,primary needs a second watchdog. Add --watchdogs 2");
    }
    return SnapshotSettings.withShortHistory(settings)
        .with(Setting.WATCHDOGS, String.join(",", Collections.nCopies(count, HERE)));
  }

  private Settings onHosts(Settings settings) {
    if (nodes != null) {
      OptionChecks.requireIn(spec, "--nodes", nodes, 2, MAX_NODES);
      String all =
          IntStream.range(0, nodes)
              .mapToObj(id -> id + "=" + HERE)
              .collect(Collectors.joining(","));
      return settings.with(Setting.NODES, all);
    }
    return settings;
  }

  /**
   * Removes the configured observers, which run on other hosts. Adds a local observer if the drill
   * is going to kill an observer.
   */
  private Settings observed(Settings settings, KillTarget killed) {
    if (killed != KillTarget.OBSERVER) {
      return settings.with(Setting.OBSERVERS, "");
    }
    if (isNamespaced) {
      throw new CommandException("--kill observer does not work with --netns");
    }
    int free = 0;
    while (TopologySettings.nodesOf(settings).containsKey(free)) {
      free++;
    }
    return settings.with(Setting.OBSERVERS, free + "=" + HERE);
  }
}
