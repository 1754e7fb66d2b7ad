package tally;

import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.replica.ReplicaContext;

/** Runs the service as one of the two nodes, and prints each change of role. */
final class TallyNode {
  public static void main(String[] arguments) throws InterruptedException {
    ReplicaContext context = new ReplicaContext().serviceFactory(TallyService::new);
    try (Replica replica = Replica.launch(context)) {
      Runtime.getRuntime().addShutdownHook(new Thread(replica::close));
      for (ReplicaRole printed = null; ; Thread.sleep(10)) {
        ReplicaRole role = replica.role();
        if (role != printed) {
          System.out.println(ProcessHandle.current().pid() + " is " + role);
          printed = role;
        }
      }
    }
  }
}
