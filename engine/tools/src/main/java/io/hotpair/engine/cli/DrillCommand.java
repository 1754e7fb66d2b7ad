package io.hotpair.engine.cli;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.drill.Drill;
import io.hotpair.engine.drill.DrillPlan;
import io.hotpair.engine.drill.Fault;
import io.hotpair.engine.drill.KillTarget;
import io.hotpair.engine.drill.TradingSystem;
import io.hotpair.engine.harness.SystemLayout;
import io.hotpair.engine.harness.lab.NetworkLab;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.host.WatchdogHosts;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.EndSignals;
import io.hotpair.engine.process.ServiceKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the main job: a pair of real processes, a load, a kill, and the proof. */
@Command(
    name = "drill",
    description = {
      "Starts a watchdog, nodes and a client on this machine, plays an order flow, kills one of"
          + " them, restarts it, waits until it is hot again, and proves that nothing was lost.",
      "The exit code is 0 only if the verdict holds."
    },
    showDefaultValues = true)
final class DrillCommand extends Subcommand {
  private static final int RATE = 10_000;
  private static final int SYSTEM_RATE = 1_000;
  private static final int MAX_COUNT = 50_000_000;
  private static final int MAX_RATE = 10_000_000;
  private static final int MAX_REPEAT = 1_000;
  private static final int MAX_RESTART_MS = 600_000;
  private static final int FLOW_SECONDS = 20;
  private static final int SECONDS_PER_KILL = 6;
  private static final int SECONDS_PER_SUCCESSION = 20;
  private static final int MAX_CLIENTS = 16;
  private static final int MAX_NODES = 9;
  private static final int MAX_WATCHDOGS = 9;
  private static final String HERE = "127.0.0.1";

  @Mixin private SettingsOptions options;
  @Mixin private ServiceOptions service;
  @Mixin private FlowOptions flow;

  @Option(names = "--seed", description = "Seed of the generator.", defaultValue = "1")
  private long seed;

  @Option(
      names = "--rate",
      description = "Operations per second. Default: 10000, and of a system 1000.")
  private Long givenRate;

  @Option(
      names = "--count",
      description = "Operations; a shorter file repeats. Default: what fits about 30 s in all.")
  private Long count;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Replicas, on this machine; of a system hosts. Default: those of hotpair.nodes, which are"
              + " two.")
  private Integer nodes;

  @Option(
      names = "--watchdogs",
      paramLabel = "N",
      description = "Watchdogs, on this machine. Default: as many as hotpair.watchdogs has.")
  private Integer watchdogs;

  @Option(
      names = "--kill",
      description =
          "What to kill: ${COMPLETION-CANDIDATES}. With succession each primary dies once it"
              + " carries on, until no node is left; then all return. With watchdog,primary the"
              + " watchdog dies that decides, and its register with it, and the primary once"
              + " another one decides. An observer is added to the pair. Default: primary, and of a"
              + " system host, which is all that runs there.")
  private KillTarget target;

  @Option(
      names = "--fault",
      paramLabel = "ACTION:TARGET",
      description =
          "What is done instead of a kill: kill, stop or storm (kills in quick succession) with"
              + " processes (kill:primary+watchdog, kill:client), or cut, loss, delay, duplicate or"
              + " reorder with a link (cut:primary-hot, one way: cut:primary>hot), a host (cut:hot)"
              + " or all, in network namespaces (Linux, root).")
  private String fault;

  @Option(
      names = "--fault-for",
      paramLabel = "MS",
      description = "Milliseconds for which something is stopped or a link is disturbed.",
      defaultValue = "1000")
  private long faultForMs;

  @Option(
      names = "--clients",
      description = "Clients that share the flow; the others play generated operations.",
      defaultValue = "1")
  private int clients;

  @Option(
      names = "--at",
      paramLabel = "FRACTION",
      description = "When, as a fraction of the run (with --repeat: of each part of it).",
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
      description = "Kills, one after the other, each once the pair is whole again.",
      defaultValue = "1")
  private int repeat;

  @Option(names = "--threads", description = "shared or dedicated (hotpair.threads).")
  private String threads;

  @Option(names = "--channel", description = "multicast or unicast (hotpair.channel).")
  private String channel;

  @Option(
      names = "--dir",
      description = "Empty directory for journals and logs. Default: a new one in ./hotpair-drill.")
  private Path directory;

  @Option(names = "--keep", description = "Keep the default directory after a success, too.")
  private boolean isKept;

  @Option(names = "--json", paramLabel = "FILE", description = "Write the verdict for machines.")
  private Path json;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Draw how long operations took, above all around each kill.")
  private Path html;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description = "Write every operation and answer, as JSON lines.")
  private Path history;

  @Option(
      names = "--netns",
      description =
          "Give the watchdog, the nodes and the client a network namespace each (needs root).")
  private boolean isNamespaced;

  @Override
  public Integer call() throws Exception {
    DrillPlan plan = plan();
    EndSignals.handle(Thread.currentThread()::interrupt);
    boolean isTerminal = System.getenv("HOTPAIR_TERMINAL") != null;
    return Drill.run(plan, out(), isTerminal).isOk() ? 0 : 1;
  }

  private boolean isOfSystem() {
    return options.systemName().isPresent();
  }

  /** The system that the drill brings, or one out of a file. */
  private SystemLayout layout(String name) {
    if (name.equals(TradingSystem.NAME)) {
      return TradingSystem.layout(onHosts(options.settingsOfAll()));
    }
    if (!Files.exists(Path.of(name))) {
      throw new CommandException(
          "--system " + name + ": there is no such file, and the drill brings one system, trading");
    }
    if (nodes != null) {
      throw new CommandException("--nodes is for --system trading: " + name + " names its hosts");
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
                  + " is for one pair; of a system: host, watchdog, watchdog,primary or none"
              : "--kill " + word + " is for a system: add --system trading, or a file of yours");
    }
    if (isOfSystem() && service.isGiven()) {
      throw new CommandException("--service is for one pair: --system names its components'");
    }
  }

  private DrillPlan plan() {
    checkSystem();
    KillTarget usual = isOfSystem() ? KillTarget.HOST : KillTarget.PRIMARY;
    long rate = givenRate != null ? givenRate : isOfSystem() ? SYSTEM_RATE : RATE;
    OptionChecks.requireIn(spec, "--rate", rate, 1, MAX_RATE);
    OptionChecks.require(spec, at > 0 && at < 1, "--at " + at, "above 0 and below 1");
    OptionChecks.requireIn(spec, "--repeat", repeat, 1, MAX_REPEAT);
    OptionChecks.requireIn(spec, "--restart-after", restartAfterMs, 0, MAX_RESTART_MS);
    OptionChecks.requireIn(spec, "--fault-for", faultForMs, 1, MAX_RESTART_MS);
    OptionChecks.requireIn(spec, "--clients", clients, 1, MAX_CLIENTS);
    Optional<Fault> done = Optional.ofNullable(fault).map(Fault::parse);
    KillTarget killed = done.isPresent() ? KillTarget.NONE : target == null ? usual : target;
    if (done.filter(Fault::isOfLinks).isPresent()) {
      NetworkLab.whyUnavailable()
          .ifPresent(
              why -> {
                throw new CommandException("no network namespaces here: " + why);
              });
    }
    long operations = count == null ? defaultCount(rate, killed) : count;
    OptionChecks.requireIn(spec, "--count", operations, 1, MAX_COUNT);
    OptionChecks.requireWritable("--json", json);
    OptionChecks.requireWritable("--html", html);
    OptionChecks.requireWritable("--history", history);
    Optional<SystemLayout> system = options.systemName().map(this::layout);
    Settings settings = observed(settings(system), killed);
    ServiceKind carried = system.map(SystemLayout::entry).orElseGet(() -> ServiceKind.of(settings));
    return new DrillPlan(
        system,
        carried,
        flow.fileFor(carried),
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
        done,
        faultForMs);
  }

  private long defaultCount(long rate, KillTarget killed) {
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
      throw new CommandException("--kill watchdog,primary takes another watchdog: --watchdogs 2");
    }
    return settings.with(Setting.WATCHDOGS, String.join(",", Collections.nCopies(count, HERE)));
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

  /** Observers run elsewhere; the drill has one of its own if that is to be killed. */
  private Settings observed(Settings settings, KillTarget killed) {
    if (killed != KillTarget.OBSERVER) {
      return settings.with(Setting.OBSERVERS, "");
    }
    if (isNamespaced) {
      throw new CommandException("--kill observer is not for --netns");
    }
    int free = 0;
    while (TopologySettings.nodesOf(settings).containsKey(free)) {
      free++;
    }
    return settings.with(Setting.OBSERVERS, free + "=" + HERE);
  }
}
