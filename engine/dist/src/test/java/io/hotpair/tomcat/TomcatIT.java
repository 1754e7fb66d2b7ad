package io.hotpair.tomcat;

import static io.hotpair.testing.TestFiles.HOME;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import jakarta.annotation.PostConstruct;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys, undeploys and redeploys an embedded node and clients in Tomcat, each with its own jars.
 */
class TomcatIT {
  /** The thread-local variables that embed.md names. */
  private static final Pattern LIBRARYS_VARIABLE =
      Pattern.compile("(key|value) of type \\[(com\\.sun\\.jna|net\\.openhft\\.chronicle)\\.");

  private static final Path TARGET = HOME.resolve("engine/dist/target");

  @TempDir private Path directory;
  private Process server;
  private String port;

  @AfterEach
  void stop() throws InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private static Path codeOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private void startServer() throws Exception {
    Path lib = Files.createDirectories(directory.resolve("desk/WEB-INF/lib"));
    for (Path jar : TestFiles.list(TARGET.resolve("lib")).toList()) {
      Files.copy(jar, lib.resolve(jar.getFileName()));
    }
    copyClasses(DeskServlet.class, directory.resolve("desk/WEB-INF/classes"));
    copyClasses(Server.class, directory.resolve("server"));
    String classPath = "server:" + codeOf(Tomcat.class) + ":" + codeOf(PostConstruct.class);
    server =
        Program.bareJava(
                "@" + HOME.resolve(".mvn/java-options"),
                // Without this, Tomcat skips one of its checks for leaks.
                "--add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED",
                "-cp",
                classPath,
                Server.class.getName())
            .in(directory)
            .builder()
            .redirectErrorStream(false)
            .redirectError(directory.resolve("server.log").toFile())
            .start();
    port = server.inputReader().readLine();
  }

  private static void copyClasses(Class<?> type, Path root) throws Exception {
    Path relative = Path.of(type.getPackageName().replace('.', '/'));
    Path target = Files.createDirectories(root.resolve(relative));
    for (Path file : TestFiles.list(codeOf(type).resolve(relative)).toList()) {
      if (file.getFileName().toString().startsWith(type.getSimpleName())) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  private String command(String line) throws IOException {
    server.outputWriter().append(line).append('\n').flush();
    return server.inputReader().readLine();
  }

  private long count(String application) throws IOException {
    try (var body =
        URI.create("http://127.0.0.1:" + port + "/" + application + "/").toURL().openStream()) {
      return Long.parseLong(new String(body.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  private String locksOfServer() throws IOException {
    return Files.readAllLines(Path.of("/proc/locks")).stream()
        .filter(line -> line.contains(" POSIX ") && line.contains(" " + server.pid() + " "))
        .collect(Collectors.joining("\n"));
  }

  private List<Path> sharedMemoryOfServer() {
    return TestFiles.list(Path.of("/dev/shm"))
        .filter(path -> path.getFileName().toString().matches("hotpair.*-" + server.pid() + "-.*"))
        .toList();
  }

  @Test
  @SuppressWarnings("try")
  void shouldLoseAndLeaveNothing() throws Exception {
    Path file = directory.resolve("hotpair.properties");
    Files.write(
        file,
        List.of(
            "hotpair.dir=node-0",
            "hotpair.port.base=" + FreePorts.findBase(),
            "hotpair.idle=wait",
            "hotpair.warm.up=failover",
            "hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US));
    Settings settings = Settings.load(file);
    startServer();
    try (Watchdog watchdog =
        Watchdog.launch(
            settings
                .with(Setting.DIR, directory.resolve("watchdog"))
                .with(Setting.REGISTER_CREATE, true))) {
      assertEquals("deployed", command("deploy a node"));
      leaveEmbeddedNodeAlone(settings, watchdog);
      assertEquals("deployed", command("deploy b client"));
      assertEquals(List.of(1L, 2L), List.of(count("a"), count("b")));

      assertContains(command("deploy twin node"), "is open in process " + server.pid());
      command("undeploy twin");
      for (String lock : List.of("node-0/LOCK", "node-0/outputs/LOCK")) {
        assertContains(
            locksOfServer(), ":" + Files.getAttribute(directory.resolve(lock), "unix:ino") + " ");
      }
      assertEquals(3, count("a"));

      command("undeploy a");
      assertEquals("deployed", command("deploy a node"));
      assertEquals(List.of(4L, 5L), List.of(count("a"), count("b")));
      command("undeploy b");
      command("undeploy a");
    }

    assertEquals("", locksOfServer());
    assertEquals(List.of(), sharedMemoryOfServer());
    Await.COMMANDS.state(() -> command("threads"), "[]"::equals);
    // JNA's thread lingers for 30 seconds after the launch, which is longer than these deployments.
    assertEquals(
        List.of(),
        Files.readAllLines(directory.resolve("server.log")).stream()
            .filter(line -> line.contains("memory leak") && !line.contains("JNA Cleaner"))
            .filter(line -> !LIBRARYS_VARIABLE.matcher(line).find())
            .toList());
    server.getOutputStream().close();
    assertEquals(0, server.waitFor());
  }

  /** The embedded node then has the only copy of each record. */
  @SuppressWarnings("try")
  private void leaveEmbeddedNodeAlone(Settings settings, Watchdog watchdog) {
    Settings other =
        settings.with(Setting.NODE_ID, 1).with(Setting.DIR, directory.resolve("node-1"));
    try (Replica peer =
        Replica.launch(
            new ReplicaContext().settings(other).serviceFactory(DeskServlet.Counter::new))) {
      Await.await("the pair is whole", () -> watchdog.view().members().size() == 2);
    }
    Await.await("the embedded node is alone", () -> watchdog.view().members().size() == 1);
  }
}
