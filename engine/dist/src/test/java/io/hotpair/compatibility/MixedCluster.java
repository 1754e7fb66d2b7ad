package io.hotpair.compatibility;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The sample order book as a cluster of processes, each from a build of the test's choice. */
final class MixedCluster implements AutoCloseable {
  static final String WATCHDOG = "watchdog";
  static final String SECOND_WATCHDOG = "watchdog-1";
  static final String CLIENT = "client";
  static final String SOURCE = "matching";
  static final String TARGET = "clearing";

  private static final Await WAIT = Await.COMMANDS.within(Duration.ofMinutes(3));

  /** A cluster's servers, in the order of their start, and the settings that they need. */
  enum Layout {
    PAIR(List.of(WATCHDOG, "node-0", "node-1")),

    /** Each node's process has a replica of a link's source and of its target. */
    LINK(
        PAIR.servers,
        "system.name = linked",
        "system.hosts = node-0=127.0.0.1, node-1=127.0.0.1",
        "system.components = " + SOURCE + ", " + TARGET,
        "system.link = " + SOURCE + ".executions -> " + TARGET,
        "system.return.after.s = 0",
        "component." + SOURCE + ".service = orderbook"),

    SITES(
        List.of(WATCHDOG, "node-0", "node-1", "node-2", "node-3", SECOND_WATCHDOG),
        "hotpair.channel = unicast",
        "hotpair.nodes = 0=127.0.0.1, 1=127.0.0.1, 2=127.0.0.1, 3=127.0.0.1",
        "hotpair.watchdogs = 127.0.0.1, 127.0.0.1",
        "hotpair.sites = east = 0 1 watchdog-0, west = 2 3 watchdog-1");

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    final List<String> servers;

    private final String settings;

    Layout(List<String> servers, String... settings) {
      this.servers = servers;
      this.settings = String.join("\n", settings);
    }
  }

  final Processes processes;
  private final Path directory;
  private final Layout layout;
  private final Path settings;

  MixedCluster(Path directory, Layout layout, String... moreSettings) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.layout = layout;
    processes = new Processes(directory);
    List<String> lines =
        new ArrayList<>(
            List.of(
                layout.settings,
                "hotpair.port.base = " + FreePorts.findBase(2),
                "hotpair.idle = wait",
                "hotpair.patience.floor.us = 3000000",
                "hotpair.journal.segment.records = 2000",
                "hotpair.retention = keep"));
    lines.addAll(List.of(moreSettings));
    settings = Files.write(directory.resolve("cluster.properties"), lines);
  }

  Path directoryOf(String name) {
    return directory.resolve(name);
  }

  /** Returns a command with the settings of the named process. */
  Program command(Release build, String name, Object... words) {
    if (layout == Layout.LINK) {
      return build.hotpair(
          words,
          "--system=" + settings,
          "--set=hotpair.dir=" + directory,
          name.equals(CLIENT) ? "--component=" + SOURCE : "--host=" + name);
    }
    String id = name.startsWith(WATCHDOG) ? "hotpair.watchdog.id" : "hotpair.node.id";
    return build.hotpair(
        words,
        "--config=" + settings,
        "--set=hotpair.dir=" + directoryOf(name),
        "--set=" + id + "=" + (name.contains("-") ? name.replaceAll(".*-", "") : 0));
  }

  /** Starts all servers. The options are those of the first watchdog. */
  void startAll(Release build, String... options) throws IOException {
    start(build, WATCHDOG, options);
    for (String name : layout.servers.subList(1, layout.servers.size())) {
      start(build, name);
    }
    layout.servers.forEach(this::awaitHealth);
  }

  private void start(Release build, String name, String... options) throws IOException {
    String command = name.startsWith(WATCHDOG) ? WATCHDOG : "node";
    processes.start(name, command(build, name, command, options));
  }

  /** Restarts servers with another build. After each, waits until the load is served again. */
  void replace(Release build, String... names) throws IOException, InterruptedException {
    for (String name : names) {
      processes.stop(name);
      start(build, name);
      awaitHealth(name);
      awaitHealth(WATCHDOG);
      awaitProgress(name.startsWith(WATCHDOG) ? "node-0" : name);
    }
  }

  private void awaitHealth(String name) {
    await(name, state -> state.troubles().isEmpty());
  }

  /** Waits until each of a node's replicas has applied more of the load. */
  void awaitProgress(String name) {
    for (Path replica : directoriesOf(name)) {
      long before = await(replica, any -> true).own().value(CounterName.APPLIED);
      await(replica, state -> state.own().value(CounterName.APPLIED) > before + 200);
    }
  }

  void await(String name, Predicate<ProcessState> condition) {
    directoriesOf(name).forEach(each -> await(each, condition));
  }

  private List<Path> directoriesOf(String name) {
    Path own = directoryOf(name);
    return layout == Layout.LINK ? List.of(own.resolve(SOURCE), own.resolve(TARGET)) : List.of(own);
  }

  ProcessState await(Path ofProcess, Predicate<ProcessState> condition) {
    return WAIT.state(
            () -> {
              processes.assertAlive();
              return ProcessState.of(ofProcess);
            },
            states -> states.size() == 1 && condition.test(states.get(0)))
        .get(0);
  }

  @Override
  public void close() {
    processes.close();
  }
}
