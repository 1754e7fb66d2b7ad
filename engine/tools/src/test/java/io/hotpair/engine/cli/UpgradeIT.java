package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.drill.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pair under load whose processes are replaced one by one by those of a build that speaks the
 * next version of the wire, and back again, as docs/upgrade.md has it.
 */
@Timeout(300)
class UpgradeIT {
  private static final String WATCHDOG = "watchdog";
  private static final String PRESENT = System.getProperty("java.class.path");

  @TempDir private Path directory;
  private final Map<String, Process> processes = new HashMap<>();

  @BeforeEach
  void writeSettings() throws IOException {
    int base = FreePorts.findBase();
    for (String name : List.of(WATCHDOG, "node-0", "node-1", "client")) {
      List<String> lines =
          List.of(
              "hotpair.port.base = " + base,
              "hotpair.dir = " + directory.resolve(name),
              "hotpair.node.id = " + (name.endsWith("1") ? 1 : 0),
              "hotpair.patience.floor.us = 100000", // others use the machine, too
              "hotpair.idle = backoff");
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

  private static int run(Writer out, String... words) {
    return Hotpair.execute(new PrintWriter(out), new PrintWriter(out), words);
  }

  private void awaitWhole(String asked) throws InterruptedException {
    String[] check = {"status", "--check", "--config", settings(asked).toString()};
    while (run(Writer.nullWriter(), check) != 0) {
      Thread.sleep(10); // between two questions
    }
  }

  private void replace(String classPath, String name) throws Exception {
    Process former = processes.get(name);
    former.destroy();
    assertEquals(0, former.waitFor(), () -> read(name));
    start(classPath, name, name.equals(WATCHDOG) ? name : "node");
    awaitWhole(name); // the watchdog may not have missed the former process yet
    awaitWhole(WATCHDOG);
  }

  private String read(String name) {
    try {
      return Files.readString(output(name));
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** The hot node, then the primary, which hands over, then the watchdog. */
  private void replaceAll(String classPath, int hotId) throws Exception {
    replace(classPath, "node-" + hotId);
    StringWriter said = new StringWriter();
    String[] move = {"move", "--to", "" + hotId, "--config", settings(WATCHDOG).toString()};
    assertEquals(0, run(said, move), said::toString);
    replace(classPath, "node-" + (1 - hotId));
    replace(classPath, WATCHDOG);
  }

  @Test
  void shouldReplaceProcessesOneByOneAndBackWhileClientsOfBothBuildsAreServed() throws Exception {
    String next = NextBuild.classPath(Files.createDirectory(directory.resolve("next")));
    start(PRESENT, WATCHDOG, WATCHDOG, "--create");
    start(PRESENT, "node-0", "node");
    start(PRESENT, "node-1", "node");
    awaitWhole(WATCHDOG);
    String[] load = {"--rate", "500", "--seconds", "600", "--json"};
    start(PRESENT, "client", "load", load);
    start(next, "client of the next build", "load", load);

    replaceAll(next, 1);
    replaceAll(PRESENT, 0);

    for (String client : List.of("client", "client of the next build")) {
      processes.get(client).destroy();
      assertEquals(0, processes.get(client).waitFor(), () -> read(client));
      assertTrue(read(client).contains("\"lost\":0"), () -> read(client));
      System.out.println(client + ": " + read(client));
    }
  }
}
