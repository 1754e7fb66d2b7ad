package io.hotpair.fix;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;

/** A node that runs the order book with its FIX sessions. */
public final class FixNode {
  private FixNode() {}

  /**
   * Runs a node until the process is killed, and prints each role change. Exits with 1 if the node
   * fails.
   *
   * @param arguments ignored; system properties supply the settings
   * @throws InterruptedException if the main thread is interrupted
   */
  public static void main(String[] arguments) throws InterruptedException {
    run(new ReplicaContext());
  }

  static void run(ReplicaContext context) throws InterruptedException {
    QueuedOutput.replaceStandardStreams();
    context.serviceFactory(FixService::new).failureHandler(FixNode::onFailure);
    if (WarmUpMode.of(Settings.defaults()) == WarmUpMode.AUTO) {
      context.set(Setting.WARM_UP, WarmUpMode.FULL); // this service has no side effects
    }
    try (Replica replica = Replica.launch(context)) {
      // After an orderly stop, a reboot is no loss of history, which would cancel all orders.
      Runtime.getRuntime().addShutdownHook(new Thread(replica::close, "fix-node-stop"));
      for (ReplicaRole printed = null; replica.isRunning(); Thread.sleep(10)) {
        ReplicaRole role = replica.role();
        if (role != printed) {
          System.out.println("fix node: " + role);
          printed = role;
        }
      }
    }
    System.exit(1);
  }

  private static void onFailure(Throwable failure) {
    try {
      System.err.println("fix node: stopped: " + failure);
    } finally {
      if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
        System.err.close(); // waits briefly for the message
        Runtime.getRuntime().halt(1); // closing the replica needs memory
      }
    }
  }
}
