package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.internal.text.StackTraces;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.process.standalone.ServiceRun;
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

/**
 * Finds out whether a service needs its senders' operations in the flow's order. It applies the
 * flow to instances in this process, and lets the senders overtake each other.
 */
public final class SenderOrder {
  private static final int MAX_TRIED_OPERATIONS = 1_000_000;

  /** More than a session's window, so that the trial reorders more than a cluster can. */
  private static final int MEAN_IN_FLIGHT = 16_384;

  private SenderOrder() {}

  /** Returns the reason why the senders cannot send this many operations concurrently, if any. */
  public static Optional<String> whyStrict(ServiceKind service, Optional<Path> file, long count) {
    if (service.sendersIn(file).size() < 2) {
      return Optional.empty();
    }
    try {
      // Of any two senders, each overtakes the other in one of the two runs.
      for (boolean isReversed : List.of(false, true)) {
        try (OperationSource source =
            service.open(file, 1, Math.min(count, MAX_TRIED_OPERATIONS))) {
          if (ServiceInstances.use(
              service.newService(), it -> closesSession(it, source, isReversed))) {
            return Optional.of("the service closes senders' sessions");
          }
        }
      }
      return Optional.empty();
    } catch (RuntimeException | AssertionError | LinkageError e) {
      return Optional.of(
          "the service threw "
              + e
              + StackTraces.placeOf(e)
              + " when senders overtook each other, as real ones can");
    }
  }

  private static boolean closesSession(
      ReplicatedService service, OperationSource source, boolean isReversed) {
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
        applyBySender(inFlight, isReversed, run);
      }
      inFlight
          .computeIfAbsent(source.sender(), any -> new ArrayList<>())
          .add(Arrays.copyOf(buffer.byteArray(), length));
      if (isFirst) {
        applyBySender(inFlight, isReversed, run);
      }
    }
    applyBySender(inFlight, isReversed, run);
    return hasClosed.value;
  }

  private static void applyBySender(
      Map<Sender, List<byte[]>> inFlight, boolean isReversed, ServiceRun run) {
    List<Sender> senders = new ArrayList<>(inFlight.keySet());
    if (isReversed) {
      Collections.reverse(senders);
    }
    for (Sender sender : senders) {
      for (byte[] operation : inFlight.remove(sender)) {
        run.apply(List.of(), sender, new UnsafeBuffer(operation), 0, operation.length);
      }
    }
  }
}
