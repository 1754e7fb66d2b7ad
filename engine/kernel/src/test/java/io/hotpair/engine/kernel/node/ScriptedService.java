package io.hotpair.engine.kernel.node;

import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.NoSnapshots;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A service that its operations control. Each operation specifies the answer's length, and a delay
 * for timer 1 (0 for none). The service logs every callback as text.
 */
public final class ScriptedService implements NoSnapshots {
  public final List<String> told = new ArrayList<>();
  public final List<Long> operationTimes = new ArrayList<>();
  int possibleRepeats;
  private ServiceContext context;

  /** Encodes an operation. */
  public static UnsafeBuffer operation(long answerLength, long timerAfterNs) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    bytes.putLong(0, answerLength);
    bytes.putLong(Long.BYTES, timerAfterNs);
    return bytes;
  }

  /** Counts the logged callbacks that start with the given text. */
  public long count(String beginning) {
    return told.stream().filter(line -> line.startsWith(beginning)).count();
  }

  @Override
  public void onStart(ServiceContext serviceContext) {
    context = serviceContext;
  }

  @Override
  public int onOperation(Operation operation, MutableDirectBuffer answer) {
    int length = (int) operation.buffer().getLong(operation.offset());
    long timerAfterNs = operation.buffer().getLong(operation.offset() + Long.BYTES);
    if (timerAfterNs != 0) {
      context.scheduleTimer(1, operation.timestampNs() + timerAfterNs);
    }
    if (length > 0) {
      answer.putByte(length - 1, (byte) 1);
    }
    operationTimes.add(operation.timestampNs());
    possibleRepeats += operation.possibleRepeat() ? 1 : 0;
    told.add("operation " + operation.sessionId() + "." + operation.clientSequence());
    return length;
  }

  @Override
  public void onTimer(long correlationId, long timestampNs) {
    told.add("timer " + timestampNs);
  }

  @Override
  public void onSessionOpen(long sessionId, long timestampNs) {
    told.add("open " + sessionId);
  }

  @Override
  public void onSessionClose(long sessionId, long timestampNs) {
    told.add("close " + sessionId);
  }

  @Override
  public void onHistoryLoss(HistoryLoss loss) {
    told.add("loss " + loss.epoch() + " after " + loss.lastKeptSequence());
  }

  /** Answers with the number of logged callbacks. */
  @Override
  public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
    answer.putLong(0, told.size());
    return Long.BYTES;
  }

  @Override
  public long digest() {
    return told.size();
  }
}
