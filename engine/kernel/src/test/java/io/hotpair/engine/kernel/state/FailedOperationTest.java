package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.EmptySnapshots;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class FailedOperationTest {
  private static final long SESSION = 7;
  private static final byte REJECTED = -1;

  /** Divides 100 by the operation's byte. */
  private static class Divider implements EmptySnapshots {
    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      answer.putByte(0, (byte) (100 / operation.buffer().getByte(operation.offset())));
      return 1;
    }
  }

  private static final class CarefulDivider extends Divider {
    @Override
    public int onFailedOperation(
        Operation operation, RuntimeException failure, MutableDirectBuffer answer) {
      answer.putByte(0, REJECTED);
      return 1;
    }
  }

  private final UnsafeBuffer answered = new UnsafeBuffer(new byte[1]);

  private ReplicatedState state(ReplicatedService service) {
    AnswerOutput output =
        new AnswerOutput() {
          @Override
          public void onAnswer(
              Session session, long client, long sequence, DirectBuffer answer, int length) {
            answered.putBytes(0, answer, 0, length);
          }
        };
    ReplicatedState state = new ReplicatedState(service, output, 16);
    state.onSessionOpen(SESSION, 1, "", 0);
    return state;
  }

  private static Operation operation(long clientSequence, int value) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[] {(byte) value});
    return new BytesOperation()
        .wrap(bytes, 0, 1)
        .at(clientSequence + 1, 0)
        .by(SESSION, clientSequence);
  }

  @Test
  void shouldContinueIfTheServiceRejectsAFailedOperation() {
    ReplicatedState state = state(new CarefulDivider());
    state.onOperation(operation(1, 0));
    assertEquals(REJECTED, answered.getByte(0));
    state.onOperation(operation(2, 5));
    assertEquals(20, answered.getByte(0));
    assertEquals(2, state.session(SESSION).lastClientSequence());
  }

  @Test
  void shouldStopWhereTheServiceCannotKnowWhatItHasChanged() {
    ReplicatedState state = state(new Divider());
    assertThrows(ArithmeticException.class, () -> state.onOperation(operation(1, 0)));
  }
}
