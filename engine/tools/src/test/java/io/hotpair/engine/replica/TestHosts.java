package io.hotpair.engine.replica;

import io.hotpair.engine.internal.launch.LaunchProfile;
import java.nio.file.Path;

/** Lets a test run each node as if on a host of its own. */
public final class TestHosts {
  private TestHosts() {}

  /** Launches a node that reads its machine id and boot id from the files under a directory. */
  public static TestReplica launch(ReplicaContext context, Path systemRoot) {
    LaunchProfile usual = context.profile;
    context.profile =
        new LaunchProfile(
            usual.protocol(), usual.registration(), systemRoot, 1 << 20, usual.driver());
    return new TestReplica(context);
  }
}
