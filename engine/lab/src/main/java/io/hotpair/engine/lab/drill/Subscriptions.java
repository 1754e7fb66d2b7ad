package io.hotpair.engine.lab.drill;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.lab.drill.proof.ReceivedOutputs;
import io.hotpair.engine.operator.inspect.StreamNames;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.ServiceRun;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.record.OutputRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Selects the streams and owners to which a drill subscribes. A service may have hundreds of
 * streams and owners, and subscribing to all would take CPU time from the nodes. The outputs that
 * have no subscriber are verified in the nodes' output logs instead.
 */
public final class Subscriptions {
  /**
   * The number of owners to subscribe to. Orders that have no owner are distributed among the owner
   * ids from 1 to this number.
   */
  public static final int OWNERS = 2;

  private static final int MOST_STREAMS = 8;
  private static final int TRIED_OPERATIONS = 2_000;

  private Subscriptions() {}

  /**
   * Selects a limited number of the service's streams and owners, and returns a recorder for each.
   * The owners are discovered by running the service over the given operations.
   */
  static List<ReceivedOutputs> of(ServiceKind service, OperationSource operations) {
    List<ReceivedOutputs> all = new ArrayList<>();
    List<String> streams = StreamNames.of(service.newService());
    for (int i = 0; i < Math.min(MOST_STREAMS, streams.size()); i++) {
      all.add(new ReceivedOutputs(-1L - i, streams.get(i)));
    }
    owners(service, operations).forEach(id -> all.add(new ReceivedOutputs(id, "owner " + id)));
    return all;
  }

  private static Set<Long> owners(ServiceKind service, OperationSource operations) {
    Set<Long> owners = new TreeSet<>();
    AnswerOutput hearing =
        new AnswerOutput() {
          @Override
          public void onOutput(OutputRecord output) {
            long stream = output.stream();
            if (stream >= 0 && owners.size() < OWNERS) {
              owners.add(stream);
            }
          }
        };
    UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[operations.longest() + ServiceRun.TRAILER_LENGTH]);
    ReplicatedService instance = service.newService();
    try {
      ServiceRun run =
          new ServiceRun(instance, service.link(), hearing, (what, call) -> call.run());
      run.begin(instance.rulesVersion());
      for (int i = 0; i < TRIED_OPERATIONS && owners.size() < OWNERS; i++) {
        int length = operations.next(buffer, 0);
        if (length == OperationSource.END) {
          break;
        }
        run.apply(List.of(), operations.sender(), buffer, 0, length);
      }
    } catch (RuntimeException e) {
      return owners; // The nodes will fail on the same operation and report the cause.
    } finally {
      ServiceInstances.discard(instance);
    }
    return owners;
  }
}
