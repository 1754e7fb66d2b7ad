package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.lab.harness.NodeProgress;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the numbered steps of docs/backup.md with real processes. It also kills a running backup,
 * and finally recreates the cluster while a subscriber has a stored position.
 */
@SuppressWarnings("try") // closing the processes can be interrupted
class BackupManualIT {
  private static final Path PAGE = TestFiles.HOME.resolve("docs/backup.md");
  private static final Pattern STEP = Pattern.compile("(?m)^ {3}((?:hotpair|rsync) .*)$");
  private static final String NODE = "/etc/hotpair/node.properties";
  private static final Pattern RESTORE_ID = Pattern.compile("restore id: (\\S+)");

  @TempDir private Path directory;
  private final List<ChildProcess> launched = new ArrayList<>();
  private ProcessPair pair;
  private PairObserver observer;
  private Iterator<String> steps;
  private String restoreId = "";

  @Test
  void shouldWorkAsThePageSays() throws Exception {
    String page = Files.readString(PAGE);
    String ofCluster =
        page.substring(0, page.indexOf("## Restore one component")); // ComponentRestoreIT
    steps = STEP.matcher(ofCluster).results().map(step -> step.group(1)).iterator();
    Settings settings = Settings.defaults().with(Setting.PROGRESS_TIMEOUT_MS, 30_000);

    try (ProcessPair started = new ProcessPair(directory.resolve("pair"), settings)) {
      pair = started;
      pair.startAll();
      load(600); // The snapshot must precede the page's sequence.
      Path snapshot = Path.of(run("snapshot", "--config", config("node-0")).strip());
      load(600);
      backUp();
      subscribe(0, "--from", "1");
      String digest = restore(snapshot);
      assertTrue(run(replayOfRestoredNode()).contains(digest), digest);
      subscribe(0);
      assertFalse(steps.hasNext(), "the page has a step that this test does not run");

      deleteAll();
      start(config("watchdog"), "watchdog", "--create");
      start(config("node-0"), "node");
      start(config("node-1"), "node");
      awaitRedundancy();
      load();
      String refusal = subscribe(1).err();
      assertTrue(refusal.contains("history differs from output 1 on"), refusal);
    }
  }

  private void backUp() throws Exception {
    assertTrue(step("backup").contains("backed up to sequence"));
    ChildProcess following = launch(next("--follow"));
    load();
    long applied = new NodeProgress(pair.site().pair()).applied();
    Path node = pair.directoryOf("node-0");
    pair.await(
        "the backup has followed",
        () -> LastBackup.read(node).orElseThrow().sequence() >= applied,
        following::requireAlive);
    CommandRun second =
        CommandRun.of(words("backup --config " + NODE + " --to /backup/exchange-1"));
    assertTrue(second.err().contains("Another backup is writing"), second.err());
    following.kill();
    following.awaitEnd(Long.MAX_VALUE);
    killWhileWriting();
    assertTrue(step("status").contains(" old, up to record "));
    next("rsync"); // OffSiteCopyTest runs both passes with rsync itself
    String[] copy = next("rsync");
    Files.createDirectory(directory.resolve("vault"));
    Program.of("cp", "-a", copy[3], copy[4].replace("vault:", "")).expect(0);
    assertTrue(step("verify").contains("restorable sequences: 1 to "));
  }

  /**
   * Kills a backup while it writes. The backup is copied afterwards, so the later steps prove that
   * it is still intact.
   */
  private void killWhileWriting() throws Exception {
    load();
    ChildProcess slow =
        launch(words("backup --config " + NODE + " --to /backup/exchange-1 --rate 0.001"));
    Path draft = directory.resolve("backup/exchange-1/journal/.draft");
    pair.await("the backup is writing", () -> Files.exists(draft), slow::requireAlive);
    slow.kill();
    slow.awaitEnd(Long.MAX_VALUE);
  }

  /** Returns the digest that the backup shows for the restore point. */
  private String restore(Path snapshot) throws Exception {
    deleteAll();
    String listing = step("ls");
    assertTrue(listing.contains("snapshots/" + snapshot.getFileName()), listing);
    assertEquals(21, step("dump").lines().count());
    String digest = step("replay").lines().reduce((first, second) -> second).orElseThrow();
    String report = step("restore");
    assertTrue(report.contains("LEFT OUT: ") && report.contains("(sequences 1001 to "), report);
    restoreId = RESTORE_ID.matcher(report).results().findFirst().orElseThrow().group(1);
    run(onSecondNode(next("--restore-id")));
    step("--watchdog");
    launch(next("watchdog"));
    String[] node = next("hotpair node");
    launch(node);
    launch(onSecondNode(node));
    awaitRedundancy();
    String first = snapshot.getFileName().toString().replaceAll("s(\\d+)-.*", "$1");
    assertContains(step("restored"), "restorable sequences: " + first + " to ");
    return digest;
  }

  private String[] replayOfRestoredNode() {
    return words(
        "journal replay /backup/exchange-1-restored --to-sequence 1000 --digest --from-snapshot");
  }

  private void deleteAll() throws Exception {
    List<ChildProcess> all = new ArrayList<>(launched);
    all.addAll(pair.fleet().all());
    for (ChildProcess process : all) {
      process.kill();
      process.awaitEnd(Long.MAX_VALUE);
    }
    launched.clear();
    for (String name : pair.site().processes()) {
      DurableFiles.deleteTree(pair.directoryOf(name));
    }
    observer = new PairObserver(pair.site().pair());
  }

  private void awaitRedundancy() {
    pair.await(
        "the new cluster is fully redundant",
        observer::isFullyRedundant,
        () -> {
          observer.poll();
          launched.forEach(ChildProcess::requireAlive);
        });
  }

  private void start(String config, String... command) {
    launch(Stream.concat(Stream.of(command), Stream.of("--config", config)).toArray(String[]::new));
  }

  private ChildProcess launch(String[] arguments) {
    List<String> command = JavaCommand.of(List.of(), JavaCommand.MAIN_CLASS, List.of(arguments));
    launched.add(pair.fleet().startClient(arguments[0], command));
    return launched.get(launched.size() - 1);
  }

  private void load() {
    load(1200);
  }

  private void load(int count) {
    run("load", "--config", config("client"), "--count", Integer.toString(count), "--rate", "4000");
  }

  /** Receives one output, using a position file. */
  private CommandRun subscribe(int exitCode, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("follow", "trades", "--config", config("client"), "--count", "1"));
    arguments.addAll(List.of("--position-file", directory.resolve("position").toString()));
    arguments.addAll(List.of(options));
    CommandRun run = CommandRun.of(arguments.toArray(String[]::new));
    assertEquals(exitCode, run.exitCode(), run.out() + run.err());
    return run;
  }

  private String step(String expected) {
    return run(next(expected));
  }

  private static String run(String... arguments) {
    CommandRun run = CommandRun.of(arguments);
    assertEquals(0, run.exitCode(), String.join(" ", arguments) + "\n" + run.out() + run.err());
    return run.out();
  }

  /** Returns the arguments of the page's next command, which must contain the expected text. */
  private String[] next(String expected) {
    String step = steps.next();
    assertTrue(step.contains(expected), step);
    return words(step.replaceFirst("^hotpair ", ""));
  }

  /** Each node's host has its own settings under the same path. */
  private String[] onSecondNode(String[] arguments) {
    return Stream.of(arguments)
        .map(word -> word.equals(config("node-0")) ? config("node-1") : word)
        .toArray(String[]::new);
  }

  private String[] words(String command) {
    return Stream.of(command.split(" "))
        .map(word ->
            switch (word) {
              case NODE -> config("node-0");
              case "/etc/hotpair/watchdog.properties" -> config("watchdog");
              case "RESTORE_ID" -> restoreId;
              default -> word.replaceFirst("/(backup|vault)/", directory + "/$1/");
            })
        .toArray(String[]::new);
  }

  private String config(String process) {
    return pair.site().directory().resolve(process + ".properties").toString();
  }
}
