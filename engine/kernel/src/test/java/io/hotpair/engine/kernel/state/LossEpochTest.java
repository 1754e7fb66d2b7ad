package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.LongStateService;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class LossEpochTest {
  private final LossEpoch loss = new LossEpoch();

  private static ReplicatedState newState(boolean hasOutputs) {
    var service =
        new LongStateService() {
          @Override
          public void onStart(ServiceContext context) {
            if (hasOutputs) {
              context.outputs("trades");
            }
          }

          @Override
          public int onOperation(Operation operation, MutableDirectBuffer answer) {
            return 0;
          }
        };
    return new ReplicatedState(service, AnswerOutput.NONE, 1);
  }

  @Test
  void shouldBeUnknownFromTheViewOfALossUntilItsReport() {
    loss.onRecord(3, 0);
    loss.onRecord(4, 0);
    assertEquals(3, loss.stated());

    loss.announce(9);
    assertEquals(0, loss.stated());
    loss.onRecord(5, 0);
    assertEquals(0, loss.stated());

    loss.onRecord(10, 9);
    assertEquals(9, loss.stated());
  }

  @Test
  void shouldBeUnknownUntilAReplayHasReachedTheLastEpoch() {
    loss.restore(3);
    loss.awaitStartOf(7);
    loss.onRecord(5, 0);
    assertEquals(0, loss.stated());

    loss.onRecord(7, 7);
    assertEquals(7, loss.stated());
  }

  @Test
  void shouldAwaitTheLastEpochAcrossTheRestoreOfAnOlderSnapshot() {
    loss.awaitStartOf(7);
    loss.restore(3);
    loss.onRestored(5);
    assertEquals(0, loss.stated());

    loss.restore(7);
    loss.onRestored(7);
    assertEquals(7, loss.stated());
  }

  @Test
  void shouldSurviveTheSnapshotOfABuildWithoutOutputs() {
    ReplicatedState state = newState(false);
    state.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    LossField field = new LossField(9, Cause.POWER_FAILURE);
    UnsafeBuffer payload = new UnsafeBuffer(new byte[field.payloadLength()]);
    field.put(payload, 0);
    state.apply(
        RecordKind.EPOCH_START,
        10,
        new BytesOperation().wrap(payload, 0, payload.capacity()).at(5, 1));
    Queue<UnsafeBuffer> frames = new ArrayDeque<>();
    state.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      frames.add(new UnsafeBuffer(frame));
    });

    ReplicatedState restored = newState(true);
    restored.readSnapshot(handler -> {
      UnsafeBuffer frame = frames.poll();
      if (frame != null) {
        handler.frame(frame, 0, frame.capacity());
      }
      return frame != null;
    });

    assertEquals(9, restored.outputStreams().lossEpoch().stated());
  }
}
