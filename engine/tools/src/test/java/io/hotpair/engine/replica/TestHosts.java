package io.hotpair.engine.replica;

import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.launch.LaunchProfile;
import java.nio.file.Path;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;

/** Lets a test run each node as if on a host of its own. */
public final class TestHosts {
  private TestHosts() {}

  /** Launches a node that reads its machine id and boot id from the files under a directory. */
  public static TestReplica launch(ReplicaContext context, Path systemRoot) {
    LaunchProfile usual = context.profile;
    context.profile =
        new LaunchProfile(
            usual.protocol(), usual.registration(), systemRoot, 1 << 20, false, usual.driver());
    return new TestReplica(context);
  }

  /**
   * Runs a task on a node's shared duty thread before each duty cycle. Call this from the service's
   * {@code onStart}, which precedes the first cycle.
   */
  public static void betweenDutyCycles(
      ReplicaContext context, Runnable task, ErrorHandler onError) {
    context.plan.threading().process().start(new TaskAgent("test-task", task), onError);
  }

  /**
   * Runs a task on a node's dedicated sequencing thread after each duty cycle. Call this before the
   * launch.
   */
  public static void betweenSequencingCycles(
      ReplicaContext context, Runnable task, ErrorHandler onError) {
    context.idleStrategy(() -> new TaskBeforeIdling(IdleMode.WAIT.newStrategy(), task, onError));
  }

  private record TaskBeforeIdling(IdleStrategy usual, Runnable task, ErrorHandler onError)
      implements IdleStrategy {
    @Override
    public void idle(int workCount) {
      try {
        if (Thread.currentThread().getName().equals("hotpair-sequencing")) {
          task.run();
        }
      } catch (RuntimeException e) {
        onError.onError(e);
      }
      usual.idle(workCount);
    }

    @Override
    public void idle() {
      idle(0);
    }

    @Override
    public void reset() {
      usual.reset();
    }
  }

  private record TaskAgent(String roleName, Runnable task) implements Agent {
    @Override
    public int doWork() {
      task.run();
      return 0;
    }
  }
}
