package io.hotpair.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.TestTimeouts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A working directory with the files and servers that the manual's commands need. */
final class ManualWorkspace implements AutoCloseable {
  private static final long TIMEOUT_S = 300;
  private static final long PAUSE_MS = 50;

  /** A long failure-detection timeout for shared machines. This test does not measure failovers. */
  private static final String PATIENT =
      "hotpair.patience.floor.us = " + TestTimeouts.FAILURE_DETECTION_US + "\n";

  private final Path home;
  private final Path directory;
  private final List<Process> servers = new ArrayList<>();
  private CommandProcess inTurn;

  ManualWorkspace(Path home, Path directory) throws IOException {
    this.home = home;
    this.directory = directory;
    String classes = System.getProperty("java.class.path");
    writeScript(
        "hotpair",
        """
        main=io.hotpair.engine.cli.Hotpair
        if [ "$1" = bench ]; then main=io.hotpair.benchmarks.Bench; shift; fi
        """,
        Stream.of(classes.split(File.pathSeparator))
            .filter(entry -> !entry.endsWith("test-classes"))
            .collect(Collectors.joining(File.pathSeparator)));
    writeScript("in-turn", "main=" + CommandLoop.class.getName() + "\n", classes);
    int base = FreePorts.findBase(5);
    String pair = PATIENT + "hotpair.port.base = " + (base + 400) + "\nhotpair.dir = ";
    for (String name : List.of("watchdog", "client")) {
      write(name + ".properties", pair + name + "\n");
    }
    write("node.properties", pair + "node-0\n");
    write("node-1.properties", pair + "node-1\nhotpair.node.id = 1\n");
    write("trading.properties", PATIENT + "hotpair.port.base = " + base + "\n" + system());
    write("orders.csv", "34200.1,1,5,18,5853300,1\n34200.2,1,6,10,5853300,-1\n34200.3,3,5,8,1,1\n");
    write("operations", "\0\0\0\10count it");
    writeJar();
    Files.createDirectory(directory.resolve("lib")); // For the jar's dependencies.
    Files.copy(home.resolve("README.md"), directory.resolve("README.md"));
    commitLauncher();
  }

  /** Makes the directory a Git checkout, because {@code bench results} names its commit. */
  private void commitLauncher() throws IOException {
    String commit = "git -c user.name=test -c user.email=test@invalid commit -qnm launcher";
    Process git = bash("git init -q && git add hotpair && " + commit).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertTrue(git.onExit().join().exitValue() == 0, output);
  }

  private void write(String name, String content) throws IOException {
    Files.writeString(directory.resolve(name), content);
  }

  /** Writes a script like {@code ./hotpair} that runs the classes under test. */
  private void writeScript(String name, String main, String classPath) throws IOException {
    String java =
        """
        exec '%s/bin/java' '@%s' -Xmx1g -XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 \\
          $HOTPAIR_JAVA_OPTIONS -cp '%s' $main "$@"
        """
            .formatted(
                System.getProperty("java.home"), home.resolve(".mvn/java-options"), classPath);
    write(name, "#!/usr/bin/env bash\n" + main + java);
    assertTrue(directory.resolve(name).toFile().setExecutable(true));
  }

  /** Returns the settings file from docs/system.md, with all hosts replaced by loopback. */
  private String system() throws IOException {
    String page = Files.readString(home.resolve("docs/system.md"));
    String file = page.split("```properties\n")[1].split("```")[0];
    assertTrue(file.contains("system.components"), file);
    return file.replaceAll("10\\.0\\.0\\.[0-9]+(/24)?", "127.0.0.1") + "hotpair.dir = system\n";
  }

  private void writeJar() throws IOException {
    String engine = SampleEngine.class.getName();
    try (JarOutputStream jar =
            new JarOutputStream(Files.newOutputStream(directory.resolve("engine.jar")));
        InputStream code = SampleEngine.class.getResourceAsStream("SampleEngine.class")) {
      jar.putNextEntry(new JarEntry(engine.replace('.', '/') + ".class"));
      code.transferTo(jar);
      for (Class<?> type : List.of(ReplicatedService.class, OperationGenerator.class)) {
        jar.putNextEntry(new JarEntry("META-INF/services/" + type.getName()));
        jar.write(engine.getBytes(UTF_8));
      }
    }
  }

  private ProcessBuilder bash(String command) {
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", command).directory(directory.toFile());
    bash.environment().put("HOTPAIR_CHILD_OPTIONS", "-XX:TieredStopAtLevel=1");
    return bash.redirectErrorStream(true);
  }

  /** Runs a command to completion. Returns its output if it failed, otherwise an empty string. */
  private String failure(String command) throws IOException, InterruptedException {
    if (command.startsWith("./hotpair ") && !command.startsWith("./hotpair drill")) {
      if (inTurn == null || !inTurn.isAlive()) {
        inTurn = new CommandProcess(bash("exec ./in-turn"));
      }
      return inTurn.failure(List.of(words(command)), TIMEOUT_S);
    }
    Path output = Files.createTempFile(directory, "output", "");
    Process process = bash(command).redirectOutput(output.toFile()).start();
    boolean isDone = process.waitFor(TIMEOUT_S, TimeUnit.SECONDS);
    if (!isDone) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
    return process.exitValue() == 0
        ? ""
        : "exit code " + process.exitValue() + ": " + Files.readString(output);
  }

  /** Runs a command, which must succeed. */
  void run(String command) throws IOException, InterruptedException {
    String failure = failure(command);
    assertTrue(failure.isEmpty(), () -> command + "\n" + failure);
  }

  /** Runs a command that needs a running pair, and retries while the pair is starting. */
  void ask(String command) throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
    String failure = failure(command);
    while (!failure.isEmpty()) {
      if (servers.stream().noneMatch(Process::isAlive) || System.nanoTime() - deadlineNs > 0) {
        fail(command + "\n" + failure);
      }
      Thread.sleep(PAUSE_MS);
      failure = failure(command);
    }
  }

  /** Starts a server command, and waits until it prints that it is ready. */
  void serve(String command) throws IOException, InterruptedException {
    Path output = Files.createTempFile(directory, "server", "");
    Process process = bash(command).redirectOutput(output.toFile()).start();
    servers.add(process);
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
    while (!Files.readString(output).matches("(?s).*( runs, |console: http).*")) {
      if (!process.isAlive() || System.nanoTime() - deadlineNs > 0) {
        fail(command + "\n" + Files.readString(output));
      }
      Thread.sleep(PAUSE_MS);
    }
  }

  /** Returns a command's arguments, as split by the shell. */
  String[] words(String command) throws IOException, InterruptedException {
    String said = "said() { printf '%s\\t' \"$@\"; }; " + command.replace("./hotpair", "said");
    Process process = bash(said).start();
    String words = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertTrue(process.waitFor() == 0, () -> command + ": " + words);
    return words.strip().split("\t", -1);
  }

  /** Kills all servers. */
  void endServers() {
    for (Process server : servers) {
      server.descendants().forEach(ProcessHandle::destroyForcibly);
      server.destroyForcibly().onExit().join();
    }
    servers.clear();
  }

  @Override
  public void close() {
    endServers();
    if (inTurn != null) {
      inTurn.close();
    }
  }
}
