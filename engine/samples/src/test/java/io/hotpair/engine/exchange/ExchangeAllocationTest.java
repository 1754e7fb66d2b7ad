package io.hotpair.engine.exchange;

import static io.hotpair.engine.exchange.Messages.ALICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.BytesOperation;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The path allocates nothing even without the optimizing compiler, so a short run shows it. */
class ExchangeAllocationTest {
  private static final int OPERATIONS = 5_000;

  private final ExchangeService service = new ExchangeService();
  private final BytesOperation operation = new BytesOperation();
  private final UnsafeBuffer answer = new UnsafeBuffer(new byte[1024]);
  private final DirectBuffer[] cycle =
      Stream.of(
              Messages.buy(ALICE, 2),
              Messages.replace(ALICE, ALICE + 1, 2),
              Messages.sell(ALICE + 2, 1),
              Messages.halt(),
              Messages.cancel(ALICE + 1))
          .map(UnsafeBuffer::new)
          .toArray(DirectBuffer[]::new);

  @Test
  void shouldAllocateNothingPerOperationInTheSteadyState() {
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 16);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    state.onSessionOpen(operation.sessionId(), 0, "", 0);
    DirectBuffer name = new NameRequest(NameAction.OPEN, "alice", 0, 1, 0).encode();
    state.apply(RecordKind.SESSION_NAME, 1, operation.wrap(name, 0, name.capacity()));
    apply();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    apply();
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertEquals("CANCELLED", Messages.describe(answer, 0));
    assertTrue(allocated < OPERATIONS, () -> allocated + " bytes allocated");
  }

  private void apply() {
    for (int i = 0; i < OPERATIONS; i++) {
      DirectBuffer next = cycle[i % cycle.length];
      service.onOperation(operation.wrap(next, 0, next.capacity()), answer);
    }
  }
}
