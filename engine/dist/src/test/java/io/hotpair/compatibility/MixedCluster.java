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
import java.util.List;
import java.util.function.Predicate;

/** The sample order book as a cluster of processes, each from a build of the test's choice. */
final class MixedCluster implements AutoCloseable {
  static final String WATCHDOG = "watchdog";
  static final List<String> SERVERS = List.of(WATCHDOG, "node-0", "node-1");

  private static final Await WAIT = Await.COMMANDS.within(Duration.ofMinutes(3));

  final Processes processes;
  private final Path directory;
  private final Path settings;

  MixedCluster(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    processes = new Processes(directory);
    settings =
        Files.write(
            directory.resolve("cluster.properties"),
            List.of(
                "hotpair.port.base = " + FreePorts.findBase(),
                "hotpair.idle = wait",
                "hotpair.patience.floor.us = 3000000",
                "hotpair.journal.segment.records = 2000",
                "hotpair.retention = keep"));
  }

  Path directoryOf(String name) {
    return directory.resolve(name);
  }

  /** Returns a command with the settings of the named process. */
  Program command(Release build, String name, Object... words) {
    return build.hotpair(
        words,
        "--config=" + settings,
        "--set=hotpair.dir=" + directoryOf(name),
        "--set=hotpair.node.id=" + (name.endsWith("1") ? 1 : 0));
  }

  void startAll(Release build, String... watchdogOptions) throws IOException {
    start(build, WATCHDOG, watchdogOptions);
    start(build, "node-0");
    start(build, "node-1");
    SERVERS.forEach(name -> await(name, state -> state.troubles().isEmpty()));
  }

  private void start(Release build, String name, String... options) throws IOException {
    processes.start(name, command(build, name, name.equals(WATCHDOG) ? name : "node", options));
  }

  /** Restarts a server with another build, and waits until it serves the load again. */
  void replace(Release build, String name) throws IOException, InterruptedException {
    processes.stop(name);
    start(build, name);
    await(name, state -> state.troubles().isEmpty());
    await(WATCHDOG, state -> state.troubles().isEmpty());
    awaitProgress();
  }

  void awaitProgress() {
    long before = await("node-0", any -> true).own().value(CounterName.APPLIED);
    await("node-0", state -> state.own().value(CounterName.APPLIED) > before + 200);
  }

  ProcessState await(String name, Predicate<ProcessState> condition) {
    return WAIT.state(
            () -> {
              processes.assertAlive();
              return ProcessState.of(directoryOf(name));
            },
            states -> states.size() == 1 && condition.test(states.get(0)))
        .get(0);
  }

  @Override
  public void close() {
    processes.close();
  }
}
