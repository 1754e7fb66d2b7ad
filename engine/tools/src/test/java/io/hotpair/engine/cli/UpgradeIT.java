package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import io.hotpair.transport.frame.FrameRejections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs the rolling upgrade and rollback of docs/upgrade.md under load. The new build uses the
 * next wire protocol version.
 */
class UpgradeIT {
  private static final String WATCHDOG = "watchdog";
  private static final String STANDBY = "standby";
  private static final int VERSION = FrameRejections.newestSpoken();
  private static final int NEXT = VERSION + 1;
  private static final String PRESENT = System.getProperty("java.class.path");

  @TempDir private static Path builds;

  /** The class path of the build with the next version. */
  private static String next;

  @TempDir private Path directory;
  @AutoClose private Processes processes;

  @BeforeAll
  static void buildNext() throws IOException {
    next = NextBuild.classPath(Files.createDirectory(builds.resolve("next")), 1);
  }

  private void prepare(String... more) throws IOException {
    processes = new Processes(directory);
    int base = FreePorts.findBase();
    for (String name : List.of(WATCHDOG, STANDBY, "node-0", "node-1", "client")) {
      List<String> lines =
          List.of(
              "hotpair.port.base = " + base,
              "hotpair.dir = " + directory.resolve(name),
              "hotpair.node.id = " + (name.endsWith("1") ? 1 : 0),
              "hotpair.watchdog.id = " + (name.equals(STANDBY) ? 1 : 0),
              "hotpair.patience.floor.us = " + TestTimeouts.FAILURE_DETECTION_US,
              "hotpair.idle = wait",
              String.join("\n", more));
      Files.write(settings(name), lines);
    }
  }

  private Path settings(String name) {
    return directory.resolve(name + ".properties");
  }

  private void start(String classPath, String name, String command, String... options)
      throws IOException {
    List<String> words = CommandRun.launcher();
    words.set(words.indexOf("-cp") + 1, classPath);
    Path settings = settings(name.replaceAll("client.*", "client"));
    processes.start(name, Program.of(words, command, "--config", settings, options));
  }

  /** Fails if a process has exited, because an awaited state would then never be reached. */
  private CommandRun status(String asked, String... options) {
    processes.assertAlive();
    return CommandRun.of(List.of("status", "--config", settings(asked).toString()), options);
  }

  private void awaitFullyRedundant(String asked) {
    Await.COMMANDS.state(() -> status(asked, "--check"), run -> run.exitCode() == 0);
  }

  private void replace(String classPath, String name) throws Exception {
    processes.stop(name);
    start(classPath, name, name.equals(WATCHDOG) ? name : "node");
    awaitFullyRedundant(name); // The watchdog may not have noticed the old process's exit yet.
    awaitFullyRedundant(WATCHDOG);
  }

  /**
   * Replaces the hot standby, switches over, then replaces the former primary and finally the
   * watchdog.
   */
  private void replaceAll(String classPath, int hotId) throws Exception {
    replace(classPath, "node-" + hotId);
    CommandRun move =
        CommandRun.of("move", "--to", "" + hotId, "--config", settings(WATCHDOG).toString());
    assertEquals(0, move.exitCode(), move::toString);
    replace(classPath, "node-" + (1 - hotId));
    replace(classPath, WATCHDOG);
  }

  /** Waits until the output of {@code status} for a process contains all the given parts. */
  private void awaitStatus(String asked, String... parts) {
    Await.COMMANDS.state(
        () -> status(asked), run -> Stream.of(parts).allMatch((run.out() + run.err())::contains));
  }

  private String json(String asked) {
    CommandRun run = status(asked, "--json");
    assertEquals(0, run.exitCode(), run::toString);
    return run.out();
  }

  @Test
  void shouldReplaceProcessesOneByOneAndBackWhileClientsOfBothBuildsAreServed() throws Exception {
    prepare();
    start(PRESENT, WATCHDOG, WATCHDOG, "--create");
    start(PRESENT, "node-0", "node");
    start(PRESENT, "node-1", "node");
    awaitFullyRedundant(WATCHDOG);
    // The clients run until the test stops them, however slow the machine is.
    String[] load = {"--rate", "500", "--seconds", "3600", "--json"};
    start(PRESENT, "client", "load", load);
    start(next, "client of the next build", "load", load);

    replace(next, "node-1");
    String waits =
        "version "
            + NEXT
            + " is waiting for node 0 (older build), watchdog 0 (older build). The cluster stays";
    awaitStatus(WATCHDOG, "; wire " + VERSION, waits);
    assertTrue(json(WATCHDOG).contains(waits), () -> json(WATCHDOG));
    assertTrue(json(WATCHDOG).contains("\"wireVersion\":" + VERSION), () -> json(WATCHDOG));
    replace(PRESENT, "node-1");
    Await.COMMANDS.state(() -> json(WATCHDOG), json -> !json.contains("WIRE_UPGRADE_PENDING"));

    replaceAll(next, 1);
    awaitStatus(WATCHDOG, "; wire " + NEXT);
    replaceAll(PRESENT, 0); // The previous version is supported for one more release.
    assertTrue(json(WATCHDOG).contains("\"wireVersion\":" + NEXT), () -> json(WATCHDOG));
    String events = Files.readString(directory.resolve(WATCHDOG).resolve("watchdog-events.jsonl"));
    assertTrue(
        events.contains("\"version\":" + VERSION + ",\"wayBackOpen\":true,\"waitsFor\":[\"node 0"),
        events);
    assertTrue(events.contains("\"version\":" + NEXT + ",\"wayBackOpen\":false"), events);

    for (String client : List.of("client", "client of the next build")) {
      processes.stop(client);
      assertTrue(processes.output(client).contains("\"lost\":0"), () -> processes.output(client));
      System.out.println(client + ": " + processes.output(client));
    }
  }

  @Test
  void shouldRefuseTheBuildAfterTheNextUntilAnOperatorGivesUpAWatchdogThatIsGone()
      throws Exception {
    String afterNext = NextBuild.classPath(Files.createDirectory(builds.resolve("after")), 2);
    prepare("hotpair.watchdogs = 127.0.0.1, 127.0.0.1");
    start(next, WATCHDOG, WATCHDOG, "--create");
    start(PRESENT, "node-0", "node");
    awaitStatus(WATCHDOG, "; wire " + VERSION);
    start(next, "node-1", "node");
    start(PRESENT, STANDBY, WATCHDOG);
    awaitFullyRedundant(WATCHDOG);
    replace(next, "node-0");
    awaitStatus(WATCHDOG, "is waiting for watchdog 1 (older build).");

    processes.stop("node-1");
    processes.stop(STANDBY);
    start(afterNext, "node-1", "node");
    awaitStatus(
        "node-1",
        "The watchdog refuses to register this node, so it does not serve: node 1 (",
        "but the cluster uses version " + VERSION);
    awaitStatus(WATCHDOG, "'hotpair wire " + NEXT + " --without 1,watchdog-1'");
    String[] wire = {
      "wire", "" + NEXT, "--without", "1,watchdog-1", "--config", settings(WATCHDOG).toString()
    };
    CommandRun first = CommandRun.of(wire);
    assertEquals(0, first.exitCode(), first::toString);
    CommandRun again = CommandRun.of(wire);
    assertEquals(1, again.exitCode(), again::toString);
    assertTrue(
        (again.out() + again.err()).contains("already uses wire protocol version " + NEXT),
        again::toString);
    awaitFullyRedundant(WATCHDOG);

    processes.stop(WATCHDOG);
    start(afterNext, STANDBY, WATCHDOG);
    awaitStatus(
        STANDBY, "; wire " + NEXT, "is waiting for node 0 (older build), watchdog 0 (away)");
  }
}
