package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.process.ServiceRun;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.Sender;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
 * flow to an instance in this process, and lets the senders overtake each other.
 */
@NullMarked
public final class SenderOrder {
  private static final int MAX_TRIED_OPERATIONS = 1_000_000;
  private static final int MEAN_IN_FLIGHT = 256;

  private SenderOrder() {}

  /** Returns the reason why the senders cannot send this many operations concurrently, if any. */
  public static Optional<String> whyStrict(ServiceKind service, Optional<Path> file, long count) {
    if (service.sendersIn(file).size() < 2) {
      return Optional.empty();
    }
    try (OperationSource source = service.open(file, 1, Math.min(count, MAX_TRIED_OPERATIONS))) {
      return ServiceInstances.use(service.newService(), instance -> closesSession(instance, source))
          ? Optional.of("the service closes senders' sessions")
          : Optional.empty();
    } catch (RuntimeException | AssertionError | LinkageError e) {
      return Optional.of(
          "the service threw " + e + " when senders overtook each other, as real ones can");
    }
  }

  private static boolean closesSession(ReplicatedService service, OperationSource source) {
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
    SplittableRandom random = new SplittableRandom(1);
    Set<Sender> known = new HashSet<>();
    Map<Sender, List<byte[]>> inFlight = new LinkedHashMap<>();
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[source.longest()]);
    for (int length;
        !hasClosed.value && (length = source.next(buffer, 0)) != OperationSource.END; ) {
      // As in SenderClients, a sender's first operation keeps its place.
      boolean isFirst = known.add(source.sender());
      if (isFirst || random.nextInt(MEAN_IN_FLIGHT) == 0) {
        applyLastSenderFirst(inFlight, run);
      }
      inFlight
          .computeIfAbsent(source.sender(), any -> new ArrayList<>())
          .add(Arrays.copyOf(buffer.byteArray(), length));
      if (isFirst) {
        applyLastSenderFirst(inFlight, run);
      }
    }
    applyLastSenderFirst(inFlight, run);
    return hasClosed.value;
  }

  private static void applyLastSenderFirst(Map<Sender, List<byte[]>> inFlight, ServiceRun run) {
    List<Sender> senders = new ArrayList<>(inFlight.keySet());
    Collections.reverse(senders);
    for (Sender sender : senders) {
      for (byte[] operation : inFlight.remove(sender)) {
        run.apply(List.of(), sender, new UnsafeBuffer(operation), 0, operation.length);
      }
    }
  }
}
