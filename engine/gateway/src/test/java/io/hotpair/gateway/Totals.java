package io.hotpair.gateway;

import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.LongStateService;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Adds up amounts, and publishes each total to the stream "totals" and to owner 7. An operation is
 * an amount and the length to which its answer and its outputs are padded.
 */
final class Totals extends LongStateService {
  /** An operation with this amount makes the service close its session. */
  static final long CLOSING = -1;

  private ServiceContext context;
  private Outputs outputs;

  static ByteBuffer operation(long number, long amount, int answerLength) {
    return ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
        .putLong(number)
        .putLong(amount)
        .putInt(answerLength)
        .flip();
  }

  @Override
  public void onStart(ServiceContext context) {
    this.context = context;
    outputs = context.outputs("totals");
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    long amount = operation.buffer().getLong(operation.offset(), ByteOrder.BIG_ENDIAN);
    state += amount;
    if (amount == CLOSING) {
      context.closeSession(operation.sessionId());
    }
    int length = operation.buffer().getInt(operation.offset() + Long.BYTES, ByteOrder.BIG_ENDIAN);
    outputs.toStream(1, write(outputs.buffer(), Math.min(length, Outputs.MAX_LENGTH)));
    outputs.toOwner(7, write(outputs.buffer(), Long.BYTES));
    return write(answer, length);
  }

  /** A query is its answer's length. The answer has the total, and then the sender's name. */
  @Override
  public int onQuery(
      long sessionId, DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    int answerLength = write(answer, query.getInt(offset, ByteOrder.BIG_ENDIAN));
    answer.putStringWithoutLengthAscii(Long.BYTES, context.sessionName(sessionId));
    return answerLength;
  }

  private int write(MutableDirectBuffer to, int length) {
    to.setMemory(0, length, (byte) 0);
    to.putLong(0, state, ByteOrder.BIG_ENDIAN);
    return length;
  }
}
