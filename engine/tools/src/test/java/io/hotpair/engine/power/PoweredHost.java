package io.hotpair.engine.power;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.process.eventlog.EventTail;
import io.hotpair.engine.process.eventlog.LoggedEvent;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A node or a watchdog, as a process with its own disk and its own boot id. */
final class PoweredHost implements AutoCloseable {
  /** A directory with the jars of an earlier release, which runs until the first cut, or null. */
  static final String OLDER_JARS = System.getProperty("power.older");

  private static final String BOOT =
      """
      set -e
      mount --bind "$0.boot" /proc/sys/kernel/random/boot_id
      exec "$@"
      """;

  private final Path root;
  private final String verb;
  private final LoopDisk disk;
  private final List<String> options = new ArrayList<>();

  /** The command that runs the process, such as a tracer that slows its disk. */
  final List<String> wrapper = new ArrayList<>();

  private Process process;
  private EventTail events;
  private String role = "";

  /** The name of {@code root} must be the process's name, such as node-0. */
  PoweredHost(Path root, String fileSystem, String verb, String... options) throws IOException {
    this.root = root;
    this.verb = verb;
    this.options.addAll(List.of(options));
    this.options.add("--set=hotpair.dir=" + data());
    this.options.add("--set=hotpair.retention.archive.dir=" + path("archive"));
    assumeTrue(Program.succeeds("unshare", "-m", "true"), "needs root, for mount namespaces");
    disk = new LoopDisk(root, fileSystem);
  }

  Path path(String name) {
    return root.resolve(name);
  }

  Path data() {
    return path("data");
  }

  /** Returns the options for a command on this host. */
  List<String> options() {
    return options;
  }

  void boot(String... more) throws IOException {
    Files.writeString(Path.of(root + ".boot"), UUID.randomUUID() + "\n");
    events = new EventTail(data().resolve(root.getFileName() + "-events.jsonl"));
    events.poll(earlier -> {});
    role = "";
    List<String> launcher = CommandRun.launcher();
    if (process == null && OLDER_JARS != null) {
      int classPath = launcher.indexOf("-cp") + 1; // its remainder supplies the test's service
      launcher.set(classPath, OLDER_JARS + "/*:" + launcher.get(classPath));
    }
    process =
        Program.of("unshare", "-m", "sh", "-c", BOOT, root, wrapper, launcher, verb, options, more)
            .start(log());
  }

  /** Returns the node's role. Fails if the process has exited, or has found a file corrupt. */
  String role() throws IOException {
    assertTrue(process.isAlive(), () -> root + " has exited: " + TestFiles.text(log()));
    events.poll(this::onEvent);
    return role;
  }

  private void onEvent(LoggedEvent event) {
    // A repair would hide the fault, as long as the other node has the data.
    assertTrue(!event.is("repairNeeded") && !event.is("repairing"), event::toString);
    if ((event.is("view") || event.is("recovered")) && event.fields().containsKey("role")) {
      role = event.text("role");
    }
  }

  /** Cuts the power of several hosts, so that none can react to the failure of another. */
  static void cutPower(List<PoweredHost> hosts, Random random) throws IOException {
    List<Long> pids = hosts.stream().map(host -> host.process.pid()).toList();
    Program.of("sh", "-c", "kill -STOP \"$@\"", "sh", pids).expect(0);
    for (PoweredHost host : hosts) {
      host.process.destroyForcibly().onExit().join();
      host.disk.cutPower(random);
    }
  }

  private Path log() {
    return Path.of(root + ".out");
  }

  /** Stops the process in order, which also frees its shared memory. */
  void stop() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
      process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join();
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    stop();
    disk.close();
  }
}
