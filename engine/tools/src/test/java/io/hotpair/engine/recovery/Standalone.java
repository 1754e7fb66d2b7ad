package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.replica.ReplicaContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The layout of a cluster that is not part of a system. */
final class Standalone implements Layout {
  @Override
  public boolean allowsObservers() {
    return true;
  }

  @Override
  public Path nodeDirectory(Path host, int nodeId) {
    return host.resolve("data");
  }

  @Override
  public Path watchdogDirectory(Path host) {
    return host.resolve("data");
  }

  @Override
  public void addLinks(ReplicaContext context) {}

  @Override
  public void restore(
      Operator operator, Path backup, long sequence, List<NodeHost> nodes, WatchdogHost watchdog) {
    List<Object> words =
        new ArrayList<>(List.of("restore", "--from", backup, "--to-sequence", sequence));
    nodes.forEach(node -> words.addAll(List.of("--node", node.id + "=" + node.directory)));
    words.addAll(List.of("--watchdog", watchdog.settings().get(Setting.DIR)));
    operator.run(watchdog.settings(), words.toArray());
  }
}
