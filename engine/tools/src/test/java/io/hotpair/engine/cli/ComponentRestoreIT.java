package io.hotpair.engine.cli;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the steps of "Restore one component" in docs/backup.md, and of "A stopped link" in
 * docs/develop/system.md, with real processes.
 */
class ComponentRestoreIT {
  private static final Pattern STEP = Pattern.compile("(?m)^ {3}((?:hotpair|mv) .*)$");
  private static final Pattern RESTORE_ID = Pattern.compile("restore id: (\\S+)");
  private static final String SYSTEM = " --system trading.properties";

  @TempDir private Path directory;
  @AutoClose private Processes processes;
  private Iterator<String> steps;
  private String restoreId = "";

  @Test
  void shouldWorkAsThePageSays() throws Exception {
    String page = Files.readString(TestFiles.HOME.resolve("docs/backup.md"));
    String section = page.substring(page.indexOf("## Restore one component"));
    steps = STEP.matcher(section).results().map(step -> step.group(1)).iterator();
    startSystem();
    load();
    run("hotpair backup --host a --to /vault/trading" + SYSTEM);

    CommandRun first = restore("a");
    assertContains(first.out(), "to sequence 1000", "--component matching --host watchdog");
    assertContains(first.err(), "resume matching.executions --system FILE --component clearing");
    restoreId = RESTORE_ID.matcher(first.out()).results().findFirst().orElseThrow().group(1);
    start("a", steps.next());
    awaitServing(steps.next(), "clearing on a");
    restore("b");
    start("b", steps.next());
    awaitServing(steps.next(), "clearing on b");
    restore("watchdog");
    start("watchdog", steps.next());
    assertFalse(steps.hasNext(), "the page has a step that this test does not run");

    awaitRedundancy();
    load();
    resumeLink();
  }

  /** Clearing has applied executions from after the restore point. */
  private void resumeLink() throws IOException {
    Await.COMMANDS.state(this::status, status -> status.contains("LINK_STOPPED"));
    String page = Files.readString(TestFiles.HOME.resolve("docs/develop/system.md"));
    String host = status().matches("(?s).*clearing on a: [^\\n]*: primary in view.*") ? "a" : "b";
    String resume =
        STEP.matcher(page)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1)
            .replace("--host a", "--host " + host);

    CommandRun plan =
        Await.COMMANDS.state(
            () -> CommandRun.of(arguments(resume)), run -> run.err().contains("--yes"));
    assertContains(plan.out(), "LOST AT THE SOURCE");
    String option = plan.err().substring(plan.err().indexOf(" --yes")).stripTrailing();
    assertContains(run(resume + option).out(), "matching.executions continues after output");

    Await.COMMANDS.state(this::status, status -> !status.contains("LINK_STOPPED"));
    assertContains(CommandRun.of(arguments(resume)).err(), "the link is not stopped");
  }

  private String status() {
    return CommandRun.of(arguments("hotpair status" + SYSTEM)).out();
  }

  private void startSystem() throws IOException {
    String text =
        """
        system.hosts = a=127.0.0.1, b=127.0.0.1
        system.components = matching, clearing
        system.link = matching.executions -> clearing
        system.return.after.s = 0
        component.matching.service = orderbook
        hotpair.idle = wait
        hotpair.warm.up = off
        hotpair.patience.floor.us = %d
        hotpair.port.base = %d
        hotpair.dir = %s
        """;
    Files.writeString(
        directory.resolve("trading.properties"),
        text.formatted(
            TestTimeouts.FAILURE_DETECTION_US, FreePorts.findBase(2), directory.resolve("data")));
    processes = new Processes(directory);
    start("watchdog", "hotpair watchdog --create" + SYSTEM);
    start("a", "hotpair node --host a" + SYSTEM);
    start("b", "hotpair node --host b" + SYSTEM);
    awaitRedundancy();
  }

  /** Stops a process, and runs the page's next two commands. */
  private CommandRun restore(String process) throws Exception {
    processes.stop(process);
    String move = steps.next();
    assertTrue(move.startsWith("mv "), move);
    Files.move(Path.of(arguments(move)[0]), Path.of(arguments(move)[1]));
    return run(steps.next());
  }

  private void awaitRedundancy() {
    for (String replica :
        List.of("matching on a", "matching on b", "clearing on a", "clearing on b")) {
      awaitServing("hotpair status" + SYSTEM, replica);
    }
  }

  private void awaitServing(String status, String replica) {
    Pattern serving = Pattern.compile(replica + ": .*: (hot|primary) in view");
    Await.COMMANDS.state(
        () -> {
          processes.assertAlive();
          return CommandRun.of(arguments(status));
        },
        run -> serving.matcher(run.out()).find());
  }

  private void load() {
    run("hotpair load --count 1200 --rate 4000 --component matching" + SYSTEM);
  }

  private void start(String name, String command) throws IOException {
    processes.start(name, Program.of(CommandRun.launcher(), arguments(command)));
  }

  private CommandRun run(String command) {
    CommandRun run = CommandRun.of(arguments(command));
    assertEquals(0, run.exitCode(), command + "\n" + run);
    return run;
  }

  /** Returns the words after the program's name, with this test's paths. */
  private String[] arguments(String command) {
    return Stream.of(command.split(" "))
        .skip(1)
        .map(word -> word.replace("RESTORE_ID", restoreId))
        .map(word -> word.replace("trading.properties", directory + "/trading.properties"))
        .map(word -> word.replace("/var/lib/hotpair/", directory + "/data/"))
        .map(word -> word.replace("/vault/", directory + "/vault/"))
        .toArray(String[]::new);
  }
}
