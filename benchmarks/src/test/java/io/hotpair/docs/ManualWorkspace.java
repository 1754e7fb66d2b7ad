package io.hotpair.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A working directory with the files and servers that the manual's commands need. */
final class ManualWorkspace implements AutoCloseable {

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
  private void commitLauncher() {
    String commit = "git -c user.name=test -c user.email=test@invalid commit -qnm launcher";
    bash("git init -q && git add hotpair && " + commit).expect(0);
  }

  private void write(String name, String content) throws IOException {
    Files.writeString(directory.resolve(name), content);
  }

  /** Writes a script like {@code ./hotpair} that runs the classes under test. */
  private void writeScript(String name, String main, String classPath) throws IOException {
    String java =
        """
        exec '%s/bin/java' '@%s' -Xmx1g -XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 \\
          ${HOTPAIR_CLASS_ARCHIVE:+"-XX:SharedArchiveFile=$HOTPAIR_CLASS_ARCHIVE"} -Xlog:cds=off \\
          $HOTPAIR_JAVA_OPTIONS -cp '%s' $main "$@"
        """
            .formatted(
                System.getProperty("java.home"), home.resolve(".mvn/java-options"), classPath);
    write(name, "#!/usr/bin/env bash\n" + main + java);
    assertTrue(directory.resolve(name).toFile().setExecutable(true));
  }

  /** Returns the settings file from docs/develop/system.md, with all hosts replaced by loopback. */
  private String system() throws IOException {
    String page = Files.readString(home.resolve("docs/develop/system.md"));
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

  private Program bash(String command) {
    return Program.of("bash", "-c", command)
        .in(directory)
        .env("HOTPAIR_CHILD_OPTIONS", "-XX:TieredStopAtLevel=1")
        .env("HOTPAIR_WARM_UP", "off");
  }

  /** Runs a command to completion. Returns its output if it failed, otherwise an empty string. */
  private String failure(String command) throws IOException {
    if (command.startsWith("./hotpair ") && !command.startsWith("./hotpair drill")) {
      if (inTurn == null || !inTurn.isAlive()) {
        inTurn = new CommandProcess(bash("exec ./in-turn"));
      }
      return inTurn.failure(List.of(words(command)));
    }
    Program.Result result = bash(command).run();
    return result.exitCode() == 0 ? "" : result.toString();
  }

  /** Runs a command, which must succeed. */
  void run(String command) throws IOException {
    String failure = failure(command);
    assertTrue(failure.isEmpty(), () -> command + "\n" + failure);
  }

  /** Runs a command that needs a running pair, and retries while the pair is starting. */
  void ask(String command) {
    String failure;
    try {
      failure =
          Await.COMMANDS.state(() -> failure(command), output -> output.isEmpty() || !isServing());
    } catch (AssertionError timeout) {
      endServers(); // The page's other commands must not repeat this wait.
      throw timeout;
    }
    assertTrue(failure.isEmpty(), () -> command + "\n" + failure);
  }

  private boolean isServing() {
    return !servers.isEmpty() && servers.stream().allMatch(Process::isAlive);
  }

  /** Starts a server command, and waits until it prints that it is ready. */
  void serve(String command) throws IOException {
    Path output = Files.createTempFile(directory, "server", "");
    Process process = bash(command).start(output);
    servers.add(process);
    Await.PROCESSES.state(
        () -> TestFiles.text(output),
        text -> text.matches("(?s).*( runs, |console: http).*") || !process.isAlive());
    assertTrue(process.isAlive(), () -> command + "\n" + TestFiles.text(output));
  }

  /** Returns a command's arguments, as split by the shell. */
  String[] words(String command) {
    String said = "said() { printf '%s\\t' \"$@\"; }; " + command.replace("./hotpair", "said");
    return bash(said).expect(0).strip().split("\t", -1);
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
