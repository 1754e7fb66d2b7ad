package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.ProducerQueues;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerFeedTest {
  @ParameterizedTest
  @CsvSource({"0, 512", "100, 512", "1000, 4000"})
  void shouldLetMoreTimersWaitBehindALongerBacklog(int operations, int expected) {
    ReplicatedState state = new ReplicatedState(new ScriptedService(), AnswerOutput.NONE, 4);
    for (long id = 1; id <= 10_000; id++) {
      state.timers().schedule(id, 1);
    }
    SharedRole role = new SharedRole();
    role.set(NodeRole.PRIMARY, 1, true, true);
    ProducerQueues queues = new ProducerQueues(new OperationRing(8192, 512));
    TimerFeed feed =
        new TimerFeed(
            queues.forTimers(),
            () -> operations + (long) state.timers().reported(),
            state,
            role,
            new NodeClocks(() -> 2, () -> 2));

    for (int i = 0; i < 1_000; i++) {
      feed.poll(1, 2);
      queues.poll();
    }

    assertEquals(expected, state.timers().reported());
  }
}
