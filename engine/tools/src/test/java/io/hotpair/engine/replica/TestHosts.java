package io.hotpair.engine.replica;

import io.hotpair.engine.internal.launch.LaunchProfile;
import java.nio.file.Path;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;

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

  /**
   * Runs a task on a node's duty thread before each duty cycle. Call this from the service's {@code
   * onStart}, which precedes the first cycle.
   */
  public static void betweenDutyCycles(
      ReplicaContext context, Runnable task, ErrorHandler onError) {
    context.plan.threading().process().start(new TaskAgent("test-task", task), onError);
  }

  private record TaskAgent(String roleName, Runnable task) implements Agent {
    @Override
    public int doWork() {
      task.run();
      return 0;
    }
  }
}
