package io.hotpair.engine.lab.harness.network;

import static io.hotpair.testing.TextAssertions.assertContains;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each configuration of the manual unchanged, on hosts with the addresses that it names. The
 * command lines only move the files out of /var and /etc, and allow for a busy machine.
 */
class DocumentedHostsIT {
  private static final Path DOCS = TestFiles.HOME.resolve("docs");
  private static final String LOAD = "load --rate 100 --count 200";

  @TempDir private Path directory;
  private NetworkLab lab;
  private Processes processes;

  @AfterEach
  void close() {
    CloseHelper.closeAll(processes, lab);
  }

  private void createHosts(int prefixLength, String... addresses) {
    NetworkLab.whyUnavailable().ifPresent(Assumptions::abort);
    lab = NetworkLab.bridged(List.of(addresses));
    processes = new Processes(directory);
    for (String address : addresses) {
      lab.runOn(address, "ip", "addr", "replace", address + "/" + prefixLength, "dev", "eth0");
      lab.runOn(address, "ip", "addr", "del", lab.address(address) + "/24", "dev", "eth0");
    }
  }

  private Path printedIn(String page) throws IOException {
    String text = TestFiles.text(DOCS.resolve(page));
    int start = text.indexOf('\n', text.indexOf("```properties"));
    return Files.writeString(
        directory.resolve("printed"), text.substring(start, text.indexOf("```", start)));
  }

  private Program hotpair(String host, String command, String file) {
    return Program.of(
        lab.prefix(host),
        CommandRun.launcher(),
        command.split(" "),
        file,
        "--set=hotpair.dir=" + directory.resolve(host),
        "--set=hotpair.idle=wait",
        "--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
  }

  private void start(String host, String command, String file) throws IOException {
    processes.start(host, hotpair(host, command, file));
  }

  private void awaitStatus(String host, String file, String... parts) {
    Await.COMMANDS.until(
        () -> hotpair(host, "status", file).run().toString(),
        processes::assertAlive,
        () -> {
          Program.Result status = hotpair(host, "status --check", file).run();
          return status.exitCode() == 0 && Stream.of(parts).allMatch(status.out()::contains);
        });
  }

  @Test
  void shouldRunTheSystem() throws IOException {
    createHosts(24, "10.0.0.1", "10.0.0.2", "10.0.0.3");
    String file = "--system=" + printedIn("develop/system.md");
    start("10.0.0.3", "watchdog --create", file);
    start("10.0.0.1", "node --host a", file);
    start("10.0.0.2", "node --host b", file);
    awaitStatus("10.0.0.3", file, "risk", "matching", "clearing");

    assertContains(hotpair("10.0.0.1", LOAD + " --component risk", file).expect(0), "lost 0");
    // Only the link from risk gives matching anything to publish.
    String follow = "follow --component matching --from 1 --count 1 book";
    hotpair("10.0.0.3", follow, file).expect(0);
  }

  @Test
  void shouldRunTheThreeHostsWithTheirClientAndGateway() throws IOException {
    createHosts(24, "10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4");
    start("10.0.0.3", "watchdog --create", example("watchdog"));
    start("10.0.0.1", "node", example("node-a"));
    start("10.0.0.2", "node", example("node-b"));
    awaitStatus("10.0.0.3", example("watchdog"));

    assertContains(hotpair("10.0.0.4", LOAD, example("client")).expect(0), "lost 0");
    Path passwords = Files.createFile(directory.resolve("passwords"));
    start("10.0.0.4", "gateway --set hotpair.gateway.passwords=" + passwords, example("gateway"));
    Await.PROCESSES.until(
        () -> processes.output("10.0.0.4"),
        processes::assertAlive,
        () -> processes.output("10.0.0.4").contains("listens on 10.0.0.4:9870"));
  }

  private static String example(String name) {
    return "--config=" + DOCS.resolve("three-hosts/" + name + ".properties");
  }

  @Test
  void shouldRunTheTwoSites() throws IOException {
    List<String> nodes = List.of("10.1.0.1", "10.1.0.2", "10.2.0.1", "10.2.0.2");
    createHosts(8, "10.1.0.1", "10.1.0.2", "10.1.0.3", "10.2.0.1", "10.2.0.2", "10.2.0.3");
    String file = "--config=" + printedIn("operate/sites.md");
    start("10.1.0.3", "watchdog --create", file);
    start("10.2.0.3", "watchdog --set hotpair.watchdog.id=1", file);
    for (String host : nodes) {
      start(host, "node --set hotpair.node.id=" + nodes.indexOf(host), file);
    }
    awaitStatus("10.1.0.3", file);

    assertContains(hotpair("10.2.0.3", LOAD, file).expect(0), "lost 0");
    Await.COMMANDS.state(
        () -> hotpair("10.1.0.3", "switch --to west --dry-run", file).run(),
        plan -> plan.exitCode() == 0);
  }
}
