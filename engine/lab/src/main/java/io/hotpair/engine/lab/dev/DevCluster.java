package io.hotpair.engine.lab.dev;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.Polling;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.transport.driver.DriverDirectory;
import io.hotpair.transport.driver.MediaDriverContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a watchdog, two nodes and the console, and restarts those that are killed. Not thread-safe.
 */
public final class DevCluster {
  private static final String CONSOLE = "console";
  private static final long STEP_MS = 20;
  private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long SLOW_START_NS = TimeUnit.SECONDS.toNanos(45);
  private static final long END_NS = TimeUnit.SECONDS.toNanos(3);
  private static final int PORTS = 100;

  /** A clean exit, and the codes for SIGHUP, SIGINT, SIGKILL and SIGTERM. */
  private static final Set<Integer> KILLED = Set.of(0, 129, 130, 137, 143);

  private final Site site;
  private final PairObserver observer;
  private final ProcessFleet fleet;
  private final int consolePort;
  private final Optional<Debugging> debugging;
  private final Path driverBase;
  private final Consumer<String> out;
  private final Map<String, Long> restartsAtNs = new HashMap<>();
  private long unreadySinceNs = System.nanoTime();
  private boolean isReady;
  private int primary = -1;
  private int printedRemovals;

  public DevCluster(
      DevDirectory directory,
      Settings settings,
      int consolePort,
      Optional<Integer> debugPort,
      Consumer<String> out)
      throws IOException {
    this.consolePort = consolePort;
    this.out = out;
    // The usual ports, so that a client needs only one setting.
    int base = settings.getInt(Setting.PORT_BASE);
    if (!PortSearch.isFree(base, base + PORTS)) {
      throw new CommandException(
          "the UDP ports from "
              + base
              + " on are in use, probably by another cluster. Stop it, or give this command and its clients another hotpair.port.base");
    }
    // A multicast socket would listen on all interfaces.
    Settings own = settings.with(Setting.PORT_BASE, base).with(Setting.CHANNEL, "unicast");
    String classPath = settings.get(Setting.SERVICE_JAR);
    if (!classPath.isEmpty()) {
      own =
          own.with(
              Setting.SERVICE_JAR,
              BuildCopy.of(classPath, directory.path().resolve("copied-class-path")));
    }
    String drivers = settings.get(Setting.AERON_DIR);
    driverBase = drivers.isEmpty() ? MediaDriverContext.defaultBaseDirectory() : Path.of(drivers);
    debugging = debugPort.map(Debugging::new);
    Testbed testbed = debugging.isPresent() ? debugging.get() : Testbed.LOOPBACK;
    site = Site.ofPairIn(directory.path(), own, testbed, List.of());
    observer = new PairObserver(site.pair());
    fleet = new ProcessFleet(site.directory(), (name, isFirst) -> command(name));
  }

  private List<String> command(String name) {
    if (!name.equals(CONSOLE)) {
      return site.command(name, isNew());
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                CONSOLE,
                "--end-with-stdin",
                "--port=" + consolePort,
                "--config=" + site.configOf(Site.WATCHDOG)));
    site.pair().nodeIds().forEach(id -> arguments.add("--and=" + site.configOf(Site.nameOf(id))));
    return site.testbed().command(CONSOLE, arguments);
  }

  /** A watchdog that has lost its register must rebuild it from the nodes, and create none. */
  private boolean isNew() {
    return !Files.exists(site.pair().directoryOf(Site.WATCHDOG).resolve("register"))
        && site.pair().nodeIds().stream()
            .noneMatch(id -> Files.exists(site.pair().directoryOf(id).resolve("MEMBERSHIP")));
  }

  /**
   * Runs the cluster until {@code isEnding} is true, and always stops its processes.
   *
   * @throws CommandException if a process fails.
   */
  public void run(BooleanSupplier isEnding) throws InterruptedException {
    out.accept(
        "A cluster for development only: all its processes share this machine, and use only the loopback interface.");
    out.accept("Its data and logs are in " + site.directory() + ". Ctrl-C stops it.");
    out.accept(
        "The nodes keep the build that they start with. After a recompile, run this command again.");
    out.accept(
        "Clients need -Dhotpair.channel=unicast, or the settings in "
            + site.configOf(Testbed.CLIENT)
            + ".");
    debugging.ifPresent(it -> it.instructions().forEach(out));
    observer.skipEarlierEvents();
    try {
      site.processes().forEach(fleet::start);
      fleet.start(CONSOLE);
      Polling.until(isEnding, Polling.FOREVER, STEP_MS, this::step);
      out.accept("stopping");
    } finally {
      stop();
    }
    out.accept("stopped. The same command starts the cluster again, with its data.");
  }

  /** The watchdog stops first, so that the shutdown causes no failover. */
  private void stop() throws InterruptedException {
    List<ChildProcess> all = fleet.all();
    try {
      end(all.subList(0, Math.min(1, all.size())));
      end(all);
    } finally {
      fleet.destroyAll();
    }
  }

  /** Kills what a debugger or a signal has frozen. A journal needs no clean shutdown. */
  private void end(List<ChildProcess> processes) throws InterruptedException {
    processes.forEach(ChildProcess::terminate);
    long deadlineNs = System.nanoTime() + END_NS;
    for (ChildProcess process : processes) {
      if (!process.awaitEnd(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()))) {
        out.accept(process.name() + " does not respond, and is killed");
        process.kill();
        process.awaitEnd(TimeUnit.NANOSECONDS.toMillis(END_NS));
      }
      removeLeftovers(process);
    }
  }

  private void removeLeftovers(ChildProcess ended) {
    DriverDirectory.removeLeftBy(driverBase, ended.pid());
    ProcessFile.removeLeftBy(ended.pid());
  }

  /** The trace of a failed operation follows when its node has stopped. */
  private void printIfThrown(LoggedEvent event) {
    if (event.is("operationFailed")) {
      out.accept(event.source() + ": the service has thrown at record " + event.number("sequence"));
    } else if (event.is("callbackFailed") && event.fields().get("trace") instanceof List<?> lines) {
      out.accept(
          (event.source() + ": " + event.text("callback") + " has failed")
              + StackTraces.indented(lines.stream().map(String::valueOf).toList()));
    }
  }

  private void step() {
    observer.poll().forEach(this::printIfThrown);
    fleet.all().stream().filter(process -> !process.isAlive()).forEach(this::revive);
    for (; printedRemovals < observer.removals(); printedRemovals++) {
      out.accept(
          Site.nameOf(observer.removal(printedRemovals).nodeId())
              + " has died or stalled, and has left the view");
    }
    int now = observer.primary();
    if (now >= 0 && observer.role(now).equals("primary") && now != primary) {
      if (primary >= 0) {
        out.accept("failover: " + Site.nameOf(now) + " is primary");
      }
      primary = now;
    }
    boolean wasReady = isReady;
    isReady = restartsAtNs.isEmpty() && observer.isFullyRedundant() && now == primary;
    if (isReady && !wasReady) {
      printReady();
    }
    if (isReady) {
      unreadySinceNs = System.nanoTime();
    } else if (System.nanoTime() - unreadySinceNs > SLOW_START_NS) {
      unreadySinceNs = System.nanoTime();
      out.accept("not ready yet. The console at " + consoleUrl() + " and the .out files say why");
    }
  }

  private void printReady() {
    long pid = fleet.process(Site.nameOf(primary)).pid();
    out.accept(
        "ready: "
            + Site.nameOf(primary)
            + " is primary, and "
            + Site.nameOf(observer.otherThan(primary))
            + " is a hot standby. Console: "
            + consoleUrl());
    out.accept("  to kill the primary: kill -9 " + pid);
  }

  private String consoleUrl() {
    return "http://127.0.0.1:" + consolePort;
  }

  /** Waits before a restart, because Ctrl-C may reach the processes before it reaches this one. */
  private void revive(ChildProcess process) {
    String name = process.name();
    Long dueNs = restartsAtNs.get(name);
    if (dueNs == null) {
      restartsAtNs.put(name, System.nanoTime() + RESTART_NS);
      if (PairObserver.nodeOf(name) >= 0) {
        observer.onGone(PairObserver.nodeOf(name), System.nanoTime());
      }
    } else if (System.nanoTime() - dueNs >= 0) {
      requireKilled(process);
      restartsAtNs.remove(name);
      removeLeftovers(process);
      out.accept("restarting " + name + ", which was killed");
      fleet.start(name);
    }
  }

  private void requireKilled(ChildProcess process) {
    if (!KILLED.contains(process.exitCode())) {
      String remedy =
          process.name().equals(CONSOLE)
              ? "Choose another --port"
              : "Fix the cause, and give the same --service as before. To start with an empty state, add --fresh";
      throw new CommandException(
              process.name()
                  + " has failed: "
                  + process.lastLine().replaceFirst("^hotpair: (\\S+ has stopped: )?", "")
                  + " (see "
                  + site.directory().resolve(process.name() + ".out")
                  + "). "
                  + remedy)
          .withTrace(process.lastTrace());
    }
  }
}
