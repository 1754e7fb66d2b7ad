package io.hotpair.engine.replica;

import java.nio.file.Path;

/** Lets a test run each node as if on a host of its own. */
public final class TestHosts {
  private TestHosts() {}

  /** Launches a node that reads its machine id and boot id from the files under a directory. */
  public static TestReplica launch(ReplicaContext context, Path systemRoot) {
    context.systemRoot = systemRoot;
    context.journalBlockBytes = 1 << 20;
    return new TestReplica(context);
  }
}
