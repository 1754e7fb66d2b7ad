package io.hotpair.engine.recovery;

import io.hotpair.engine.replica.ReplicaContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What differs between a standalone cluster and a component of a system. */
interface Layout {
  boolean allowsObservers();

  Path nodeDirectory(Path host, int nodeId);

  Path watchdogDirectory(Path host);

  void addLinks(ReplicaContext context);

  /** Fills the empty directories of new hosts with {@code hotpair restore}. */
  void restore(
      Operator operator, Path backup, long sequence, List<NodeHost> nodes, WatchdogHost watchdog)
      throws IOException;
}
