package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.process.ServiceRun;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a service needs its senders' operations in the flow's order. It applies the
 * flow's beginning to an instance in this process, and lets the senders overtake each other.
 */
@NullMarked
public final class SenderOrder {
  private static final int TRIED_OPERATIONS = 10_000;
  private static final int MAX_IN_FLIGHT = 256;

  private SenderOrder() {}

  /** Returns the reason why the senders cannot send concurrently, if there is one. */
  public static Optional<String> whyStrict(ServiceKind service, Optional<Path> file) {
    if (service.sendersIn(file).size() < 2) {
      return Optional.empty();
    }
    List<SentOperation> operations;
    try (OperationSource source = service.open(file, 1, TRIED_OPERATIONS)) {
      operations = overtaking(SentOperation.allOf(source));
    }
    try {
      return ServiceInstances.use(
              service.newService(), instance -> closesSession(instance, operations))
          ? Optional.of("the service closes senders' sessions")
          : Optional.empty();
    } catch (RuntimeException | AssertionError | LinkageError e) {
      return Optional.of(
          "the service threw " + e + " when senders overtook each other, as real ones can");
    }
  }

  /** Reorders the operations as {@code SenderClients} may: a sender's first one keeps its place. */
  private static List<SentOperation> overtaking(List<SentOperation> operations) {
    SplittableRandom random = new SplittableRandom(1);
    Set<Sender> known = new HashSet<>();
    int from = 0;
    for (int i = 0; i < operations.size(); i++) {
      boolean isFirst = known.add(operations.get(i).sender());
      if (isFirst || random.nextInt(MAX_IN_FLIGHT) == 0) {
        Map<Sender, Integer> ranks = new HashMap<>();
        operations.subList(from, i).forEach(it -> ranks.putIfAbsent(it.sender(), -ranks.size()));
        operations.subList(from, i).sort(Comparator.comparing(it -> ranks.get(it.sender())));
        from = i + 1;
      }
    }
    return operations;
  }

  private static boolean closesSession(ReplicatedService service, List<SentOperation> operations) {
    MutableBoolean hasClosed = new MutableBoolean();
    AnswerOutput output =
        new AnswerOutput() {
          @Override
          public void onClosedByService(Session session) {
            hasClosed.value |= !session.name().isEmpty() || session.lastClientSequence() > 0;
          }
        };
    ServiceRun run = new ServiceRun(service, "", output, (what, call) -> call.run());
    run.begin(service.rulesVersion());
    for (SentOperation each : operations) {
      run.apply(List.of(), each.sender(), new UnsafeBuffer(each.bytes()), 0, each.bytes().length);
    }
    return hasClosed.value;
  }
}
