package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.TakenOutputs;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.output.OutputRecord;
import io.hotpair.engine.internal.session.AnswerOutput;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.process.ServiceRun;
import io.hotpair.engine.tools.StreamNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Who is followed in a drill: an engine may have hundreds of streams and owners, and a follower of
 * each would take the cores from the nodes. What the others are told is looked for in the nodes'
 * logs.
 */
public final class Listeners {
  /** Owners that are followed, and to whom orders that have none are given: 1 to this. */
  public static final int OWNERS = 2;

  private static final int MOST_STREAMS = 8;
  private static final int TRIED_OPERATIONS = 2_000;

  private Listeners() {}

  /** The service's first streams, and the first owners that it has by a run over its operations. */
  static List<TakenOutputs> of(ServiceKind service, OperationSource operations) {
    List<TakenOutputs> all = new ArrayList<>();
    List<String> streams = StreamNames.of(service.newService());
    for (int i = 0; i < Math.min(MOST_STREAMS, streams.size()); i++) {
      all.add(new TakenOutputs(-1L - i, streams.get(i)));
    }
    owners(service, operations).forEach(id -> all.add(new TakenOutputs(id, "owner " + id)));
    return all;
  }

  private static Set<Long> owners(ServiceKind service, OperationSource operations) {
    Set<Long> owners = new TreeSet<>();
    OutputRecord output = new OutputRecord();
    AnswerOutput hearing =
        new AnswerOutput() {
          @Override
          public void onOutput(DirectBuffer record, int length) {
            long stream = output.wrap(record, 0, length).stream();
            if (stream >= 0 && owners.size() < OWNERS) {
              owners.add(stream);
            }
          }
        };
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[operations.longest() + ServiceRun.ROOM_BEHIND]);
    try {
      ServiceRun run =
          new ServiceRun(service.newService(), service.link(), hearing, (what, call) -> call.run());
      run.begin();
      for (int i = 0; i < TRIED_OPERATIONS && owners.size() < OWNERS; i++) {
        int length = operations.next(buffer, 0);
        if (length == OperationSource.END) {
          break;
        }
        run.apply(buffer, 0, length);
      }
    } catch (RuntimeException e) {
      return owners; // the nodes will stop there, too, and say why
    }
    return owners;
  }
}
