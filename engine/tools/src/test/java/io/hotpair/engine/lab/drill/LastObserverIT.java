package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.NodeProgress;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.Testbed;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.Membership;
import io.hotpair.transport.frame.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Both nodes and the watchdog are permanently lost, and an operator forces the observer to become
 * primary.
 */
class LastObserverIT {
  private static final int OBSERVER = 2;
  private static final String NAME = Site.nameOf(OBSERVER);
  private static final int OPERATIONS = 2_000;

  @TempDir private Path directory;
  private final List<ChildProcess> left = new ArrayList<>();
  private ProcessPair pair;

  @AfterEach
  void end() throws InterruptedException {
    pair.close();
    left.forEach(ChildProcess::kill);
  }

  @Test
  void shouldServeWithItsFullJournalAfterAForcedPromotion()
      throws IOException, InterruptedException {
    Settings observed =
        Settings.defaults()
            .with(Setting.WARM_UP, "off")
            .with(Setting.OBSERVERS, OBSERVER + "=127.0.0.1");
    pair = new ProcessPair(directory.resolve("pair"), observed);
    pair.startAll();
    load("before");
    pair.await("the observer has all", new NodeProgress(pair.site().pair())::isCaughtUp, () -> {});
    for (ChildProcess process : pair.fleet().all()) {
      process.kill();
      assertTrue(process.awaitEnd(10_000), process.name() + " is dead");
    }
    long held = journal().lastSequence();
    assertTrue(held > OPERATIONS, "it has " + held + " records");

    Settings alone =
        pair.settings()
            .with(Setting.NODES, OBSERVER + "=127.0.0.1,3=127.0.0.1")
            .with(Setting.OBSERVERS, "")
            .with(Setting.NODE_ID, OBSERVER);
    Path node = store("node", alone.with(Setting.DIR, pair.directoryOf(NAME)));
    Path watchdog = store("watchdog", alone.with(Setting.DIR, directory.resolve("new")));
    long pairId = Membership.open(pair.directoryOf(NAME)).clusterId();
    String id = ClusterId.text(pairId);
    String forced = Integer.toString(OBSERVER);
    start("watchdog", "--config", watchdog.toString(), "--create-for", id, "--force", forced);
    start("node", "--config", node.toString());
    load("after");

    assertTrue(journal().lastSequence() > held + OPERATIONS, "it went on where it was");
  }

  private JournalReader journal() {
    return JournalReader.open(pair.directoryOf(NAME));
  }

  private Path store(String name, Settings settings) throws IOException {
    Path file = directory.resolve(name + ".properties");
    settings.store(file);
    return file;
  }

  private void start(String command, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of(options));
    Path output = directory.resolve(command + ".out");
    List<String> line = Testbed.LOOPBACK.command("observer", arguments);
    left.add(ChildProcess.start(command, line, output));
  }

  /** Runs a client, and checks that all its operations are answered. */
  private void load(String when) throws IOException, InterruptedException {
    List<String> load = pair.site().clientCommand("load", "--count", Integer.toString(OPERATIONS));
    ChildProcess client = ChildProcess.start("client", load, directory.resolve(when + ".out"));
    assertTrue(client.awaitEnd(60_000), "the client ends");
    assertEquals(0, client.exitCode(), client.lastLine());
  }
}
