package io.hotpair.engine.recovery;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.replica.ReplicaContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The layout of a system's component. Each host has its own {@code hotpair.dir}.
 *
 * @param links declares the component's end of the link.
 */
record Component(String system, String name, Cluster cluster, Consumer<ReplicaContext> links)
    implements Layout {
  @Override
  public boolean allowsObservers() {
    return false;
  }

  @Override
  public Path nodeDirectory(Path host, int nodeId) {
    return host.resolve(SystemFile.HOSTS.get(nodeId)).resolve(name);
  }

  @Override
  public Path watchdogDirectory(Path host) {
    return host.resolve(SystemSettings.WATCHDOG).resolve(name);
  }

  @Override
  public void addLinks(ReplicaContext context) {
    links.accept(context);
  }

  /** Restores one host after the other, as docs/backup.md describes for one component. */
  @Override
  public void restore(
      Operator operator, Path backup, long sequence, List<NodeHost> nodes, WatchdogHost watchdog)
      throws IOException {
    Path file = cluster.newPath("system.properties");
    SystemFile.write(file, system, name, cluster.settings());
    List<Object> id = List.of();
    for (NodeHost node : nodes) {
      List<Object> options = new ArrayList<>(List.of("--from", backup, "--to-sequence", sequence));
      options.addAll(id);
      CommandRun run = restoreHost(file, SystemFile.HOSTS.get(node.id), node.root, options);
      assertContains(run.err(), "hotpair resume " + SystemFile.LINK);
      id = List.of("--restore-id", Operator.read("restore id: (\\S+)", run.out()));
    }
    List<Object> ofWatchdog = new ArrayList<>(List.of("--set", "hotpair.watchdog.id=0"));
    ofWatchdog.addAll(id);
    restoreHost(file, SystemSettings.WATCHDOG, watchdog.root, ofWatchdog);
  }

  private CommandRun restoreHost(Path file, String host, Path root, List<Object> options) {
    List<Object> words = new ArrayList<>(List.of("restore", "--system", file, "--component", name));
    words.addAll(List.of("--host", host, "--set", "hotpair.dir=" + root));
    words.addAll(options);
    CommandRun run = Operator.execute(words.toArray());
    assertEquals(0, run.exitCode(), run::toString);
    return run;
  }
}
