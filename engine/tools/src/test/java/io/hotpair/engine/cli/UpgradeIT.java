package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import io.hotpair.transport.frame.FrameRejections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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
  private final Map<String, Process> processes = new HashMap<>();

  @BeforeAll
  static void buildNext() throws IOException, InterruptedException {
    next = NextBuild.classPath(Files.createDirectory(builds.resolve("next")), 1);
  }

  private void writeSettings(String... more) throws IOException {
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

  @AfterEach
  void endAll() throws InterruptedException {
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
  }

  private Path settings(String name) {
    return directory.resolve(name + ".properties");
  }

  private Path output(String name) {
    return directory.resolve(name + ".out");
  }

  private void start(String classPath, String name, String command, String... options)
      throws IOException {
    List<String> words =
        JavaCommand.of(Path.of(System.getProperty("java.home")), List.of(), command);
    words.set(words.indexOf("-cp") + 1, classPath);
    words.addAll(List.of("--config", settings(name.replaceAll("client.*", "client")).toString()));
    words.addAll(List.of(options));
    processes.put(
        name,
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output(name).toFile()))
            .start());
  }

  /** Fails if a process has exited, because an awaited state would then never be reached. */
  private CommandRun status(String asked, String... options) {
    processes.forEach((name, process) -> assertTrue(process.isAlive(), () -> read(name)));
    List<String> words = new ArrayList<>(List.of("status", "--config", settings(asked).toString()));
    words.addAll(List.of(options));
    return CommandRun.of(words.toArray(String[]::new));
  }

  private void awaitFullyRedundant(String asked) throws IOException, InterruptedException {
    Await.until(() -> status(asked, "--check"), run -> run.exitCode() == 0);
  }

  private void end(String name) throws InterruptedException {
    Process former = processes.remove(name);
    former.destroy();
    assertEquals(0, former.waitFor(), () -> read(name));
  }

  private void replace(String classPath, String name) throws Exception {
    end(name);
    start(classPath, name, name.equals(WATCHDOG) ? name : "node");
    awaitFullyRedundant(name); // The watchdog may not have noticed the old process's exit yet.
    awaitFullyRedundant(WATCHDOG);
  }

  private String read(String name) {
    try {
      return Files.readString(output(name));
    } catch (IOException e) {
      return e.toString();
    }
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
  private void awaitStatus(String asked, String... parts) throws IOException, InterruptedException {
    Await.until(
        () -> status(asked), run -> Stream.of(parts).allMatch((run.out() + run.err())::contains));
  }

  private String json(String asked) {
    CommandRun run = status(asked, "--json");
    assertEquals(0, run.exitCode(), run::toString);
    return run.out();
  }

  @Test
  void shouldReplaceProcessesOneByOneAndBackWhileClientsOfBothBuildsAreServed() throws Exception {
    writeSettings();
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
    Await.until(() -> json(WATCHDOG), json -> !json.contains("WIRE_UPGRADE_PENDING"));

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
      processes.get(client).destroy();
      assertEquals(0, processes.get(client).waitFor(), () -> read(client));
      assertTrue(read(client).contains("\"lost\":0"), () -> read(client));
      System.out.println(client + ": " + read(client));
    }
  }

  @Test
  void shouldRefuseTheBuildAfterTheNextUntilAnOperatorGivesUpAWatchdogThatIsGone()
      throws Exception {
    String afterNext = NextBuild.classPath(Files.createDirectory(builds.resolve("after")), 2);
    writeSettings("hotpair.watchdogs = 127.0.0.1, 127.0.0.1");
    start(next, WATCHDOG, WATCHDOG, "--create");
    start(PRESENT, "node-0", "node");
    awaitStatus(WATCHDOG, "; wire " + VERSION);
    start(next, "node-1", "node");
    start(PRESENT, STANDBY, WATCHDOG);
    awaitFullyRedundant(WATCHDOG);
    replace(next, "node-0");
    awaitStatus(WATCHDOG, "is waiting for watchdog 1 (older build).");

    end("node-1");
    end(STANDBY);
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

    end(WATCHDOG);
    start(afterNext, STANDBY, WATCHDOG);
    awaitStatus(
        STANDBY, "; wire " + NEXT, "is waiting for node 0 (older build), watchdog 0 (away)");
  }
}
